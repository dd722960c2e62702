package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the summaries of the orders that other changes had before a plan was made.
 *
 * @param uid of the change that is judged; its own earlier orders were never applied
 * @param planned by the API server's clock, because the controller could name an old head of the ledger
 */
public record OrderHistory(History history, String stack, String uid, Instant planned) {
    /** A lift ends by itself after this time. */
    public static final Duration LONGEST_LIFT = Duration.ofDays(7);

    private Stream<PlanApproved> since(Instant start) {
        return history.proven().stream()
                .filter(it ->
                        !it.entry().time().isBefore(start) && it.entry().time().isBefore(planned))
                .flatMap(it -> it.fact() instanceof PlanApproved approved ? Stream.of(approved) : Stream.empty())
                .filter(it -> it.place().stack().equals(stack) && it.effects().isPresent());
    }

    private boolean isOther(PlanApproved approved) {
        return !approved.template().subject().uid().equals(uid);
    }

    /** Whether an order has used a lift of this address since the ledger recorded it. */
    public boolean hasUsedLift(String address, Instant recorded) {
        String key = OrderEffects.liftKey(address);
        return since(recorded)
                .anyMatch(it -> isOther(it) && it.summed(OrderEffects.Kind.LIFT).contains(key));
    }

    /**
     * @param ledger up to the head at which the plan was made
     * @param serial of the plan's state. An apply that stored no state has left nothing to undo
     * @param continued whether the change that is judged continues this apply
     */
    public EarlierOrders read(List<Proven> ledger, int round, long serial, Predicate<StackApply> continued) {
        // An earlier round of this change may have the stack's first summary, the only one with the types from before.
        // A lost apply may have imported any type, so the summaries start again after it.
        Instant start = ledger.reversed().stream()
                .filter(it -> LedgerGap.lostApplyOf(stack, it))
                .map(it -> it.entry().time())
                .findFirst()
                .orElse(Instant.MIN);
        List<PlanApproved> orders = since(start)
                .filter(it -> isOther(it) || it.template().round() < round)
                .toList();
        return new EarlierOrders(
                orders.isEmpty()
                        ? Optional.empty()
                        : Optional.of(orders.stream()
                                .flatMap(it -> it.summed(OrderEffects.Kind.IMPORT).stream())
                                .collect(Collectors.toSet())),
                StackApply.of(ledger, stack).reversed().stream()
                        .takeWhile(it -> !it.succeeded())
                        .filter(it -> isOther(it.approved())
                                && serial
                                        > (it.approved().template().state() instanceof ApprovalStatement.State.At at
                                                ? at.serial()
                                                : 0))
                        .flatMap(it -> it
                                .approved()
                                .effects()
                                .map(effects -> new EarlierOrders.Unfinished(it.change(), continued.test(it), effects))
                                .stream())
                        .toList(),
                recent(orders));
    }

    /** A checkpoint may drop older orders, and every role must read the same ones. */
    private List<EarlierOrders.Recent> recent(List<PlanApproved> orders) {
        Set<PlanApproved.Place> kept =
                since(planned.minus(LONGEST_LIFT)).map(PlanApproved::place).collect(Collectors.toSet());
        List<EarlierOrders.Recent> recent = new ArrayList<>();
        for (PlanApproved order : orders.reversed()) {
            if (!kept.contains(order.place())
                    || order.place().order() != orders.getLast().place().order() - recent.size()
                    || !(order.template().state() instanceof ApprovalStatement.State.At at)) {
                break;
            }
            recent.add(new EarlierOrders.Recent(at.serial(), order.effects().orElseThrow()));
        }
        return recent;
    }
}
