package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Frozen;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An "Approve" or "Request changes" review of a pull request, as the forge reports it. Nobody signed it.
 *
 * @param id rises with each review of the pull request
 * @param decision approve or reject
 * @param commit the commit that the forge says was reviewed; empty when it names none
 * @param typed the resource addresses in the reviewer's text, from {@link AddressText#inReview}
 */
public record ForgeReview(
        ForgeAccount account,
        long pullRequest,
        long id,
        Decision decision,
        String commit,
        Instant submitted,
        boolean dismissed,
        Set<String> typed) {
    /** A review without text. */
    public ForgeReview(
            ForgeAccount account,
            long pullRequest,
            long id,
            Decision decision,
            String commit,
            Instant submitted,
            boolean dismissed) {
        this(account, pullRequest, id, decision, commit, submitted, dismissed, Set.of());
    }

    /** @throws IllegalArgumentException for a withdrawal, which only a signed tag can express */
    public ForgeReview {
        if (decision == Decision.WITHDRAW) {
            throw new IllegalArgumentException("a review approves or rejects");
        }
        typed = Frozen.set(typed);
    }

    /** The same review, with the same {@link #digest}, and these addresses as its text. */
    public ForgeReview withTyped(Set<String> addresses) {
        return new ForgeReview(account, pullRequest, id, decision, commit, submitted, dismissed, addresses);
    }

    /** The same review as one of this commit, and dismissed or not. */
    public ForgeReview with(String otherCommit, boolean nowDismissed) {
        return new ForgeReview(account, pullRequest, id, decision, otherCommit, submitted, nowDismissed, typed);
    }

    /** Whether both are one review on the forge. Their commits may differ, because one head can serve several rounds. */
    public boolean isSameAs(ForgeReview other) {
        return account.equals(other.account)
                && pullRequest == other.pullRequest
                && id == other.id
                && decision == other.decision;
    }

    public boolean isAfter(ForgeReview other) {
        return pullRequest == other.pullRequest ? id > other.id : submitted.isAfter(other.submitted);
    }

    /** Each account's latest review, oldest first. Earlier ones never count, even when the latest is dismissed. */
    public static List<ForgeReview> latest(List<ForgeReview> all) {
        Map<ForgeAccount, ForgeReview> latest = new HashMap<>();
        for (ForgeReview review : all) {
            latest.merge(review.account, review, (one, other) -> one.id > other.id ? one : other);
        }
        return latest.values().stream()
                .sorted(Comparator.comparingLong(ForgeReview::id))
                .toList();
    }

    /** Identifies the review in the ledger, as the digest of its bytes identifies a tag. */
    public Sha256 digest() {
        String text = "holdpoint review v1\n" + account + "\n" + pullRequest + "\n" + id + "\n" + decision.word() + "\n"
                + commit + "\n" + submitted + "\n";
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
