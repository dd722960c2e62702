package dev.holdpoint.core.approval;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What people did on the forge that can take back their own "Request changes".
 *
 * @param approvals the reviews that approve the round's plan, also those that do not count, such as an author's
 * @param withdrawals by account, when it last commented {@code /holdpoint unreject}
 */
public record ReviewAnswers(List<ForgeReview> approvals, Map<ForgeAccount, Instant> withdrawals) {
    public static final ReviewAnswers NONE = new ReviewAnswers(List.of(), Map.of());

    public boolean approve(ForgeReview rejection) {
        return approvals.stream().anyMatch(it -> it.account().equals(rejection.account()) && it.isAfter(rejection));
    }

    public boolean withdraw(ForgeReview rejection) {
        return withdrawals.getOrDefault(rejection.account(), Instant.MIN).isAfter(rejection.submitted());
    }
}
