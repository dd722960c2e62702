package dev.holdpoint.controller;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.review.redaction.CredentialFormats;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses a change whose content the forge rejected. Rejections are kept in memory: after a restart, the push is tried once more. */
final class RejectedPushes {
    private static final int MAX_CACHED = 1000;

    /**
     * Secret scanners, and the forges' rules on files. A forge reports a missing right with the same status, and on GitHub with
     * the same code, so only the words tell them apart.
     */
    private static final Pattern CONTENT = Pattern.compile(
            "(?i)\\b(?:contain(?:s|ing)?|found|detected)\\b[\\w :]{0,30}\\b(?:secret|credential|private key)"
                    + "|(?:secret|credential|leak|private key|token|password)s? (?:was |were )?(?:found|detected)|secret scan|push protection"
                    + "|prohibited (?:by the )?pattern|protected from changing file|larger than the allowed size|file size limit");

    /** Links would push the file's name out of the finding. The requester chooses part of a ref's name. */
    private static final Pattern LINKS_AND_REFS =
            Pattern.compile("\\(\\?\\)[^:]*+://\\S++|\\S*" + RefNames.OWN + "\\S++");

    private final Cache<String, Rejection> byUid = Caches.ofSize(MAX_CACHED).build();
    private final ChangeBranch branches;

    private record Rejection(Optional<String> sourceCommit, Objection objection) {}

    RejectedPushes(ChangeBranch branches) {
        this.branches = branches;
    }

    /** The server's words without secrets, if they are about the pushed content. */
    static Optional<String> aboutContent(String words) {
        return Optional.of(LINKS_AND_REFS
                        .matcher(words)
                        .replaceAll("")
                        .replaceAll(" +", " ")
                        .strip())
                .filter(CONTENT.asPredicate())
                .map(CredentialFormats::scrubbed);
    }

    /** Pushes a change's commits. If their content is rejected, the next reconcile observes the refusal. */
    Outcome push(ChangeContext context, List<RefMove> moves) {
        return ChangeRefs.push(
                context,
                moves,
                denied -> aboutContent(denied.why())
                        .map(words -> note(context, words))
                        .orElseGet(() -> ChangeRefs.lacksRight(denied)));
    }

    private Outcome note(ChangeContext context, String words) {
        byUid.put(
                context.uid(),
                new Rejection(
                        sourceCommit(context),
                        new Objection(
                                "edit-rejected",
                                "",
                                "the Git server rejects this change's content: " + words,
                                "Remove that content from the edits, the title or the reason, and "
                                        + ChangeOrigin.of(context.change())
                                                .requested()
                                                .revise() + ".")));
        return Outcome.DONE;
    }

    /** The refusal, until the requester's branch has other edits. */
    Optional<Objection> objection(ChangeContext context) {
        return Optional.ofNullable(byUid.getIfPresent(context.uid()))
                .filter(it -> it.sourceCommit().equals(sourceCommit(context)))
                .map(Rejection::objection);
    }

    private Optional<String> sourceCommit(ChangeContext context) {
        return branches.fresh(context) instanceof EditsOfChange.Building.Ready ready
                ? ready.sourceCommit()
                : Optional.empty();
    }
}
