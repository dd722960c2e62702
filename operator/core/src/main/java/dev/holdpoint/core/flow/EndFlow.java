package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The controller's steps once a change has come to its end: merge what was applied, wait for the ledger, clean up. */
final class EndFlow {
    private static final String UNRECORDED = "; waiting for the attestor to record it";

    /** The last comment quotes the message of these ends and is not written again, so they show no progress of the cleanup. */
    private static final Set<FlowPhase> OUTCOME_ONLY =
            EnumSet.of(FlowPhase.FAILED, FlowPhase.WITHDRAWN, FlowPhase.SUPERSEDED, FlowPhase.EXPIRED);

    private EndFlow() {}

    static FlowDecision<Step> decide(ControllerSnapshot.Ended seen, Instant now) {
        return isToBeMerged(seen.change()) && !seen.merged() ? merge(seen, now) : cleanUp(seen);
    }

    static FlowDecision<Step> unverified(ControllerSnapshot.Unverified seen) {
        if (isToBeMerged(seen.change())) {
            return Flow.decision(
                            new Step.Wait(),
                            "applied, and cannot be merged: " + seen.settings().why(),
                            Actor.PLATFORM)
                    .on(WaitReason.SETTINGS);
        }
        return ending(seen.change(), seen.failure(), new Step.Wait(), UNRECORDED, Actor.HOLDPOINT);
    }

    private static boolean isToBeMerged(CommonFacts change) {
        return change.phase() == FlowPhase.APPLIED && !change.partial();
    }

    private static FlowDecision<Step> merge(ControllerSnapshot.Ended seen, Instant now) {
        if (seen.change().predatesGap()) {
            return new FlowDecision<>(
                    new Step.Wait(),
                    "applied, but not merged, because the ledger lost entries; propose its edits again",
                    Actor.REQUESTER);
        }
        return seen.group()
                .get()
                .beforeMerge(now, seen.groupQueuedUntil())
                .map(hold -> hold.<Step>decision(new Step.AwaitGroup()))
                .orElseGet(() -> Flow.decision(new Step.Merge(), "applied; merging the edits", Actor.HOLDPOINT)
                        .on(WaitReason.MERGE));
    }

    /** The branch is deleted only after the ledger has the approvals and the review. */
    private static FlowDecision<Step> cleanUp(ControllerSnapshot.Ended seen) {
        if (!seen.recorded()) {
            return tidying(seen, new Step.Wait(), UNRECORDED, Actor.HOLDPOINT);
        }
        if (seen.cleaned()) {
            return tidying(seen, new Step.Wait(), "", Actor.NOBODY);
        }
        if (seen.applyPodRunning()) {
            return tidying(seen, new Step.Wait(), "; waiting for its apply pod to exit", Actor.NOBODY);
        }
        // Deleting the branch closes the pull request, which can then no longer be marked as merged.
        return seen.pullRequestOpen()
                ? tidying(
                        seen, new Step.AwaitPullRequest(), "", seen.change().partial() ? Actor.NOBODY : Actor.HOLDPOINT)
                : tidying(seen, new Step.CleanUp(), "; deleting its branch and tags", Actor.NOBODY);
    }

    /** A split change keeps its outcome as the whole message during the cleanup. */
    private static FlowDecision<Step> tidying(ControllerSnapshot.Ended seen, Step step, String progress, Actor next) {
        return seen.mergedByMembers()
                .map(outcome -> Flow.decision(step, outcome, next))
                .orElseGet(() -> ending(seen.change(), seen.failure(), step, progress, next));
    }

    /** The message stays in the status for those who look a week later. */
    private static FlowDecision<Step> ending(
            CommonFacts change, Optional<String> failure, Step step, String progress, Actor next) {
        String end = switch (change.phase()) {
            case WITHDRAWN ->
                change.withdrawal().map(why -> "withdrawn: " + why).orElse("withdrawn");
            case SUPERSEDED ->
                change.supersededBy().map(other -> "superseded by " + other).orElse("superseded");
            case EXPIRED -> expired(change);
            case MERGED -> ObserveFlow.MERGED;
            case APPLIED ->
                change.partial()
                        ? "applied as a repair; edits are merged only after a full plan"
                        : "applied and merged";
            case FAILED ->
                failure.orElse("the apply run failed; " + change.requested().planAgain());
            case NEW,
                    PENDING,
                    OPEN,
                    PLANNING,
                    REFUSED,
                    AWAITING_APPROVAL,
                    REJECTED,
                    APPROVED,
                    APPLYING,
                    REVIEWED,
                    DRAFTED -> "ended";
        };
        return Flow.decision(
                step,
                OUTCOME_ONLY.contains(change.phase()) ? end : end + progress,
                change.phase() == FlowPhase.FAILED ? Actor.REQUESTER : next);
    }

    static String expired(CommonFacts change) {
        if (change.predatesGap()) {
            return "expired: the ledger lost entries, which ends all earlier changes; "
                    + change.requested().planAgain();
        }
        if (change.draft() == DraftState.DRAFT) {
            return DraftFlow.EXPIRED;
        }
        return change.observes() ? ObserveFlow.EXPIRED : "expired: it was not approved and applied in time";
    }
}
