package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What an agent asks for. Immutable, except that it can be withdrawn, and a draft marked ready. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = ChangeRules.ASKS_FOR_WORK,
        message =
                "holdpoint/F1: a change needs edits or a replacement; give exactly one of spec.source.git (a pushed branch) and spec.source.files (inline edits), or spec.replace (resource addresses)")
@ValidationRule(
        value = "!has(self.source.state) || !has(self.replace) || size(self.replace) == 0",
        message = "holdpoint/F1: a state import replaces no resource; leave out replace")
public final class ChangeSpec {
    @Required
    @Size(min = 1, max = 200)
    @JsonPropertyDescription("One-line summary of the change.")
    public String title;

    @Required
    @Size(min = 1, max = 8192)
    @JsonPropertyDescription("Why the change is needed. Reviewers see it as an unverified claim.")
    public String reasoning;

    @Required
    @Size(min = 1, max = 1)
    @JsonPropertyDescription("Name of the InfrastructureStack to change. Exactly one.")
    public List<@Size(max = 63) String> stacks;

    @Pattern("^[A-Za-z0-9._/-]+$")
    @Size(max = 200)
    @JsonPropertyDescription("Must be the repository's base branch, which is the default.")
    public String baseBranch;

    @Default("{}")
    @JsonPropertyDescription("The edits. Leave it out for a change that only replaces resources.")
    public ChangeSource source = new ChangeSource();

    @Size(max = 64)
    @JsonPropertyDescription("Addresses of resource instances to replace, as for `terraform plan -replace`. These"
            + " replacements need no entry in intent.")
    public List<@Size(max = 512) String> replace;

    @Size(min = 1, max = 32)
    @JsonPropertyDescription(
            "Resources or modules to limit the plan to, as for `terraform plan -target`. The edits are not merged.")
    public List<@Size(max = 512) String> targets;

    @JsonPropertyDescription(
            "Only: update the state and change no resource, as `-refresh-only` does; the edits are not merged."
                    + " Skip: read no resource, as `-refresh=false` does; the plan may then only remove resources from the state.")
    public RefreshMode refresh;

    @JsonPropertyDescription(
            "The effects that the plan is expected to have. Without it, any delete, replace or forget is" + " refused.")
    public DeclaredIntent intent;

    @Size(max = 253)
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @JsonPropertyDescription(
            "Name of an earlier change that this one replaces. Requester, namespace and stack must match.")
    public String supersedes;

    @Required
    @Size(min = 1, max = 253)
    @JsonPropertyDescription("Kubernetes user name of the creator of this object.")
    public String requester;

    @JsonPropertyDescription("Set this to withdraw the change. It cannot be unset.")
    public Withdrawal withdrawal;

    @JsonPropertyDescription(
            "True plans the change without calling reviewers, and nobody can approve it. Set it to false to mark it ready. It cannot be set to true later.")
    public Boolean draft;

    /** Whether the change is a draft that is not marked ready. */
    public boolean stillDraft() {
        return Boolean.TRUE.equals(draft);
    }

    /** The requester, or for a change that the operator split from an agent's change, that agent. */
    public String askedBy() {
        return source.pullRequest == null || source.pullRequest.parent == null
                ? requester
                : source.pullRequest.parent.requester;
    }

    /** Whether the apply leaves part of the configuration out, so that the edits are not merged. */
    public boolean appliesInPart() {
        return (targets != null && !targets.isEmpty()) || refresh == RefreshMode.Only;
    }
}
