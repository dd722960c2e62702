package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** One rule's objection or remark. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FindingStatus {
    @Size(max = 64)
    @JsonPropertyDescription("Rule ID, as listed in docs/reference/rules.md.")
    public String rule;

    @Size(max = 16)
    @JsonPropertyDescription("One of refuse, ask (requires approval) and note.")
    public String severity;

    @Size(max = 512)
    @JsonPropertyDescription("The resource address or file that the finding is about.")
    public String address;

    @Size(max = 1024)
    @JsonPropertyDescription("What the rule found.")
    public String saw;

    @Size(max = 16)
    @JsonPropertyDescription("Steps that resolve the finding, in order.")
    public List<@Size(max = 512) String> remedy;

    @Size(max = 32)
    @JsonPropertyDescription("Who must take those steps.")
    public String nextActor;
}
