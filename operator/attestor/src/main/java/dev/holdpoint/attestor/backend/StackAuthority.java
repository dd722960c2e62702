package dev.holdpoint.attestor.backend;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.core.backend.BackendSnapshot;
import dev.holdpoint.core.backend.BackendSnapshot.Order;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one stack's state and ledger for its {@link BackendWriter}. It is not thread-safe. */
final class StackAuthority implements BackendWriter.Authority {
    private static final Logger LOG = LoggerFactory.getLogger(StackAuthority.class);

    /** Longer than the hold reuses an answer, plus the push that names the pod. */
    private static final Duration RELEASE_TAKES = Duration.ofMinutes(10);

    /** @param polled the refs of a repository's last poll */
    record Sources(
            Ports ports,
            Lister lister,
            Function<ChangeRepository, Ledger> ledgers,
            Function<ChangeRepository, Optional<Refs>> polled) {}

    private final String stack;
    private final Sources sources;
    private final Ports ports;

    private ChangeRepository repository;
    private History history;
    private Optional<StateVersion> current = Optional.empty();
    private long releasedOrder;
    private Instant releasedUntil = Instant.MIN;

    StackAuthority(String stack, Sources sources) {
        this.stack = stack;
        this.sources = sources;
        this.ports = sources.ports();
    }

    /**
     * Reads the ledger, from the last poll if that is new enough. While the forge is down, the last history serves: only this
     * process appends, and a state must reach the bucket all the same.
     *
     * @param seen a history that the caller has just read
     */
    History readLedger(ChangeRepository of, Optional<History> seen) {
        if (repository == null
                || !repository.getMetadata().getUid().equals(of.getMetadata().getUid())) {
            history = null;
        }
        repository = of;
        try {
            remember(seen.orElseGet(() -> read(sources.polled().apply(of))));
        } catch (Unavailable e) {
            if (history == null) {
                throw e;
            }
        }
        return history;
    }

    private History read(Optional<Refs> polled) {
        return LedgerHeads.read(
                sources.ledgers().apply(repository),
                LedgerHeads.seenBy(LedgerHeads.states(
                        sources.lister(), repository.getMetadata().getName())),
                polled);
    }

    /** A poll may be older than the last entry of this class, and a mode from before that entry could retake a lost lock. */
    private void remember(History read) {
        if (history == null || read.number() >= history.number()) {
            history = read;
        }
    }

    /** Counts an order as running before the ledger names its pod. */
    void release(long order) {
        releasedOrder = order;
        releasedUntil = ports.steady().instant().plus(RELEASE_TAKES);
    }

    @Override
    public BackendHistory history() {
        return new BackendHistory(history.proven());
    }

    @Override
    public BackendSnapshot.Cluster cluster() {
        StateView state = new StateView(stackState());
        current = state.current();
        return new BackendSnapshot.Cluster(
                current.map(it -> new BackendMark(stack, it.lineage, it.serial, Sha256.parse(it.digest))),
                state.lock().isPresent(),
                unendedOrder(state));
    }

    private Optional<Order> unendedOrder(StateView state) {
        long order = history.lastOrder(stack);
        boolean released = history.intent(stack, order).isPresent()
                || (order == releasedOrder && ports.steady().instant().isBefore(releasedUntil));
        return order == 0 || !released
                ? Optional.empty()
                : history.approval(new PlanApproved.Place(stack, order))
                        .map(approved -> approved.template().subject())
                        .filter(change -> !history.ended(change.uid()))
                        .map(change -> new Order(order, change.changeCommit(), state.lastOrder() >= order));
    }

    private StackState stackState() {
        return ports.stateStore()
                .find(stack)
                .orElseThrow(() -> new Unavailable("the stack " + stack + " has no StackState yet"));
    }

    @Override
    public byte[] state() {
        return ports.stateStore().bytes(current.orElseThrow());
    }

    @Override
    public void record(BackendRecorded entry) {
        if (history.number() == 0) {
            throw new Stalled(
                    "the ledger of ChangeRepository " + repository.getMetadata().getName() + " is not opened yet");
        }
        // The hold's history was compared with the head of this stack only.
        History latest = read(Optional.empty());
        if (latest.number() != history.number()) {
            remember(latest);
            return;
        }
        Instant now = ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        sources.ledgers()
                .apply(repository)
                .append(latest, Ledger.Draft.of(now, entry))
                .ifPresent(longer -> {
                    history = longer;
                    LOG.info("ledger={} {}", repository.getMetadata().getName(), entry.words());
                    ports.stateStore().noteLedger(stackState(), longer.number(), longer.head());
                });
    }
}
