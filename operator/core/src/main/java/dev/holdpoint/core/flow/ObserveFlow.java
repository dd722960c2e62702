package dev.holdpoint.core.flow;

import static dev.holdpoint.core.flow.Flow.decision;

/** The part of {@link Flow} for a stack that observes: its reviews are advice, and the team merges and applies. */
final class ObserveFlow {
    static final String REVIEWED =
            "reviewed as advice: the stack only observes, so nothing can be approved. Merge and apply as usual";
    static final String REFUSED = "would be refused; this is advice, because the stack only observes";
    static final String MERGED = "merged by the team; Holdpoint only observed, and applied nothing";
    static final String EXPIRED = "expired: it was not merged in time";

    private ObserveFlow() {}

    static FlowDecision<Step> reviewed(ControllerSnapshot.Reviewed seen) {
        if (!seen.change().observes()) {
            return Flow.nextRound(seen, "the stack no longer only observes");
        }
        return Flow.lost(seen).orElseGet(() -> stays(seen, REVIEWED, Actor.NOBODY));
    }

    /**
     * A merge reaches the base branch before the pipeline has applied it, so a plan made right then would show the effects of
     * another pull request. Only new edits or settings start a new round.
     */
    static FlowDecision<Step> stays(ControllerSnapshot.InRound seen, String because, Actor next) {
        return seen.source() instanceof SourceStatus.Moved moved
                        && moved.byBase()
                        && seen.basis().stale().isEmpty()
                ? decision(new Step.Wait(), because, next)
                : Flow.waitUnlessOutdated(seen, because, next);
    }

    /** Ends a round that asked for approvals before its stack began to observe. */
    static FlowDecision<Step> replan(ControllerSnapshot.InRound seen) {
        return Flow.nextRound(seen, "the stack only observes now");
    }
}
