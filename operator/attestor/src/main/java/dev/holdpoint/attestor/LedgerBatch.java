package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The entries of several changes that go into one push. Each change is judged on the ledger as it will be with the earlier ones. */
final class LedgerBatch {
    private final Function<ChangeRepository, Ledger> ledgers;
    private final List<Ledger.Draft> drafts = new ArrayList<>();
    private final Map<String, StackState> states = new HashMap<>();
    private Optional<ChangeContext> first = Optional.empty();
    private History expected = Chain.empty();

    LedgerBatch(Function<ChangeRepository, Ledger> ledgers) {
        this.ledgers = ledgers;
    }

    /** Whether the context was read from the ledger that this batch appends to. */
    boolean fits(ChangeContext context) {
        return first.map(it -> it.history().head().equals(context.history().head()))
                .orElse(true);
    }

    ChangeContext after(ChangeContext context) {
        return first.isEmpty() ? context : context.with(expected);
    }

    /**
     * @param context from {@link #after}
     * @throws IllegalArgumentException if the facts cannot follow; the batch is then as before
     */
    void add(ChangeContext context, Instant time, List<Fact> facts) {
        expected = Chain.expecting(context.history(), time, facts);
        first = first.or(() -> Optional.of(context));
        facts.forEach(fact -> drafts.add(Ledger.Draft.of(time, fact)));
        states.put(context.uid(), context.state());
    }

    /** The stack's state, if the change has added an entry. */
    Optional<StackState> stateOf(String uid) {
        return Optional.ofNullable(states.get(uid));
    }

    /** Empty if there was nothing to push, or if somebody else appended first. */
    Optional<History> push() {
        return first.flatMap(it -> ledgers.apply(it.settings().repository()).append(it.history(), drafts));
    }
}
