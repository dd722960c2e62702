package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.review.derive.Preview;
import java.util.Optional;

/**
 * The data that one reconcile of the attestor read: the snapshot to decide on, and the objects needed to execute the
 * resulting step. The type says which objects were read, so a hold asks for the one that it needs.
 */
sealed interface AttestorObservation {

    AttestSnapshot snapshot();

    InfrastructureChange change();

    default int round() {
        return roundOf(change());
    }

    static int roundOf(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null || status.round == null ? 1 : status.round;
    }

    static AttestorObservation uncounted(
            AttestSnapshot snapshot, ChangeContext context, Optional<InfrastructurePlan> plan) {
        return plan.<AttestorObservation>map(it -> new WithPlan(snapshot, context, it))
                .orElseGet(() -> new WithoutPlan(snapshot, context));
    }

    /** For the performers of steps, because the flow chooses each step only for certain snapshots. */
    default <T extends AttestorObservation> T as(Class<T> type) {
        return type.cast(this);
    }

    /** The stack's settings, Git and the ledger were read. */
    sealed interface InContext extends AttestorObservation {
        ChangeContext context();

        @Override
        default InfrastructureChange change() {
            return context().change();
        }
    }

    /** The round's plan was read too. */
    sealed interface Planned extends InContext {
        InfrastructurePlan plan();

        default Sha256 planDigest() {
            return Sha256.parse(plan().getSpec().digest);
        }
    }

    /** The plan is current, and its branch exists. */
    sealed interface OnBranch extends Planned {
        ChangeBranch.Standing standing();
    }

    /** The round's approvals and rejections were counted. */
    sealed interface Counted extends Planned {
        @Override
        AttestSnapshot.Counted snapshot();

        RoundJudge.Counted votes();
    }

    /** A change before its review, or one whose settings are not in force. */
    record WithoutContext(AttestSnapshot snapshot, InfrastructureChange change) implements AttestorObservation {}

    /** The round has no plan, or its phase needs none. */
    record WithoutPlan(AttestSnapshot snapshot, ChangeContext context) implements InContext {}

    /** A round in which nothing is counted, such as one that is being applied or has ended. */
    record WithPlan(AttestSnapshot snapshot, ChangeContext context, InfrastructurePlan plan) implements Planned {}

    record Outdated(
            AttestSnapshot.Outdated snapshot, ChangeContext context, InfrastructurePlan plan, RoundJudge.Counted votes)
            implements Counted {}

    record Unrendered(
            AttestSnapshot.Unrendered snapshot,
            ChangeContext context,
            InfrastructurePlan plan,
            ChangeBranch.Standing standing)
            implements OnBranch {}

    /** @param preview the attestor's own derivation */
    record Rendered(
            AttestSnapshot.Rendered snapshot,
            ChangeContext context,
            InfrastructurePlan plan,
            ChangeBranch.Standing standing,
            Preview preview,
            RoundJudge.Counted votes)
            implements OnBranch, Counted {}

    /**
     * @param approved the order's ledger entry
     * @param late the count with everything that arrived after the order; empty if a gap in the ledger has ended the change
     */
    record Ordered(
            AttestSnapshot.Ordered snapshot,
            ChangeContext context,
            InfrastructurePlan plan,
            PlanApproved approved,
            Optional<RoundJudge.Counted> late)
            implements Planned {}
}
