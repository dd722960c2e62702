package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.backend.BackendStanding;
import dev.holdpoint.core.backend.LockKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers from a ledger's entries in which mode each stack's backend is. */
public final class BackendHistory {
    /** By stack. */
    private final Map<String, Last> last = new HashMap<>();

    private final Map<String, OutsideState> named = new HashMap<>();

    /**
     * @param restart the import, take-in or resume after which Holdpoint claims the backend again
     * @param kept whether Holdpoint has kept this address, and not released it since; a loss alone does not show that
     */
    private record Last(long entry, BackendRecorded fact, Optional<Long> restart, boolean kept) {
        BackendMode mode() {
            return restart.isPresent() ? BackendMode.CLAIMING : fact.mode();
        }
    }

    public BackendHistory(List<Proven> entries) {
        entries.forEach(this::follow);
    }

    /** A resume of all stacks is about a pause, and its signer may not know of the emergency. */
    private void follow(Proven proven) {
        long number = proven.entry().number();
        if (proven.fact() instanceof BackendRecorded fact) {
            boolean kept = fact.mode() == BackendMode.KEPT
                    || (fact.mode().isLost()
                            && Optional.ofNullable(last.get(fact.stack()))
                                    .filter(it -> it.kept && it.fact.address().equals(fact.address()))
                                    .isPresent());
            last.put(fact.stack(), new Last(number, fact, Optional.empty(), kept));
        } else if (proven.fact() instanceof Intervention it
                && it.action() == InterventionRequest.Action.RESUME
                && isLost(it.stack())) {
            restart(it.stack(), number);
        } else if (proven.fact() instanceof ChangeEnded end
                && end.outside().isPresent()
                && end.order().isPresent()) {
            String stack = end.order().get().place().stack();
            named.put(stack, end.outside().get());
            restart(stack, number);
        } else if (proven.fact() instanceof ChangeEnded end) {
            // A release says nothing about the states that later applies store.
            end.order()
                    .map(order -> order.place().stack())
                    .filter(stack -> last.containsKey(stack)
                            && last.get(stack).mode() == BackendMode.RELEASED
                            && end.state().isPresent())
                    .ifPresent(stack -> restart(stack, number));
        }
    }

    private void restart(String stack, long entry) {
        last.computeIfPresent(stack, (any, it) -> new Last(it.entry, it.fact, Optional.of(entry), it.kept));
    }

    /** Whether the stack is held until a take-in or a resume. */
    public boolean isLost(String stack) {
        return last.containsKey(stack) && last.get(stack).mode().isLost();
    }

    /** A backend that gets other kinds of lock is claimed again. */
    public BackendStanding standing(String stack, String address, List<LockKind> locks) {
        Optional<Last> here = Optional.ofNullable(last.get(stack))
                .filter(it -> it.fact.address().equals(address));
        Optional<OutsideState> outside = Optional.ofNullable(named.get(stack));
        return new BackendStanding(
                here.filter(it ->
                                it.mode() != BackendMode.KEPT || it.fact.locks().equals(locks))
                        .map(Last::mode)
                        .orElse(BackendMode.CLAIMING),
                here.filter(Last::kept).isPresent(),
                outside.flatMap(OutsideState::object),
                here.isEmpty() || outside.filter(it -> it.object().isEmpty()).isPresent());
    }

    /** The numbers of the entries that the modes rest on, which a checkpoint must carry. */
    Set<Long> decisive() {
        return last.values().stream()
                .flatMap(it -> Stream.concat(Stream.of(it.entry), it.restart.stream()))
                .collect(Collectors.toSet());
    }
}
