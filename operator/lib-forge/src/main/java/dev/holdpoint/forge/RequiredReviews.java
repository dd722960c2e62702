package dev.holdpoint.forge;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.Set;

/**
 * The approving reviews that a base branch requires. A forge may count an approval of other edits, so each is traced to its commit.
 *
 * @param counted the ids of the accounts whose approval the forge counts
 */
public record RequiredReviews(long required, Set<Long> counted) {
    /** See {@link Forge#hasRequiredReviews}. */
    public boolean areGiven(Forge forge, long self, Forge.PullRequest pull, Set<String> commits, Set<Long> editors) {
        if (required < 1) {
            return false;
        }
        long given = forge.reviews(pull.number()).stream()
                .filter(review -> review.decision() == Decision.APPROVE
                        && !review.dismissed()
                        && commits.contains(review.commit()))
                .map(review -> review.account().id())
                .filter(account -> account != self
                        && account != pull.author()
                        && !editors.contains(account)
                        && counted.contains(account))
                .distinct()
                .count();
        return given >= required && forge.unmetRules(pull).stream().noneMatch(RequiredReviews::leavesDoubt);
    }

    private static boolean leavesDoubt(UnmetRule rule) {
        return rule.kind() == UnmetRule.Kind.REVIEWS
                || rule.kind() == UnmetRule.Kind.CHANGES_REQUESTED
                || rule.equals(UnmetRule.OTHER_HEAD)
                || rule.equals(UnmetRules.UNREADABLE_REVIEWS);
    }
}
