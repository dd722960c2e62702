package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.UnverifiedSettings;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.review.derive.RoundDerivation;
import java.util.Optional;

/** Reads what the attestor decides on, from the sources themselves: Git, plan bytes, state, settings, ledger. */
final class AttestObserver {

    private final AttestorDependencies parts;
    private final ApplyRuns applies;
    private final BallotObserver ballots;

    private final ReviewReader reviews;

    AttestObserver(
            ApplyRuns applies,
            RoundDerivation rounds,
            AttestorDependencies parts,
            ReviewReader reviews,
            ChangeLookup changes) {
        this.reviews = reviews;

        this.parts = parts;
        this.applies = applies;
        this.ballots = new BallotObserver(rounds, parts, reviews, changes);
    }

    AttestorObservation observe(InfrastructureChange change, Lookups lookups) {
        FlowPhase phase = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (phase.isEnd()) {
            reviews.forget(change);
        }
        return switch (phase) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED ->
                new AttestorObservation.WithoutContext(
                        new AttestSnapshot.Early(
                                phase, lookups.grants().any(change.getMetadata().getUid())),
                        change);
            case REFUSED,
                    REJECTED,
                    AWAITING_APPROVAL,
                    APPROVED,
                    APPLYING,
                    APPLIED,
                    FAILED,
                    WITHDRAWN,
                    MERGED,
                    SUPERSEDED,
                    EXPIRED ->
                switch (new ChangeContextLoader(lookups).of(change)) {
                    case ChangeContextLoader.Found.Missing(var why, var next) ->
                        unverified(change, lookups, phase, new UnverifiedSettings(why, next));
                    case ChangeContextLoader.Found.Set(var context) -> observe(context);
                };
        };
    }

    /** Observes a change that has had its review, without loading its context again. */
    AttestorObservation observe(ChangeContext context) {
        FlowPhase phase = Phases.stage(context.change().getStatus().phase);
        int round = AttestorObservation.roundOf(context.change());
        if (phase == FlowPhase.REFUSED) {
            return refused(context, round);
        }
        Optional<InfrastructurePlan> plan = context.lookups().plans().find(context.uid(), round);
        Optional<Long> order = plan.flatMap(it -> context.history().order(context.uid(), round, digest(it)));
        return switch (phase) {
            case AWAITING_APPROVAL, REJECTED -> {
                boolean granted = phase == FlowPhase.REJECTED
                        ? context.lookups().grants().any(context.uid())
                        : order.isPresent() && isGranted(context, round, plan);
                yield ballots.counting(
                        context,
                        new AttestSnapshot.OpenRound(phase, context.settings().mode(), granted),
                        plan,
                        order);
            }
            case APPROVED ->
                order.flatMap(it -> context.history().approval(new PlanApproved.Place(context.stack(), it)))
                        .flatMap(approved -> plan.map(it -> ordered(context, round, it, approved)))
                        .orElseGet(() -> AttestorObservation.uncounted(
                                new AttestSnapshot.Unordered(context.hasEnded()), context, plan));
            case APPLYING ->
                AttestorObservation.uncounted(
                        new AttestSnapshot.Applying(
                                order,
                                context.hasEnded(),
                                isGranted(context, round, plan),
                                applyRun(context, phase, round, order.isPresent()),
                                parts.stops().view(context, round)),
                        context,
                        plan);
            case APPLIED, FAILED, WITHDRAWN, MERGED, SUPERSEDED, EXPIRED ->
                AttestorObservation.uncounted(ended(context, phase, round, order), context, plan);
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED, REFUSED ->
                throw new IllegalArgumentException("a change in the phase " + phase + " has no plan to attest");
        };
    }

    /** A running apply can still be stopped. */
    private AttestorObservation unverified(
            InfrastructureChange change, Lookups lookups, FlowPhase phase, UnverifiedSettings settings) {
        Optional<ChangeContext> recorded = phase == FlowPhase.APPROVED || phase == FlowPhase.APPLYING
                ? new ChangeContextLoader(lookups).forStop(change)
                : Optional.empty();
        AttestSnapshot snapshot = new AttestSnapshot.Unverified(
                phase,
                settings,
                recorded.map(context -> parts.stops().view(context, AttestorObservation.roundOf(change))));
        return recorded.<AttestorObservation>map(context -> new AttestorObservation.WithoutPlan(snapshot, context))
                .orElseGet(() -> new AttestorObservation.WithoutContext(snapshot, change));
    }

    private AttestorObservation refused(ChangeContext context, int round) {
        return new AttestorObservation.WithoutPlan(
                new AttestSnapshot.Refused(
                        context.lookups().grants().any(context.uid()),
                        !context.predatesGap() && !context.history().refused(context.uid(), round)),
                context);
    }

    private AttestorObservation ordered(
            ChangeContext context, int round, InfrastructurePlan plan, PlanApproved approved) {
        long order = approved.place().order();
        ApplyRun apply = applyRun(context, FlowPhase.APPROVED, round, true);
        Optional<String> intent = context.history().intent(context.stack(), order);
        Optional<RoundJudge.Counted> late = context.predatesGap()
                ? Optional.empty()
                : Optional.of(ballots.late(context, plan, approved, intent.isEmpty() && canBeReleased(apply)));
        AttestSnapshot.Ordered snapshot = new AttestSnapshot.Ordered(
                order,
                context.settings().mode(),
                Withdrawals.reason(context.change()).isPresent(),
                late.map(count -> BallotObserver.unrecorded(context, count).size())
                        .orElse(0),
                apply,
                intent,
                context.pause(),
                late.flatMap(
                        count -> RejectionReport.whyStopped(count.rejections().named())),
                parts.stops().view(context, round));
        return new AttestorObservation.Ordered(snapshot, context, plan, approved, late);
    }

    /** Whether the run has a pod that the ledger could name, which lets it take the lock. */
    private static boolean canBeReleased(ApplyRun apply) {
        return apply instanceof ApplyRun.Starting starting
                ? starting.hasNode()
                : apply instanceof ApplyRun.Started || apply instanceof ApplyRun.Idle;
    }

    private AttestSnapshot ended(ChangeContext context, FlowPhase phase, int round, Optional<Long> order) {
        // A recorded end means that the merge was seen; the base may have moved on since.
        boolean mergedSeen = context.hasEnded() || context.change().getSpec().appliesInPart() || merged(context, round);
        return new AttestSnapshot.Ended(
                phase,
                round,
                order,
                context.lookups().grants().any(context.uid()),
                applyRun(context, phase, round, order.isPresent()),
                context.hasEnded(),
                mergedSeen,
                order.isPresent() && new StateView(context.state()).unmerged().equals(order));
    }

    private ApplyRun applyRun(ChangeContext context, FlowPhase phase, int round, boolean ordered) {
        return ordered && context.change().getStatus().plan != null
                ? applies.of(context, phase, round)
                : new ApplyRun.NotStarted();
    }

    private boolean isGranted(ChangeContext context, int round, Optional<InfrastructurePlan> plan) {
        return plan.filter(it -> context.lookups()
                        .grants()
                        .stands(new Grants.Grant(context.uid(), context.stack(), round, digest(it))))
                .isPresent();
    }

    private static Sha256 digest(InfrastructurePlan plan) {
        return Sha256.parse(plan.getSpec().digest);
    }

    /** Whether the commit that was approved, in the ledger's words, is on the base branch. */
    private static boolean merged(ChangeContext context, int round) {
        return OnBase.approved(context, round).anyMatch(commit -> OnBase.holds(context, commit));
    }
}
