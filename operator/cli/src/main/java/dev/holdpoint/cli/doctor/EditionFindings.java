package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.core.verdict.input.Edition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains what the editions after a policy's own would change. */
final class EditionFindings {
    private static final String PAGE = "docs/policy/policies-and-guards.md#editions";

    /** Each entry completes "Edition 3 would". */
    private static final List<String> THIRD = List.of(
            "take newly listed types that store no data, such as monitors and routes, out of guards on `Data`",
            "let a take-in pass a freeze or a closed window");

    private EditionFindings() {}

    /** A policy that states its edition has chosen it, so it gets no warning. */
    static Optional<Finding> of(String id, PolicySpec policy) {
        String third = "Edition 3 would " + String.join("; ", THIRD);
        String sign = "sign the policy with `edition: " + PolicySpec.LATEST_EDITION + "`";
        if (policy.edition == null) {
            return Optional.of(Finding.warning(
                    id + " has edition 1. Edition 2 would " + String.join("; ", second(policy)) + ". " + third,
                    sign + ", or with `edition: 1` to keep it as it is (" + PAGE + ")"));
        }
        return Edition.of(policy.edition) == Edition.SECOND
                ? Optional.of(
                        Finding.well(id + " has edition 2. " + third + ". To get it, " + sign + " (" + PAGE + ")"))
                : Optional.empty();
    }

    private static List<String> second(PolicySpec policy) {
        List<String> changes = new ArrayList<>();
        if (policy.maintenance == null) {
            changes.add("let people approve large reverts, moves of guarded resources and repairs");
        }
        if (policy.keepApprovals != null && !policy.keepApprovals.isEmpty()) {
            changes.add("keep the approvals of plans without effects");
        }
        changes.add("plan an expired round again, and close a change only after 30 idle days");
        changes.add("only note an unchanged `external` data source");
        changes.add("keep a permission to plan while the edits and capabilities stay the same");
        changes.add("keep lifts across unrelated applies, and skip the 24-hour wait where no data is at risk");
        return changes;
    }
}
