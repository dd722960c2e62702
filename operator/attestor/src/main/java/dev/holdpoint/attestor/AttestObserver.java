package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import java.util.Optional;

/** Reads what the attestor decides on, from the sources themselves: Git, plan bytes, state, settings, ledger. */
final class AttestObserver {
    private final Ports ports;
    private final ChangeContextLoader contextLoader;
    private final AttestorDependencies parts;
    private final ApplyRuns applies;
    private final BallotObserver ballots;

    private final ReviewReader reviews;

    AttestObserver(Ports ports, AttestorDependencies parts, ReviewReader reviews, Changes changes) {
        this.reviews = reviews;
        this.ports = ports;
        this.contextLoader = new ChangeContextLoader(ports);
        this.parts = parts;
        this.applies = new ApplyRuns(ports.runs(), ports.clock(), ports.steady());
        this.ballots = new BallotObserver(ports, parts, reviews, changes);
    }

    AttestorObservation observe(InfrastructureChange change) {
        FlowPhase stage = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (stage.isEnd()) {
            reviews.forget(change);
        }
        return switch (stage) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED -> early(change, stage);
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
                switch (contextLoader.of(change)) {
                    case ChangeContextLoader.Found.Missing(var why, var next) ->
                        withoutSettings(change, stage, new SettingsStanding.NotInForce(why, next));
                    case ChangeContextLoader.Found.Set(var context) -> seen(context, stage);
                };
        };
    }

    /** Observes a change without loading its context again. */
    AttestorObservation observe(ChangeContext context) {
        return seen(context, Phases.stage(context.change().getStatus().phase));
    }

    private AttestorObservation early(InfrastructureChange change, FlowPhase stage) {
        AttestFacts facts = new AttestFacts(stage, round(change), new SettingsStanding.InForce(""));
        facts.granted = ports.grants().any(change.getMetadata().getUid());
        return facts.withoutPlan(change, Optional.empty());
    }

    /** A running apply can still be stopped. */
    private AttestorObservation withoutSettings(
            InfrastructureChange change, FlowPhase stage, SettingsStanding settings) {
        AttestFacts facts = new AttestFacts(stage, round(change), settings);
        Optional<ChangeContext> recorded = stage == FlowPhase.APPROVED || stage == FlowPhase.APPLYING
                ? contextLoader.forStop(change)
                : Optional.empty();
        recorded.ifPresent(context -> facts.stop = parts.stops().view(context, facts.round));
        return facts.withoutPlan(change, recorded);
    }

    private static int round(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null || status.round == null ? 1 : status.round;
    }

    private AttestorObservation seen(ChangeContext context, FlowPhase stage) {
        return stage == FlowPhase.REFUSED ? refused(context) : decided(context, stage);
    }

    private AttestorObservation refused(ChangeContext context) {
        AttestFacts facts = new AttestFacts(
                FlowPhase.REFUSED,
                round(context.change()),
                new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.granted = ports.grants().any(context.uid());
        facts.unrecordedRefusal = !context.predatesGap() && !context.history().refused(context.uid(), facts.round);
        return facts.withoutPlan(context.change(), Optional.of(context));
    }

    private AttestorObservation decided(ChangeContext context, FlowPhase stage) {
        int round = round(context.change());
        AttestFacts facts = new AttestFacts(
                stage,
                round,
                new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.mode = context.settings().mode();
        Optional<InfrastructurePlan> plan = ports.plans().find(context.uid(), round);
        Optional<Sha256> digest = plan.map(p -> Sha256.parse(p.getSpec().digest));
        facts.order = digest.flatMap(d -> context.history().order(context.uid(), round, d));
        boolean roundIsOver = stage.isEnd() || stage == FlowPhase.REJECTED;
        facts.granted = roundIsOver
                ? ports.grants().any(context.uid())
                : digest.filter(any -> facts.order.isPresent() || stage != FlowPhase.AWAITING_APPROVAL)
                        .map(d -> ports.grants().stands(new Grants.Grant(context.uid(), context.stack(), round, d)))
                        .orElse(false);
        facts.intent = facts.order.flatMap(o -> context.history().intent(context.stack(), o));
        if (stage == FlowPhase.AWAITING_APPROVAL || stage == FlowPhase.REJECTED) {
            if (context.predatesGap()) {
                facts.basis = Basis.changed("the ledger lost entries, which ends this change");
                return facts.withoutPlan(context.change(), Optional.of(context));
            }
            return ballots.attested(context, facts, plan);
        }
        facts.withdrawn = Withdrawals.reason(context.change()).isPresent();
        if (context.change().getStatus().plan != null) {
            facts.apply = facts.order.isPresent() ? applies.of(context, stage, round) : new ApplyRun.NotStarted();
        }
        facts.stop = parts.stops().view(context, round);
        facts.heldBack = context.pause();
        facts.endRecorded = context.hasEnded();
        // It was recorded because the merge was seen; the base may have moved on since.
        facts.mergedSeen = context.hasEnded() || context.change().getSpec().appliesInPart() || merged(context, round);
        facts.unmerged = facts.order.isPresent()
                && new StateView(context.state()).unmerged().equals(facts.order);
        Optional<RoundJudge.Counted> late = stage == FlowPhase.APPROVED && !context.predatesGap()
                ? plan.flatMap(it -> ballots.late(context, it, facts))
                : Optional.empty();
        return new AttestorObservation(
                facts.snapshot(),
                context.change(),
                Optional.of(context),
                Optional.empty(),
                plan,
                Optional.empty(),
                late);
    }

    /** Whether the commit that was approved, in the ledger's words, is on the base branch. */
    private static boolean merged(ChangeContext context, int round) {
        return OnBase.approved(context, round).anyMatch(commit -> OnBase.holds(context, commit));
    }
}
