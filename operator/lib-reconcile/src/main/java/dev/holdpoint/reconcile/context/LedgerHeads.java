package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks a ledger against the heads that the cluster's stacks have seen: a ledger that lacks one was truncated or
 * rolled back. Checking only the newest is not enough, because a ledger that was rolled back and appended to soon has
 * higher numbers.
 */
public final class LedgerHeads {
    private LedgerHeads() {}

    /** What a stack has seen last; empty before its first change. */
    public static Optional<Sha256> of(StackState state) {
        return Optional.ofNullable(state.getStatus())
                .map(status -> status.ledger)
                .map(head -> Sha256.parse(head.head));
    }

    /** What each of some stacks, all of one repository, has seen last, by stack; without those that have seen nothing. */
    public static SortedMap<String, Sha256> of(StateStore stateStore, List<InfrastructureStack> stacks) {
        SortedMap<String, Sha256> seen = new TreeMap<>();
        for (InfrastructureStack stack : stacks) {
            String name = stack.getMetadata().getName();
            stateStore.find(name).flatMap(LedgerHeads::of).ifPresent(head -> seen.put(name, head));
        }
        return seen;
    }

    /** The StackStates of a repository's stacks, by stack. */
    public static SortedMap<String, StackState> states(Lister lister, String repository) {
        SortedMap<String, StackState> states = new TreeMap<>();
        for (InfrastructureStack stack : lister.list(InfrastructureStack.class)) {
            if (stack.getSpec().repository.equals(repository)) {
                String name = stack.getMetadata().getName();
                lister.find(StackState.class, name).ifPresent(state -> states.put(name, state));
            }
        }
        return states;
    }

    /** The heads that these stacks have seen, by stack. */
    public static SortedMap<String, Sha256> seenBy(Map<String, StackState> states) {
        SortedMap<String, Sha256> seen = new TreeMap<>();
        states.forEach((name, state) -> of(state).ifPresent(head -> seen.put(name, head)));
        return seen;
    }

    /** The newest entry that any stack of a repository has seen. */
    public static Optional<Sha256> newest(Lister lister, String repository) {
        return furthest(states(lister, repository).values()).flatMap(LedgerHeads::of);
    }

    /** The stack that has seen the newest entry. */
    public static Optional<StackState> furthest(Collection<StackState> states) {
        return states.stream()
                .filter(it -> of(it).isPresent())
                .max(Comparator.comparing(it -> it.getStatus().ledger.number));
    }

    /**
     * Reads a ledger in which all of these are.
     *
     * @param seen by stack, as it was before this call
     * @throws Stalled if one is missing, or as {@link LedgerReader#read} does
     */
    public static History read(LedgerReader ledger, Map<String, Sha256> seen) {
        return read(ledger, seen, Optional.empty());
    }

    /** The same, starting from the refs of a poll if there are any. */
    public static History read(LedgerReader ledger, Map<String, Sha256> seen, Optional<Refs> polled) {
        History history =
                polled.map(refs -> ledger.read(refs, Optional.empty())).orElseGet(() -> ledger.read(Optional.empty()));
        for (Map.Entry<String, Sha256> one : seen.entrySet()) {
            if (!history.contains(one.getValue())) {
                history = read(ledger, one.getKey(), one.getValue());
            }
        }
        return history;
    }

    /**
     * Reads a ledger again, because what was read of it lacks what this stack has seen: that may have come since.
     *
     * @throws Stalled if it is still missing; says for which stack
     */
    public static History read(LedgerReader ledger, String stack, Sha256 head) {
        try {
            return ledger.read(Optional.of(head));
        } catch (LedgerStopped e) {
            throw new LedgerStopped(
                    e.fault() + " (the stack " + stack + " has seen it, here or in its former repository)");
        }
    }
}
