package dev.holdpoint.core.flow;

/** The controller's steps once a change has come to its end: merge what was applied, wait for the ledger, clean up. */
final class EndFlow {
    private EndFlow() {}

    static FlowDecision<Step> applied(ControllerSnapshot seen) {
        if (seen.settings() instanceof SettingsStanding.NotInForce not) {
            return new FlowDecision<>(new Step.Wait(), "applied, and cannot be merged: " + not.why(), Actor.PLATFORM);
        }
        if (!seen.merged()) {
            return new FlowDecision<>(new Step.Merge(), "applied; merging the edits", Actor.HOLDPOINT);
        }
        return ended(seen);
    }

    /** Votes and review live on in the ledger, so the branch goes only when the ledger has them. */
    static FlowDecision<Step> ended(ControllerSnapshot seen) {
        if (seen.stage() == FlowPhase.FAILED) {
            return failed(seen);
        }
        String end = end(seen);
        if (!seen.recorded()) {
            return new FlowDecision<>(
                    new Step.Wait(), end + "; waiting for the attestor to record it", Actor.HOLDPOINT);
        }
        if (!seen.cleaned() && seen.apply() instanceof ApplyRun.Started) {
            return new FlowDecision<>(new Step.Wait(), end + "; waiting for its apply pod to exit", Actor.NOBODY);
        }
        if (!seen.cleaned()) {
            return new FlowDecision<>(new Step.CleanUp(), end + "; deleting its branch and tags", Actor.NOBODY);
        }
        return new FlowDecision<>(new Step.Wait(), end, Actor.NOBODY);
    }

    /** What became of the world, and who must look at it, stays the last word whatever is tidied up meanwhile. */
    private static FlowDecision<Step> failed(ControllerSnapshot seen) {
        boolean over = seen.recorded() && !seen.cleaned() && !(seen.apply() instanceof ApplyRun.Started);
        return new FlowDecision<>(over ? new Step.CleanUp() : new Step.Wait(), end(seen), Actor.REQUESTER);
    }

    /** Why, in the words that stay: whoever looks a week later reads no log. */
    static String end(ControllerSnapshot seen) {
        return switch (seen.stage()) {
            case WITHDRAWN -> seen.withdrawal().map(why -> "withdrawn: " + why).orElse("withdrawn");
            case SUPERSEDED ->
                seen.supersededBy().map(other -> "superseded by " + other).orElse("superseded");
            case EXPIRED -> Flow.EXPIRED;
            case APPLIED -> "applied and merged";
            case FAILED -> seen.failure().orElse("the apply run failed; open a new change");
            case NEW, PENDING, OPEN, PLANNING, REFUSED, AWAITING_APPROVAL, REJECTED, APPROVED, APPLYING -> "ended";
        };
    }
}
