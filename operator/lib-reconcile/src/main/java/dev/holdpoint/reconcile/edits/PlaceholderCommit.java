package dev.holdpoint.reconcile.edits;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An empty commit that stands for edits which may be on no branch, because CI would run them: they were refused before planning, or
 * nobody has allowed their capabilities. The change still needs a pull request to appear on.
 */
public final class PlaceholderCommit {
    /** Its value is the change's UID. */
    public static final String TRAILER = "Holdpoint-Placeholder";

    private PlaceholderCommit() {}

    /** Writes the commit to the local object database. */
    public static String write(ChangeContext context, String parent, String branch, SshSigner operator) {
        return context.repository()
                .write(new CommitDraft(
                        List.of(parent),
                        Optional.of(parent),
                        new TreeMap<>(),
                        PreviewCommit.OPERATOR,
                        PreviewCommit.OPERATOR,
                        Instant.parse(context.change().getMetadata().getCreationTimestamp()),
                        "Wait for edits that may be planned\n\nSee Holdpoint's comment. [skip ci]\n\n"
                                + ChangeMessage.CHANGE + ": " + context.id() + "\n"
                                + TRAILER + ": " + context.uid() + "\n"
                                + ChangeMessage.BRANCH + ": " + branch + "\n",
                        Optional.of(operator)));
    }

    /** The requester's words in our other commits are quoted, so none matches. */
    public static boolean is(ChangeContext context, String commit) {
        return !CommitText.trailers(context.repository().commit(commit), TRAILER)
                .isEmpty();
    }
}
