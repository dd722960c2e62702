package dev.holdpoint.reconcile.edits;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.CommitDraft;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An empty commit on the base branch. It is the branch of a change whose edits were refused before planning: the refusal needs a
 * pull request to appear on, and the edits must not be pushed, or CI would run them.
 */
public final class PlaceholderCommit {
    private static final String TRAILER = "\nHoldpoint-Placeholder: ";

    private PlaceholderCommit() {}

    /** Writes the commit to the local object database. */
    public static String write(ChangeContext context, SshSigner operator) {
        String base = context.refs()
                .at(context.baseRef())
                .orElseThrow(() -> new Stalled("the repository has no branch " + context.baseRef()
                        + "; create it, or name the right one in the ChangeRepository"));
        return context.repository()
                .write(new CommitDraft(
                        List.of(base),
                        Optional.of(base),
                        new TreeMap<>(),
                        PreviewCommit.OPERATOR,
                        PreviewCommit.OPERATOR,
                        Instant.parse(context.change().getMetadata().getCreationTimestamp()),
                        "Refused before planning; the edits were not pushed\n" + TRAILER + context.uid() + "\n",
                        Optional.of(operator)));
    }

    /** Whether this commit stands for "no branch". The requester's words in our other commits are quoted, so none matches. */
    public static boolean is(ChangeContext context, String commit) {
        return new String(context.repository().commit(commit), StandardCharsets.ISO_8859_1).contains(TRAILER);
    }
}
