package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Tiers, quorums and limits. A signed document; several combine as union of denials and maximum of minima. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PolicySpec {
    public static final int LATEST_EDITION = 3;

    @Required
    @Min(1)
    @Max(1000000000)
    @JsonPropertyDescription("Version of these settings. Raise it by one with every edit.")
    public Long version;

    @Size(max = 32)
    @JsonPropertyDescription("SSH signatures over these settings. Add one with holdpoint settings sign.")
    public List<@Size(max = 4096) String> signatures;

    @Size(max = 64)
    @JsonPropertyDescription(
            "The installation for which this version is signed. Required by pull request, so that signatures for another installation do not count; the CLI sets it.")
    public String rosterPin;

    @Min(1)
    @Max(LATEST_EDITION)
    @JsonPropertyDescription(
            "Turns on the behaviour of newer releases that loosens a setting. A stack has the lowest edition of its policies."
                    + " Default: 1. See docs/policy/policies-and-guards.md.")
    public Integer edition;

    @Size(max = 5)
    @JsonPropertyDescription("Required approvals per tier. Tiers that are not listed keep their default.")
    public List<TierRule> tiers;

    @Size(min = 1, max = 2)
    @JsonPropertyDescription(
            "Tiers at which approvals are kept when a change is planned again with the same edits and effects: Low, Normal or both.")
    public List<KeptTier> keepApprovals;

    @JsonPropertyDescription(
            "Lets people approve harmless moves and imports, large removals and repairs, and lift a guard without a backup."
                    + " Every policy of the stack must have it. Default: true from edition 2. See docs/changes/remove-move-and-repair.md.")
    public Boolean maintenance;

    @JsonPropertyDescription("Limits on how much one plan may destroy.")
    public MassDestroySpec massDestroy;

    @Size(max = 256)
    @JsonPropertyDescription("Additional or stricter entries for the catalog of resource types.")
    public List<CatalogAddition> catalog;

    @Size(min = 1, max = 4)
    @JsonPropertyDescription(
            "If set, only these Holdpoint releases may apply changes. See docs/security/release-pinning.md.")
    public List<SignedRelease> releases;

    @Size(min = 1, max = 16)
    @JsonPropertyDescription(
            "Times when changes may be applied; any time when absent. Planning and review are not affected.")
    public List<WindowSpec> windows;

    @Size(min = 1, max = 16)
    @JsonPropertyDescription("Periods in which nothing is applied, even within a window.")
    public List<FreezeSpec> freezes;

    @Size(min = 1, max = 64)
    @JsonPropertyDescription("Custom rules, written in CEL.")
    public List<OwnRule> rules;

    @Size(min = 1, max = 16)
    @ValidationRule(
            value = "self.all(one, self.exists_one(other, other.name == one.name))",
            message = "holdpoint/S1: two auto-approval rules have the same name; rename one")
    @JsonPropertyDescription("Auto-approval rules. They do not override other policies or the stack's floor.")
    public List<StandingRuleSpec> standing;

    @Min(1)
    @Max(2160)
    @JsonPropertyDescription("Hours until an undecided round expires. Default: 72.")
    public Integer roundHours;

    @Min(1)
    @Max(10000)
    @JsonPropertyDescription(
            "A new change is refused while its requester has this many open ones, on all stacks together."
                    + " The lowest value that a policy of its stack states applies. Default: 50.")
    public Integer maxOpenChanges;

    @JsonPropertyDescription(
            "Deletes old state versions from the cluster. If no policy of a stack sets it, all are kept. See docs/operate/state-versions.md.")
    public StateRetentionSpec stateRetention;
}
