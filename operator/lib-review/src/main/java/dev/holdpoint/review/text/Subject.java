package dev.holdpoint.review.text;

import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * The change under review, as far as the page names it.
 *
 * @param title the requester's words: a claim
 * @param reasoning the requester's words: a claim
 * @param requester as {@link RosterNames} gives it
 * @param branch short name of the branch with the preview
 * @param plan digest of the stored plan; empty for a local review
 */
public record Subject(
        String namespace,
        String name,
        int round,
        String title,
        String reasoning,
        String requester,
        String branch,
        Optional<Sha256> plan) {
    /** Before a plan is stored. */
    public Subject(
            String namespace, String name, int round, String title, String reasoning, String requester, String branch) {
        this(namespace, name, round, title, reasoning, requester, branch, Optional.empty());
    }

    /** The same change with its stored plan. */
    public Subject planned(byte[] planFile) {
        return new Subject(
                namespace, name, round, title, reasoning, requester, branch, Optional.of(Sha256.of(planFile)));
    }

    public ChangeId id() {
        return new ChangeId(namespace, name);
    }
}
