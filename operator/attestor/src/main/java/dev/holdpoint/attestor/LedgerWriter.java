package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.attestor.AttestorObservation.InContext;
import dev.holdpoint.core.flow.AttestFlow;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.AttestStep;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.ChangeBatches;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.StepFailures;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Appends the entries of all changes that are ready in one push. A reconcile finds its step due on the role's caches. The writer then
 * reads the cluster, Git and the forge anew, once for the batch, and takes a step only if it is still the same. So every order and every release rests
 * on a read that began after it became due.
 */
final class LedgerWriter {
    /** After this time a batch's read is too old for further changes, and its first ones have waited long enough. */
    private static final Duration LONGEST_BATCH = Duration.ofSeconds(10);

    private final Parts parts;
    private final Ports ports;
    private final Reporter reporter;
    private final StepFailures failures;
    private final StepFailures pushFailures;
    private final ChangeBatches batches;
    private final Map<String, Due> due = new ConcurrentHashMap<>();

    private final BoundedCache<Boolean> inVain = new BoundedCache<>();

    /** @param readAnew see {@link NewRead} */
    record Parts(
            RoleDependencies role,
            Changes changes,
            AttestObserver observer,
            LedgerSteps steps,
            Function<ChangeRepository, Ledger> ledgers,
            BiFunction<ChangeRepository, List<ForgeFacts>, Repository> readAnew,
            MemoryBudget memory,
            Consumer<InfrastructureChange> wake) {}

    /** Reports a step that is held, and returns the delay until its next attempt. */
    @FunctionalInterface
    interface Reporter {
        Duration held(AttestorObservation seen, FlowDecision<AttestStep> decision, Outcome outcome);
    }

    /** @param alone whether its last batch was refused as invalid, which any of the changes may have caused */
    private record Due(
            AttestStep.Append step,
            int votes,
            FlowPhase phase,
            int round,
            ChangeRepository repository,
            Optional<ForgeFacts> facts,
            boolean alone) {
        boolean isStill(InfrastructureChange change) {
            return Phases.stage(change.getStatus().phase) == phase
                    && Objects.requireNonNullElse(change.getStatus().round, 1) == round;
        }
    }

    LedgerWriter(Parts parts, Role role, Reporter reporter) {
        this.parts = parts;
        this.ports = parts.role().ports();
        this.reporter = reporter;
        this.failures = new StepFailures(role);
        this.pushFailures = new StepFailures(role);
        this.batches = new ChangeBatches(
                parts.role().batches(), parts.wake(), (ledger, outlines) -> Changes.listingOnce(() -> write(outlines)));
    }

    boolean defers(InfrastructureChange change) {
        return batches.defers(change);
    }

    /** Whether the change's last batch had nothing to do for it. A stale cache must not start one batch after another. */
    boolean foundNothingDue(InfrastructureChange change) {
        return inVain.get(uid(change)).orElse(false);
    }

    Duration submit(InContext seen, AttestStep.Append step) {
        ChangeContext context = seen.context();
        AttestSnapshot snapshot = seen.snapshot();
        ChangeRepository repository = context.settings().repository();
        due.put(
                context.uid(),
                new Due(
                        step,
                        unrecorded(snapshot),
                        snapshot.phase(),
                        seen.round(),
                        repository,
                        ForgeFacts.of(seen, step),
                        false));
        // Nobody waits for the record of a refusal, nor of an end that had no order.
        boolean unhurried = step instanceof AttestStep.RecordRefusal
                || (snapshot instanceof AttestSnapshot.Ended ended
                        && ended.order().isEmpty());
        return batches.submit(repository.getMetadata().getName(), seen.change(), !unhurried);
    }

    private Map<String, Duration> write(List<InfrastructureChange> outlines) {
        Due first = due.get(uid(outlines.getFirst()));
        List<ForgeFacts> expected = outlines.stream()
                .flatMap(it -> due.get(uid(it)).facts().stream())
                .toList();
        Supplier<Repository> refreshed = attempt(() -> parts.readAnew().apply(first.repository(), expected));
        Instant end = ports.steady().instant().plus(LONGEST_BATCH);
        ChangeContextLoader contexts =
                new ChangeContextLoader(parts.role().lookups().fresh());
        LedgerBatch batch = new LedgerBatch(parts.ledgers());
        Map<String, Duration> delays = new HashMap<>();
        List<InfrastructureChange> added = new ArrayList<>();
        Set<String> ordering = new HashSet<>();
        for (InfrastructureChange outline : outlines) {
            if (!delays.isEmpty() && (first.alone() || ports.steady().instant().isAfter(end))) {
                break;
            }
            Due own = due.get(uid(outline));
            // The second change of a stack must see the first one's place in the line.
            if (own.phase() != FlowPhase.AWAITING_APPROVAL || ordering.add(ChangeGroup.stack(outline))) {
                Optional<InfrastructureChange> change = current(outline).filter(own::isStill);
                delays.put(
                        uid(outline),
                        change.map(it -> failures.isolate(it, () -> step(contexts, it, own, refreshed.get(), batch)))
                                .orElse(RequeueIntervals.AT_ONCE));
                change.filter(it -> batch.stateOf(uid(it)).isPresent()).ifPresent(added::add);
            }
        }
        delays.forEach((uid, delay) -> inVain.put(
                uid,
                delay.equals(RequeueIntervals.AT_ONCE) && batch.stateOf(uid).isEmpty()));
        push(batch, added, delays);
        due.keySet().removeAll(delays.keySet());
        return delays;
    }

    private Optional<InfrastructureChange> current(InfrastructureChange outline) {
        return parts.changes()
                .find(
                        outline.getMetadata().getNamespace(),
                        outline.getMetadata().getName())
                .filter(it -> uid(it).equals(uid(outline)));
    }

    private Duration step(
            ChangeContextLoader contexts,
            InfrastructureChange change,
            Due own,
            Repository refreshed,
            LedgerBatch batch) {
        if (!(contexts.of(change) instanceof ChangeContextLoader.Found.Set(var context))) {
            return own.step() instanceof AttestStep.RecordStop
                    ? stop(contexts, change, batch)
                    : RequeueIntervals.AT_ONCE;
        }
        if ((refreshed.isPolled() && !context.repository().equals(refreshed)) || !batch.fits(context)) {
            return RequeueIntervals.AT_ONCE;
        }
        try {
            return take(parts.observer().observe(batch.after(context)), own, batch);
        } finally {
            parts.memory().leave();
        }
    }

    /** An apply can be stopped while its settings are not in force. */
    private Duration stop(ChangeContextLoader contexts, InfrastructureChange change, LedgerBatch batch) {
        return contexts.forStop(change)
                .filter(batch::fits)
                .map(context -> {
                    parts.steps().recordStop(batch.after(context), batch);
                    return RequeueIntervals.AT_ONCE;
                })
                .orElse(RequeueIntervals.AGAIN);
    }

    private Duration take(AttestorObservation seen, Due own, LedgerBatch batch) {
        FlowDecision<AttestStep> decision = AttestFlow.decide(seen.snapshot());
        // A further approval may be newer than the read of Git, and would bring the order with it.
        boolean same = decision.step().equals(own.step()) && unrecorded(seen.snapshot()) == own.votes();
        Outcome outcome = same ? parts.steps().perform(own.step(), seen.as(InContext.class), batch) : Outcome.DONE;
        return outcome.equals(Outcome.DONE) ? RequeueIntervals.AT_ONCE : reporter.held(seen, decision, outcome);
    }

    private static int unrecorded(AttestSnapshot snapshot) {
        if (snapshot instanceof AttestSnapshot.Counted counted) {
            return counted.count().unrecorded();
        }
        return snapshot instanceof AttestSnapshot.Ordered ordered ? ordered.unrecorded() : 0;
    }

    /** Each stack remembers the new head, so that a ledger that was rolled back is noticed. */
    private void push(LedgerBatch batch, List<InfrastructureChange> added, Map<String, Duration> delays) {
        CompletableFuture<Optional<History>> pushed = CompletableFuture.supplyAsync(batch::push, Runnable::run);
        boolean invalid = added.size() > 1
                && pushed.isCompletedExceptionally()
                && pushed.exceptionNow() instanceof IllegalArgumentException;
        for (InfrastructureChange change : added) {
            if (invalid) {
                delays.remove(uid(change));
                due.computeIfPresent(
                        uid(change),
                        (uid, it) -> new Due(
                                it.step(), it.votes(), it.phase(), it.round(), it.repository(), it.facts(), true));
            } else {
                delays.put(uid(change), pushFailures.isolate(change, () -> {
                    Concurrently.result(pushed)
                            .ifPresent(history -> ports.stateStore()
                                    .noteLedger(
                                            batch.stateOf(uid(change)).orElseThrow(),
                                            history.number(),
                                            history.head()));
                    return delays.get(uid(change));
                }));
            }
        }
    }

    /** Runs it now. Its failure is thrown to each change that asks for the result. */
    private static <T> Supplier<T> attempt(Supplier<T> shared) {
        try {
            T result = shared.get();
            return () -> result;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    private static String uid(InfrastructureChange change) {
        return change.getMetadata().getUid();
    }
}
