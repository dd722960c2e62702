package dev.holdpoint.core.flow;

/** The part of {@link Flow} for a draft that has its plan or its refusal. */
final class DraftFlow {
    static final String DRAFTED = "planned as a draft; nobody is asked to review it until it is marked ready";
    static final String EXPIRED = "expired: the draft was not marked ready in time";
    static final String READY = "the draft is marked ready";

    private DraftFlow() {}

    /** The same round continues with its stored plan, and gets a review that can be approved. */
    static FlowDecision<Step> drafted(ControllerSnapshot.Drafted seen) {
        return Flow.lost(seen).orElseGet(() -> {
            if (seen.change().draft() == DraftState.DRAFT) {
                return stays(seen, DRAFTED, WaitReason.DRAFT);
            }
            return Flow.outdated(seen)
                    .orElse(Flow.decision(new Step.BeginPlanning(seen.change().round()), READY, Actor.HOLDPOINT));
        });
    }

    /** Nobody waits for a draft, so only new edits start a new round. */
    static FlowDecision<Step> stays(ControllerSnapshot.InRound seen, String because, WaitReason reason) {
        if (seen.source() instanceof SourceStatus.Moved moved && !moved.byBase()) {
            return Flow.nextRound(seen, moved.why());
        }
        String outdated = Flow.outdated(seen).isPresent()
                ? ". Its plan is out of date, and is made again when the draft is revised or marked ready"
                : "";
        return Flow.decision(new Step.Wait(), because + outdated, Actor.REQUESTER)
                .on(reason);
    }
}
