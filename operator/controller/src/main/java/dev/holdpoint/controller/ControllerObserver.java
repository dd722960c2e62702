package dev.holdpoint.controller;

import static dev.holdpoint.controller.ControllerObservation.withoutRound;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.controller.ControllerObservation.Round;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.ReplanTurn;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.flow.UnverifiedSettings;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.InlineBase;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.edits.DraftChecks;
import dev.holdpoint.reconcile.edits.OpenChangeLimit;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads the snapshot of a change's phase, and changes nothing. */
final class ControllerObserver {

    private final ControllerDependencies parts;
    private final ChangeLookup changes;

    private final BaseHeads baseHeads;
    private final CommonFactsObserver facts;
    private final PlanningObserver planning;
    private final ApplyObserver applying;
    private final EndObserver ends;

    ControllerObserver(
            ApplyRuns applies,
            ControllerDependencies parts,
            ChangeLookup changes,
            BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits) {

        this.parts = parts;
        this.changes = changes;

        this.baseHeads = new BaseHeads(changes);
        this.facts = new CommonFactsObserver(parts.successions());
        this.planning = new PlanningObserver(parts, changes, splits);
        this.applying = new ApplyObserver(applies, parts.stackQueue());
        this.ends = new EndObserver(applies, parts, changes, splits);
    }

    ControllerObservation observe(InfrastructureChange change, Lookups lookups) {
        FlowPhase phase = CommonFactsObserver.phase(change);
        if (phase == FlowPhase.NEW) {
            return arrived(change, lookups);
        }
        boolean unplanned = phase == FlowPhase.PENDING || phase == FlowPhase.OPEN || phase == FlowPhase.PLANNING;
        // A split change may have to withdraw its members, which takes a full observation.
        Optional<QueueTurn.Waiting> inLine =
                unplanned && !ParentChanges.isSplit(change) ? parts.turns().waiting(change) : Optional.empty();
        if (inLine.isPresent()) {
            // Reads neither Git nor settings, so a waiting change takes no CPU from those that have their turn.
            CommonFacts queued = facts.observe(change, lookups, Optional.empty());
            return withoutRound(new ControllerSnapshot.Queued(queued, inLine.get()), Optional.empty());
        }
        return switch (new ChangeContextLoader(lookups).of(change)) {
            case ChangeContextLoader.Found.Missing(var why, var next) ->
                withoutRound(unverified(change, lookups, new UnverifiedSettings(why, next)), Optional.empty());
            case ChangeContextLoader.Found.Set(var context) ->
                observe(context, facts.observe(change, lookups, Optional.of(context)));
        };
    }

    private ControllerObservation observe(ChangeContext context, CommonFacts change) {
        Optional<ChangeContext> loaded = Optional.of(context);
        if (change.predatesGap() && !change.phase().isEnd() && change.phase() != FlowPhase.APPLYING) {
            return withoutRound(applying.afterGap(context, change), loaded);
        }
        return switch (change.phase()) {
            case NEW -> throw new IllegalArgumentException("a new change has no phase to observe");
            case PENDING, OPEN -> planning.preparing(round(context, change));
            case PLANNING -> {
                Round round = round(context, change);
                yield planning.planning(round, basis(round));
            }
            case REFUSED -> inRound(context, change, this::refused);
            case DRAFTED ->
                inRound(
                        context,
                        change,
                        it -> new ControllerSnapshot.Drafted(change, it.branch().source(), basis(it)));
            case REVIEWED ->
                inRound(
                        context,
                        change,
                        it -> new ControllerSnapshot.Reviewed(
                                change, it.branch().source(), basis(it)));
            case AWAITING_APPROVAL -> inRound(context, change, this::awaitingApproval);
            case REJECTED -> inRound(context, change, this::rejected);
            case APPROVED -> inRound(context, change, it -> applying.approved(it, () -> basis(it)));
            case APPLYING -> withoutRound(new ControllerSnapshot.Applying(change), loaded);
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                withoutRound(ends.observe(context, change), loaded);
        };
    }

    /** Inline edits that name no commit get the base branch's head now, because it may move while they are queued. */
    private ControllerObservation arrived(InfrastructureChange change, Lookups lookups) {
        QueueTurn turn = parts.turns().turn(change, false);
        boolean needsBase = !(turn instanceof QueueTurn.Outside) && InlineBase.isUnrecorded(change);
        return new ControllerObservation(
                new ControllerSnapshot.Arrived(facts.observe(change, lookups, Optional.empty()), turn),
                needsBase ? baseHeads.of(change, lookups) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private ControllerSnapshot unverified(InfrastructureChange change, Lookups lookups, UnverifiedSettings settings) {
        CommonFacts known = facts.observe(change, lookups, Optional.empty());
        return known.phase() == FlowPhase.APPLYING
                ? new ControllerSnapshot.Applying(known)
                : new ControllerSnapshot.Unverified(
                        known, settings, WhyFailed.of(change.getStatus(), Optional.empty()));
    }

    private ControllerSnapshot refused(Round round) {
        ChangeContext context = round.context();
        SourceStatus source = round.branch().source();
        return new ControllerSnapshot.Refused(
                round.change(),
                source,
                basis(round),
                replan(round),
                context.history().refused(context.uid(), round.change().round()),
                source instanceof SourceStatus.Refused(var findings)
                        && !PlanReport.says(context.change().getStatus(), findings));
    }

    private ControllerSnapshot awaitingApproval(Round round) {
        return new ControllerSnapshot.AwaitingApproval(
                round.change(), round.branch().source(), basis(round), replan(round));
    }

    private ControllerSnapshot rejected(Round round) {
        return new ControllerSnapshot.Rejected(round.change(), round.branch().source(), basis(round), replan(round));
    }

    private ControllerObservation inRound(
            ChangeContext context, CommonFacts change, Function<Round, ControllerSnapshot> observer) {
        Round round = round(context, change);
        return round.with(observer.apply(round));
    }

    private Round round(ChangeContext context, CommonFacts change) {
        ChangeBranch.Found branch = DraftChecks.objection(context, changes)
                .or(() -> OpenChangeLimit.objection(context, changes))
                .or(() -> parts.pushes().objection(context))
                .or(() -> parts.takeIns().objection(context))
                .map(it -> ChangeBranch.Found.only(new SourceStatus.Refused(List.of(it))))
                .orElseGet(() -> new UploadCheck(
                                context.lookups().stateStore(),
                                context.lookups().rounds())
                        .checked(context, parts.branches().of(context)));
        return new Round(context, change, branch, context.lookups().plans().find(context.uid(), change.round()));
    }

    private Basis basis(Round round) {
        return new StalePlanCheck(parts.rounds())
                .of(
                        round.context(),
                        round.change().phase(),
                        round.branch(),
                        round.plan(),
                        round.context().lookups().clock().instant());
    }

    private ReplanTurn replan(Round round) {
        return parts.stackQueue().replanTurn(round.context());
    }
}
