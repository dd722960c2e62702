package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.derive.RoundDerivation;
import java.util.Optional;

/** Raises an alarm when a person merges a pull request whose plan has not been applied, unless its stack only observes. */
public record HandMerges(Alarms alarms) {
    private static final String BY_TEAM = "the team merged the pull request";
    private static final String REQUIRE_STATUS =
            ". To prevent this, require the status check " + Forge.STATUS_NAME + " on that branch.";

    /** Whether the forge has shown the merge of an observed change. */
    public static boolean isMergedByTeam(InfrastructureChange change) {
        return change.getStatus() != null
                && change.getStatus().pullRequest != null
                && BY_TEAM.equals(change.getStatus().pullRequest.withdrawal);
    }

    /** Raises the alarm, and returns the reason to withdraw, if the pull request was merged while its plan was not applied. */
    Optional<String> check(ChangeContext context, Forge.PullRequest pull) {
        if (pull.state() != PullRequestState.Merged) {
            return Optional.empty();
        }
        Phase phase = context.change().getStatus().phase;
        if (context.settings().observes() || phase == Phase.Merged) {
            return Optional.of(BY_TEAM);
        }
        String base = context.settings().repository().getSpec().baseBranch;
        String folder = RoundDerivation.folder(context.change());
        String merged = "pull request " + pull.number() + " was merged by hand";
        if ((phase == Phase.Applying || phase == Phase.Applied)
                && !context.change().getSpec().appliesInPart()) {
            if (context.refs()
                    .at(context.baseRef())
                    .flatMap(head -> context.repository().file(head, folder + "REVIEW.md"))
                    .isPresent()) {
                alarms.raise(
                        context.change(),
                        merged + " during the apply. Delete " + folder + " from " + base + REQUIRE_STATUS);
            }
            return Optional.empty();
        }
        String remedy = UnappliedCommits.areTracked(context.settings().stack().getSpec())
                ? "Holdpoint opens a change for them"
                : "Revert "
                        + pull.mergeCommit().map(commit -> "commit " + commit).orElse("the merge")
                        + " and open a new change";
        String reason = merged + " before the apply, so " + base + " has edits that are not applied. " + remedy
                + REQUIRE_STATUS;
        alarms.raise(context.change(), reason);
        return Optional.of(reason);
    }

    /** Why a change is withdrawn whose pull request is no longer open; empty if it goes on. */
    Optional<String> withdrawal(ChangeContext context, Optional<Forge.PullRequest> ended) {
        Optional<String> merged = ended.flatMap(pull -> check(context, pull));
        // The apply pod checks for a withdrawal once more under the lock; a merge at that point is no reason to stop
        // it.
        boolean goesOn = context.change().getStatus().phase == Phase.Applying
                && ended.filter(pull -> pull.state() == PullRequestState.Merged).isPresent();
        return goesOn ? Optional.empty() : merged.or(() -> Optional.of(SourcePullRequests.CLOSED));
    }
}
