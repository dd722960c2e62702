package dev.holdpoint.cli.clone;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.settings.HandBacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The code that was last applied to a stack, as its ledger records it.
 *
 * @param commit of the last full apply or import; a restore applies no code
 * @param unfinished a later apply that failed, was partial, or has no recorded end
 * @param handedBack whether the team's pipeline may have applied other code since
 * @param since the entries whose outside writes that commit lacks: those after that apply or hand-back
 */
public record LastApply(
        Optional<String> commit,
        Optional<ApprovalStatement.Subject> unfinished,
        boolean handedBack,
        List<Proven> since) {
    public static LastApply of(History ledger, String stack) {
        Optional<String> commit = Optional.empty();
        boolean handedBack = false;
        List<Proven> since = new ArrayList<>();
        for (Proven entry : ledger.proven()) {
            since.add(entry);
            if (HandBacks.observes(stack, entry)) {
                handedBack = true;
                since.clear();
            } else if (entry.fact() instanceof ChangeEnded end
                    && ledger.isFullApply(end)
                    && end.order()
                            .filter(it -> it.place().stack().equals(stack))
                            .isPresent()
                    && HandBacks.appliesCommit(end, entry, ledger.proven())) {
                commit = ledger.approval(end.order().orElseThrow().place())
                        .map(it -> it.template().subject().changeCommit());
                handedBack = false;
                since.clear();
                // That commit lacks the edits of a pull request that the take-in names.
                end.outside().flatMap(OutsideState::pullRequest).ifPresent(any -> since.add(entry));
            } else if (entry.fact() instanceof LedgerGap gap) {
                for (LedgerGap.Stack lost : gap.stacks()) {
                    if (lost.unrecorded() && lost.name().equals(stack)) {
                        commit = lost.appliedCommit();
                        handedBack = false;
                        since.clear();
                    }
                }
            }
        }
        return new LastApply(commit, unfinished(ledger, stack, since), handedBack, List.copyOf(since));
    }

    /** A restore that succeeded has changed no infrastructure, and has not repaired what an earlier apply left either. */
    private static Optional<ApprovalStatement.Subject> unfinished(History ledger, String stack, List<Proven> since) {
        List<PlanApproved.Place> started = new ArrayList<>();
        for (Proven entry : since) {
            if (entry.fact() instanceof PodIntended pod && pod.place().stack().equals(stack)) {
                started.add(pod.place());
            } else if (entry.fact() instanceof ChangeEnded end && ledger.isFullApply(end)) {
                end.order().ifPresent(order -> started.removeIf(order.place()::equals));
            }
        }
        return started.reversed().stream()
                .findFirst()
                .flatMap(ledger::approval)
                .map(it -> it.template().subject());
    }
}
