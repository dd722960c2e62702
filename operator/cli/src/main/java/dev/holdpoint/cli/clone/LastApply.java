package dev.holdpoint.cli.clone;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import java.util.Optional;

/**
 * The code that was last applied to a stack, as its ledger records it.
 *
 * @param commit of the last full apply or import; a restore applies no code
 * @param unfinished a later apply that failed, was partial, or has no recorded end
 */
public record LastApply(Optional<String> commit, Optional<ApprovalStatement.Subject> unfinished) {
    public static LastApply of(History ledger, String stack) {
        Optional<String> commit = Optional.empty();
        Optional<ApprovalStatement.Subject> unfinished = Optional.empty();
        for (Proven entry : ledger.proven()) {
            if (entry.fact() instanceof PodIntended pod && pod.place().stack().equals(stack)) {
                unfinished =
                        ledger.approval(pod.place()).map(it -> it.template().subject());
            } else if (entry.fact() instanceof ChangeEnded end
                    && ledger.isFullApply(end)
                    && end.order()
                            .filter(it -> it.place().stack().equals(stack))
                            .isPresent()) {
                if (end.restoredFrom().isEmpty()) {
                    commit = ledger.approval(end.order().orElseThrow().place())
                            .map(it -> it.template().subject().changeCommit());
                }
                unfinished = Optional.empty();
            } else if (entry.fact() instanceof LedgerGap gap) {
                for (LedgerGap.Stack lost : gap.stacks()) {
                    if (lost.unrecorded() && lost.name().equals(stack)) {
                        commit = lost.appliedCommit();
                        unfinished = Optional.empty();
                    }
                }
            }
        }
        return new LastApply(commit, unfinished);
    }
}
