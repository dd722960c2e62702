package dev.holdpoint.controller.settings;

import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.review.text.Remarks;
import java.util.Optional;

/** The condition by which each stack shows the mode of the cluster hardening policies. */
final class HardeningCondition {
    static final String TYPE = "ClusterHardening";

    private HardeningCondition() {}

    /** Empty until the canary has reported a mode. */
    static Optional<ChangeConditions.Said> of(AdmissionHealth admissionHealth) {
        return admissionHealth
                .enforcesHardening()
                .map(enforced -> enforced
                        ? new ChangeConditions.Said(TYPE, "True", "Enforce", "")
                        : new ChangeConditions.Said(
                                TYPE,
                                "False",
                                "Audit",
                                Remarks.HARDENING_IN_AUDIT
                                        + " `holdpoint doctor` says when it is safe to enforce it."));
    }
}
