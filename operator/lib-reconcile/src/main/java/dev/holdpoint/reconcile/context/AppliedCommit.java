package dev.holdpoint.reconcile.context;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.settings.HandBacks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commit last applied to a stack, as the ledger records it. A state import counts as an apply, and so does the first take-in after a hand-back; another restore and a failed or partial apply do not.
 *
 * @param archive the head of {@link RefNames#APPLIED}, which keeps the change commit after a squash or a rebase
 */
public record AppliedCommit(String changeCommit, Optional<String> mergeCommit, Optional<String> archive) {

    /** Empty if the stack was never applied. */
    public static Optional<AppliedCommit> of(ChangeContext context, String stack) {
        return of(context, stack, context.history().proven());
    }

    /**
     * The same as of a part of the ledger. While the context's stack observes, its {@link AllowedCommit} takes the place of an apply.
     */
    public static Optional<AppliedCommit> of(ChangeContext context, String stack, List<Proven> entries) {
        return AllowedCommit.of(context, stack)
                .or(() -> Optional.ofNullable(
                        byStack(context.history(), entries, context.refs()).get(stack)));
    }

    /**
     * By stack name. A stack that was never applied is absent.
     *
     * @param entries the part of the ledger that counts
     */
    public static Map<String, AppliedCommit> byStack(History history, List<Proven> entries, Refs refs) {
        Map<String, AppliedCommit> last = new HashMap<>();
        for (Proven entry : entries) {
            if (entry.fact() instanceof LedgerGap gap) {
                gap.stacks().stream()
                        .filter(LedgerGap.Stack::unrecorded)
                        .forEach(it -> last.put(
                                it.name(),
                                new AppliedCommit(
                                        it.appliedCommit().orElse("0".repeat(40)),
                                        it.mergeCommit(),
                                        refs.at(RefNames.APPLIED))));
            } else if (entry.fact() instanceof ChangeEnded ended
                    && history.isFullApply(ended)
                    && HandBacks.appliesCommit(ended, entry, entries)) {
                ended.order()
                        .flatMap(order -> history.approval(order.place()))
                        .ifPresent(approved -> last.put(
                                approved.place().stack(),
                                new AppliedCommit(
                                        approved.template().subject().changeCommit(),
                                        ended.mergeCommit(),
                                        refs.at(RefNames.APPLIED))));
            }
        }
        return last;
    }

    /** Whether every role can read an applied commit. Any other commit may be in one role's cache only. */
    public static boolean isKept(ChangeContext context, String changeCommit) {
        return Stream.of(context.baseRef(), RefNames.APPLIED)
                .flatMap(ref -> context.refs().at(ref).stream())
                .anyMatch(head -> context.repository().contains(head, changeCommit));
    }

    /** The change commit, if its edits were merged into {@code commit} and it is kept. Only that commit was reviewed. */
    public Optional<String> reviewedIn(Repository repository, String commit) {
        return Optional.of(changeCommit)
                .filter(any -> repository.contains(commit, changeCommit)
                        || (mergeIn(repository, commit).isPresent()
                                && archive.filter(head -> repository.contains(head, changeCommit))
                                        .isPresent()));
    }

    /** The same, or else the merge commit, as after a squash by hand. That may contain more than was reviewed. */
    public Optional<String> in(Repository repository, String commit) {
        return reviewedIn(repository, commit).or(() -> mergeIn(repository, commit));
    }

    private Optional<String> mergeIn(Repository repository, String commit) {
        return mergeCommit.filter(merge -> repository.contains(commit, merge));
    }
}
