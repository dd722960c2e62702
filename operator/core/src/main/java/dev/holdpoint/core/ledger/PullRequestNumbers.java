package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the pull request of a decision or an order, also in the entries of earlier releases, which do not all name it. */
final class PullRequestNumbers {
    private static final Pattern NAMED_AFTER_PULL_REQUEST = Pattern.compile("pr-([0-9]{1,18})-");

    private final List<Proven> entries;

    /** Read on first use, because most ledgers have no entry that needs it. */
    private Map<String, Long> byUid;

    PullRequestNumbers(List<Proven> entries) {
        this.entries = entries;
    }

    static Optional<Long> of(PlanApproved order) {
        return order.summed(OrderEffects.Kind.PULL_REQUEST).stream()
                .filter(it -> it.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .findFirst();
    }

    Optional<Long> of(VoteContext round) {
        return round.scope()
                .map(RoundScope::pullRequest)
                .orElseGet(() -> of(round.template().subject()));
    }

    Optional<Long> of(ApprovalStatement.Subject change) {
        return Optional.of(NAMED_AFTER_PULL_REQUEST.matcher(change.name()))
                .filter(Matcher::lookingAt)
                .map(name -> Long.valueOf(name.group(1)))
                .or(() -> Optional.ofNullable(byUid().get(change.uid())));
    }

    private Map<String, Long> byUid() {
        if (byUid == null) {
            byUid = new HashMap<>();
            for (Proven entry : entries) {
                if (entry.fact() instanceof ReviewWitnessed seen
                        && seen.poll().scope().isEmpty()) {
                    byUid.put(
                            seen.poll().template().subject().uid(),
                            seen.review().pullRequest());
                } else if (entry.fact() instanceof PlanApproved order) {
                    of(order)
                            .ifPresent(number ->
                                    byUid.put(order.template().subject().uid(), number));
                }
            }
        }
        return byUid;
    }
}
