package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.ports.run.RunApi;

/** Sentences for a run pod's own log. They have no address and no text of the engine, which may contain secrets. */
final class PodLogText {
    private PodLogText() {}

    static String of(ApplyGate.Opening opening) {
        return switch (opening) {
            case ApplyGate.Opening.Go go ->
                "Approvals verified and state lock acquired (order " + go.order() + ", fence " + go.fence()
                        + "). Starting the engine.";
            case ApplyGate.Opening.Stop stop -> "The engine will not start: " + stop.why();
        };
    }

    static String of(ApplyOutcome outcome) {
        return switch (outcome) {
            case ApplyOutcome.Applied applied -> "Apply complete. The state has serial " + applied.serialAfter() + ".";
            case ApplyOutcome.NothingDone nothing ->
                "Apply ended, and nothing was changed. The change's status says why.";
            case ApplyOutcome.PartlyDone partly ->
                "Apply ended partway. The state has serial " + partly.serialAfter() + ". The change's status says why.";
            case ApplyOutcome.Unknown unknown -> "Apply ended with an unknown result. The change's status says why.";
        };
    }

    static String of(ApplyProgress progress) {
        return "Applying: " + count(progress, ApplyProgress.State.DONE) + " of "
                + progress.resources().size() + " resources done, " + count(progress, ApplyProgress.State.IN_PROGRESS)
                + " in progress, " + count(progress, ApplyProgress.State.FAILED) + " failed.";
    }

    private static long count(ApplyProgress progress, ApplyProgress.State state) {
        return progress.resources().stream()
                .filter(resource -> resource.state() == state)
                .count();
    }

    static String of(RunApi.Receipt receipt) {
        return switch (receipt) {
            case STORED, STORED_ALREADY -> "Delivered the run's result.";
            case CONFLICT -> "The run's result was dropped: this round already has another plan.";
            case UNWANTED -> "The run's result is no longer needed.";
        };
    }
}
