package dev.holdpoint.core.flow;

import java.time.Instant;

/** The controller's steps once a change has come to its end: merge what was applied, wait for the ledger, clean up. */
final class EndFlow {
    private EndFlow() {}

    static FlowDecision<Step> applied(ControllerSnapshot seen, Instant now) {
        if (seen.partial()) {
            return ended(seen);
        }
        if (seen.settings() instanceof SettingsStanding.NotInForce not) {
            return Flow.decision(new Step.Wait(), "applied, and cannot be merged: " + not.why(), Actor.PLATFORM)
                    .on(WaitReason.SETTINGS);
        }
        if (!seen.merged() && seen.predatesGap()) {
            return new FlowDecision<>(
                    new Step.Wait(),
                    "applied, but not merged, because the ledger lost entries; propose its edits again",
                    Actor.REQUESTER);
        }
        if (!seen.merged()) {
            return seen.group()
                    .get()
                    .beforeMerge(now, seen.groupQueuedUntil())
                    .map(hold -> hold.<Step>decision(new Step.AwaitGroup()))
                    .orElseGet(() -> Flow.decision(new Step.Merge(), "applied; merging the edits", Actor.HOLDPOINT)
                            .on(WaitReason.MERGE));
        }
        return ended(seen);
    }

    /** Votes and review live on in the ledger, so the branch goes only when the ledger has them. */
    static FlowDecision<Step> ended(ControllerSnapshot seen) {
        if (!seen.recorded()) {
            return tidying(seen, new Step.Wait(), "; waiting for the attestor to record it", Actor.HOLDPOINT);
        }
        if (seen.cleaned()) {
            return tidying(seen, new Step.Wait(), "", Actor.NOBODY);
        }
        if (seen.apply() instanceof ApplyRun.Started) {
            return tidying(seen, new Step.Wait(), "; waiting for its apply pod to exit", Actor.NOBODY);
        }
        // Deleting the branch closes the pull request, which can then no longer be marked as merged.
        return seen.pullRequestOpen()
                ? tidying(seen, new Step.AwaitPullRequest(), "", seen.partial() ? Actor.NOBODY : Actor.HOLDPOINT)
                : tidying(seen, new Step.CleanUp(), "; deleting its branch and tags", Actor.NOBODY);
    }

    /** A failed or split change keeps its outcome as the whole message during the cleanup. */
    private static FlowDecision<Step> tidying(ControllerSnapshot seen, Step step, String progress, Actor next) {
        return seen.stage() == FlowPhase.FAILED
                ? new FlowDecision<>(step, end(seen), Actor.REQUESTER)
                : new FlowDecision<>(step, seen.split().merged().orElse(end(seen) + progress), next);
    }

    /** Why, in the words that stay: whoever looks a week later reads no log. */
    private static String end(ControllerSnapshot seen) {
        return switch (seen.stage()) {
            case WITHDRAWN -> seen.withdrawal().map(why -> "withdrawn: " + why).orElse("withdrawn");
            case SUPERSEDED ->
                seen.supersededBy().map(other -> "superseded by " + other).orElse("superseded");
            case EXPIRED -> Flow.expired(seen);
            case MERGED -> ObserveFlow.MERGED;
            case APPLIED ->
                seen.partial() ? "applied as a repair; edits are merged only after a full plan" : "applied and merged";
            case FAILED ->
                seen.failure()
                        .orElse("the apply run failed; " + seen.requested().planAgain());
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
    }
}
