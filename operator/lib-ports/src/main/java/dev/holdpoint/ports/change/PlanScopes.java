package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RefreshMode;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.PlanScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Converts between a change's {@code targets} and {@code refresh}, and the scope of its plan. */
public final class PlanScopes {
    private PlanScopes() {}

    public static PlanScope of(ChangeSpec spec) {
        return new PlanScope(
                Objects.requireNonNullElse(spec.targets, List.of()),
                switch (spec.refresh) {
                    case null -> PlanScope.Refresh.NORMAL;
                    case Only -> PlanScope.Refresh.ONLY;
                    case Skip -> PlanScope.Refresh.SKIP;
                });
    }

    public static void write(PlanScope scope, ChangeSpec spec) {
        spec.targets = scope.targets().isEmpty() ? null : scope.targets();
        spec.refresh = switch (scope.refresh()) {
            case NORMAL -> null;
            case ONLY -> RefreshMode.Only;
            case SKIP -> RefreshMode.Skip;
        };
    }

    /** The reasons why no plan can be made with these options. */
    public static List<EditFinding> findings(ChangeSpec spec) {
        List<EditFinding> findings = new ArrayList<>(of(spec).findings());
        ChangeOrigin origin = ChangeOrigin.of(spec);
        boolean group = origin instanceof ChangeOrigin.PullRequest pull && pull.isGrouped();
        if (!of(spec).isWhole()
                && (ChangeOperation.of(spec).storesState() || origin instanceof ChangeOrigin.Unapplied || group)) {
            findings.add(PlanScope.invalid(
                    "spec",
                    "only a change to one stack's configuration can have targets or a refresh mode.",
                    "Repair the stack in a change of its own."));
        }
        if (spec.refresh != null && spec.replace != null && !spec.replace.isEmpty()) {
            findings.add(PlanScope.invalid(
                    "spec.replace",
                    "a plan that only refreshes, or skips the refresh, replaces nothing.",
                    "Leave one of the two options out."));
        }
        return findings;
    }

    /** Whether the change is applied, and its edits are merged or will be. */
    public static boolean isAppliedInFull(InfrastructureChange change) {
        return isApplied(change) && !change.getSpec().appliesInPart();
    }

    /** Whether the change is applied, and its edits still need a full plan. */
    public static boolean isAppliedInPart(InfrastructureChange change) {
        return isApplied(change) && change.getSpec().appliesInPart();
    }

    private static boolean isApplied(InfrastructureChange change) {
        return change.getStatus() != null && change.getStatus().phase == Phase.Applied;
    }
}
