package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.PreviewOrigin;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the signed commit that publishes one round for review. The same round gives the same commit. */
public final class PreviewCommit {
    private static final int REGULAR = 0100644;
    /** Nobody's address: the operator is no person. */
    public static final CommitDraft.Ident OPERATOR = new CommitDraft.Ident("holdpoint", CommitStyle.OPERATOR);

    private PreviewCommit() {}

    /**
     * The draft.
     *
     * @param changeCommit the commit with the edits, its only parent
     * @param when the plan was made
     */
    public static CommitDraft draft(
            ChangeSpec change, String changeCommit, Preview preview, Instant when, SshSigner operator) {
        SortedMap<String, CommitDraft.FileWrite> writes = new TreeMap<>();
        preview.files().forEach((path, bytes) -> writes.put(path, new CommitDraft.FileWrite.Put(bytes, REGULAR)));
        var subject = preview.template().subject();
        String source = ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull ? pull.commit() : changeCommit;
        PreviewOrigin origin = new PreviewOrigin(change.stacks.getFirst(), source, subject.target());
        String message = "Review of " + subject.id() + ", round "
                + preview.template().round() + "\n\nHoldpoint-Change-UID: " + subject.uid()
                + "\nHoldpoint-Plan-SHA256: "
                + preview.template().pins().plan().hex() + "\n" + origin.trailers();
        return new CommitDraft(
                List.of(changeCommit),
                Optional.of(changeCommit),
                writes,
                OPERATOR,
                OPERATOR,
                when,
                message,
                Optional.of(operator));
    }
}
