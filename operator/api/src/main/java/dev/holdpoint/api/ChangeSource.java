package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What a change consists of: one of its fields, or none if the change only replaces resources. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "(has(self.git) ? 1 : 0) + (has(self.files) ? 1 : 0) + (has(self.state) ? 1 : 0)"
                + " + (has(self.pullRequest) ? 1 : 0) + (has(self.unapplied) ? 1 : 0)"
                + " + (has(self.reapply) ? 1 : 0) <= 1",
        message =
                "holdpoint/F1: a change has one source; give exactly one of source.git (a pushed branch), source.files (inline edits) or source.state (an import)")
@ValidationRule(
        value =
                "!has(self.files) || self.files.map(f, size(f.?content.orValue('')) + size(f.?contentBase64.orValue(''))).sum() <= 350000",
        message = "holdpoint/F1: inline edits are limited to 256 KiB in total; push a branch with"
                + " the edits and name it in source.git")
public final class ChangeSource {
    @JsonPropertyDescription("A branch or commit that the agent pushed.")
    public GitSource git;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Inline edits: at most 64 files and 256 KiB in all.")
    public List<FileEditSpec> files;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription(
            "The commit of the base branch on which the inline edits were made. They are merged with all later commits."
                    + " Default: the branch's head when the change is accepted.")
    public String baseCommit;

    @JsonPropertyDescription(
            "A state to import or restore. Set by `holdpoint state import` and `holdpoint state restore`.")
    public StateSource state;

    @JsonPropertyDescription("An ordinary pull request. Set by the operator.")
    public PullRequestSource pullRequest;

    @JsonPropertyDescription("Unapplied commits on the base branch. Set by the operator.")
    public UnappliedSource unapplied;

    @JsonPropertyDescription("True for a change without edits that applies the base branch again, to correct drift.")
    public Boolean reapply;
}
