package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.ChangeLookup;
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
        ApplyRuns applies,
        ControllerDependencies parts,
        ChangeLookup changes,
        BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits) {

    ControllerSnapshot observe(ChangeContext context, CommonFacts change) {
        ChangeStatus status = context.change().getStatus();
        RunLookup runs = context.lookups().runs();
        boolean ended = context.hasEnded();
        // The attestor records an applied change when it has seen the merge: what the base becomes later undoes
        // nothing.
        boolean mergeUnknown = change.predatesGap()
                && change.phase() == FlowPhase.APPLIED
                && !change.partial()
                && (status.outcome == null || status.outcome.merged == null);
        boolean merged = (ended && !mergeUnknown) || onBase(context, status);
        // Until then D8 keeps the object, and its branch stays: unlocking the stack needs both.
        boolean recorded = ended && !new StateView(context.state()).waitsFor(context.change());
        Optional<Runs.Observation> job = status.approval == null
                ? Optional.empty()
                : runs.find(RunKind.APPLY, RunRoles.OPERATOR, context.uid(), change.round());
        boolean cleaned = job.isEmpty()
                && ChangeRefs.branches(context, parts.operator()).isEmpty()
                && context.refs().below(context.tagPrefix()).isEmpty();
        return new ControllerSnapshot.Ended(
                change,
                WhyFailed.of(status, job.flatMap(parts.reports()::whyNotApplied)),
                splits.apply(context, Optional.empty()).facts().merged(),
                merged || change.mergedByTeam(),
                recorded,
                // The branch may be the only copy of the applied edits.
                cleaned || (mergeUnknown && !merged),
                job.filter(it -> it.ended().isEmpty() && it.unstarted().isEmpty())
                        .isPresent(),
                CommonFactsObserver.isPullRequestOpen(context),
                new LazyFact<>(() -> ChangeGroup.flowOf(context, changes)),
                new LazyFact<>(() -> applies.queuedUntil(
                        runs,
                        ChangeGroup.of(context.change(), context.lookups().changes(changes))
                                .changes())));
    }

    private static boolean onBase(ChangeContext context, ChangeStatus status) {
        return status.plan != null
                && status.branch != null
                && status.branch.changeCommit != null
                && OnBase.holds(context, status.branch.changeCommit);
    }
}
