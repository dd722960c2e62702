package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A branch or commit that the agent pushed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.ref) || has(self.commit)",
        message = "holdpoint/F1: source.git is empty; set ref (a branch under agents/), commit,"
                + " or both (a commit of that branch)")
public final class GitSource {
    @Pattern("^refs/heads/agents/[A-Za-z0-9._/-]+$")
    @Size(max = 255)
    @JsonPropertyDescription("Full ref name under refs/heads/agents/.")
    public String ref;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("An exact commit: of ref if that is given, otherwise of any branch under agents/.")
    public String commit;
}
