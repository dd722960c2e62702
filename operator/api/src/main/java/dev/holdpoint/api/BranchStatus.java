package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;

/** The change in Git. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BranchStatus {
    @Size(max = 255)
    @JsonPropertyDescription("Branch name: holdpoint/NAMESPACE/NAME.")
    public String name;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit of the base branch that the change is based on.")
    public String base;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit with the edits.")
    public String changeCommit;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The signed commit with the review and the approval template.")
    public String previewCommit;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The agent's commit that the edits were copied from.")
    public String sourceCommit;
}
