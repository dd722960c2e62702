package dev.holdpoint.controller;

import dev.holdpoint.controller.ControllerObservation.Round;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import java.util.function.Supplier;

/** Reads an approved change's apply run, or its place in the apply queue while it has none. */
record ApplyObserver(ApplyRuns applies, StackQueue stackQueue) {

    ControllerSnapshot approved(Round round, Supplier<Basis> basis) {
        ChangeContext context = round.context();
        ApplyRun run = applies.ofOwn(context, FlowPhase.APPROVED, round.change().round());
        if (run instanceof ApplyRun.NotStarted) {
            return new ControllerSnapshot.Approved(
                    round.change(),
                    round.branch().source(),
                    basis.get(),
                    stackQueue.forApply(context),
                    CommonFactsObserver.isPullRequestUnread(context));
        }
        boolean closed = run instanceof ApplyRun.Starting
                && stackQueue.afterWindow(context).isPresent();
        return new ControllerSnapshot.ApplyStarted(round.change(), run, closed);
    }

    /** A gap in the ledger ends an open change, unless its apply run exists. */
    ControllerSnapshot afterGap(ChangeContext context, CommonFacts change) {
        ApplyRun run = change.phase() == FlowPhase.APPROVED
                ? applies.ofOwn(context, FlowPhase.APPROVED, change.round())
                : new ApplyRun.NotStarted();
        return run instanceof ApplyRun.NotStarted
                ? new ControllerSnapshot.PredatesGap(change)
                : new ControllerSnapshot.ApplyStarted(change, run, false);
    }
}
