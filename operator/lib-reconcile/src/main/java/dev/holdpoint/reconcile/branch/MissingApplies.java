package dev.holdpoint.reconcile.branch;

import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.context.AppliedCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stack's latest full applies whose commits a branch does not contain. Only the branch's own history decides, because a lost commit may be in one role's cache and not in another's.
 *
 * @param missing newest first
 * @param surviving the apply before those
 */
public record MissingApplies(List<Apply> missing, Optional<Apply> surviving) {
    /** A rewrite may give every commit a new id. */
    private static final int MAX_APPLIES = 50;

    /** An order with its commit. */
    public record Apply(PlanApproved approved, AppliedCommit commit) {
        public String uid() {
            return approved.template().subject().uid();
        }
    }

    /** Compares the applies among these entries with the history of {@code head}. */
    public static MissingApplies of(History history, List<Proven> entries, String stack, Repository git, String head) {
        List<Apply> missing = new ArrayList<>();
        List<Apply> latest = entries.reversed().stream()
                .flatMap(entry -> apply(history, entry, stack).stream())
                .limit(MAX_APPLIES)
                .toList();
        for (Apply apply : latest) {
            if (apply.commit().in(git, head).isPresent()) {
                return new MissingApplies(missing, Optional.of(apply));
            }
            missing.add(apply);
        }
        return new MissingApplies(missing, Optional.empty());
    }

    static Optional<Apply> apply(History history, Proven entry, String stack) {
        return entry.fact() instanceof ChangeEnded end
                        && history.isFullApply(end)
                        && end.restoredFrom().isEmpty()
                ? end.order()
                        .filter(order -> order.place().stack().equals(stack))
                        .flatMap(order -> history.approval(order.place()))
                        .map(approved -> new Apply(
                                approved,
                                new AppliedCommit(
                                        approved.template().subject().changeCommit(),
                                        end.mergeCommit(),
                                        Optional.empty())))
                : Optional.empty();
    }

    /** The changes that a checkpoint must carry, so that the review of an open plan stays the same. */
    public Stream<String> uids() {
        return Stream.concat(missing.stream(), surviving.stream()).map(Apply::uid);
    }
}
