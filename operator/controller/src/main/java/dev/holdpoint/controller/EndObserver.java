package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunRoles;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads what is left to merge, record and clean up of a change that has ended, for {@link ControllerObserver}. */
record EndObserver(
        Runs runs,
        ApplyRuns applies,
        ControllerDependencies parts,
        Changes changes,
        BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits) {

    ControllerObservation observe(ChangeContext context, FlowPhase stage) {
        SnapshotBuilder facts = new SnapshotBuilder(
                stage, new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.context = Optional.of(context);
        ChangeStatus status = context.change().getStatus();
        boolean ended = context.hasEnded();
        // The attestor records an applied change when it has seen the merge: what the base becomes later undoes
        // nothing.
        boolean mergeUnknown = context.predatesGap()
                && stage == FlowPhase.APPLIED
                && !context.change().getSpec().appliesInPart()
                && (status.outcome == null || status.outcome.merged == null);
        facts.merged = (ended && !mergeUnknown) || onBase(context, status);
        // Until then D8 keeps the object, and its branch stays: unlocking the stack needs both.
        facts.recorded = ended && !new StateView(context.state()).waitsFor(context.change());
        Optional<Runs.Observation> job = status.approval == null
                ? Optional.empty()
                : runs.find(RunKind.APPLY, RunRoles.OPERATOR, context.uid(), facts.round(context.change()));
        facts.apply = job.filter(j -> j.ended().isEmpty() && j.unstarted().isEmpty())
                .<ApplyRun>map(j -> new ApplyRun.Started(j.podUid().orElse(""), Optional.empty()))
                .orElseGet(ApplyRun.NotStarted::new);
        facts.said = job.flatMap(parts.reports()::whyNotApplied);
        facts.cleaned = job.isEmpty()
                && ChangeRefs.branches(context, parts.operator()).isEmpty()
                && context.refs().below(context.tagPrefix()).isEmpty();
        // The branch may be the only copy of the applied edits.
        facts.cleaned |= mergeUnknown && !facts.merged;
        facts.split = splits.apply(context, Optional.empty());
        facts.group = new LazyFact<>(() -> ChangeGroup.flowOf(context, changes));
        facts.groupQueuedUntil = new LazyFact<>(() ->
                applies.queuedUntil(ChangeGroup.of(context.change(), changes).changes()));
        return facts.withoutRound(context.change(), parts.successions());
    }

    private static boolean onBase(ChangeContext context, ChangeStatus status) {
        return status.plan != null
                && status.branch != null
                && status.branch.changeCommit != null
                && OnBase.holds(context, status.branch.changeCommit);
    }
}
