package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The baseline of an observing stack: the last commit that a person allowed to be planned, and that the team then merged. Its
 * record is a commit with the operator's signature, because the operator enforces permissions. The first parent is the allowed
 * commit, and the second is the base branch with its edits.
 */
public final class AllowedCommit {
    private AllowedCommit() {}

    /** Empty for any stack but the context's, and unless that observes. */
    public static Optional<AppliedCommit> of(ChangeContext context, String stack) {
        if (!context.settings().observes() || !stack.equals(context.stack())) {
            return Optional.empty();
        }
        return context.refs()
                .at(ref(context))
                .filter(record -> !context.refs().unread().containsKey(ref(context)))
                .flatMap(record -> {
                    byte[] raw = context.repository().commit(record);
                    List<String> parents = CommitText.parents(raw);
                    return parents.size() == 2
                                    && CommitText.message(raw).matches(Pattern.quote(message(context)) + ".+\n")
                                    && context.isSignedByOperator(record)
                            ? Optional.of(new AppliedCommit(
                                    parents.getFirst(), Optional.of(parents.getLast()), Optional.of(record)))
                            : Optional.empty();
                });
    }

    /** Whether the change was merged with the commit that a person allowed, and still has that commit's ref. */
    public static boolean isDue(ChangeContext context) {
        ChangeStatus status = context.change().getStatus();
        return context.settings().observes()
                && status.phase == Phase.Merged
                && status.permission != null
                && status.permission.allowedBy != null
                && status.branch != null
                && status.permission.commit.equals(status.branch.changeCommit)
                && context.refs()
                        .at(context.changeRefName())
                        .filter(head -> context.repository().contains(head, status.permission.commit))
                        .isPresent();
    }

    /** @param merge the commit of the base branch that has the change's edits */
    public static RefMove advance(ChangeContext context, String merge, SshSigner operator, Instant now) {
        String allowed = context.change().getStatus().permission.commit;
        String record = context.repository()
                .write(new CommitDraft(
                        List.of(allowed, merge),
                        Optional.of(allowed),
                        new TreeMap<>(),
                        PreviewCommit.OPERATOR,
                        PreviewCommit.OPERATOR,
                        now.truncatedTo(ChronoUnit.SECONDS),
                        message(context) + context.change().getStatus().permission.allowedBy + "\n",
                        Optional.of(operator)));
        return new RefMove(ref(context), context.refs().at(ref(context)), Optional.of(record));
    }

    private static String ref(ChangeContext context) {
        return RefNames.baseline(context.stack());
    }

    /** The message up to the person's name. It names the stack and its last order, so that a record counts neither for another stack nor after a time of enforcing or a restore of the forge. */
    private static String message(ChangeContext context) {
        return "Baseline of " + context.stack() + "\n\nHoldpoint-Last-Order: "
                + context.history().lastOrder(context.stack())
                + context.history().gaps().stream()
                        .findFirst()
                        .map(gap -> "\nHoldpoint-Takeover: " + gap.number())
                        .orElse("")
                + "\nHoldpoint-Allowed-By: ";
    }
}
