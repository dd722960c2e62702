package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** How it ended. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class OutcomeStatus {
    @JsonPropertyDescription("How the apply ended. After PartlyDone or Unknown, compare the state with your cloud.")
    public OutcomeResult result;

    @Size(max = 2048)
    @JsonPropertyDescription("Details of the result.")
    public String message;

    @Min(0)
    @JsonPropertyDescription("Serial of the state before the apply.")
    public Long serialBefore;

    @Min(0)
    @JsonPropertyDescription("Serial of the state after the apply.")
    public Long serialAfter;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit with which the edits reached the base branch.")
    public String merged;

    @Size(max = 64)
    @JsonPropertyDescription("Addresses of resources that may exist without being in the state.")
    public List<@Size(max = 512) String> orphans;
}
