package dev.holdpoint.runner.gate;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OrderStatus;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.api.StopStatus;
import dev.holdpoint.core.apply.ApplyOrder;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.Scrubbed;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.review.derive.KnownSecrets;
import dev.holdpoint.runner.ApplyGate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The gate of one apply pod. It repeats the attestor's checks on data that the pod read itself and on its own rendering
 * of the plan, and claims the order. It then reads votes and settings again, so the engine's start depends on nothing
 * that was read before the lock was held.
 */
final class OrderGate implements ApplyGate {
    private static final String WITHHELD =
            "the engine's messages are withheld: the sidecar restarted during the apply and no longer knows what is"
                    + " secret in them";

    /** An order approved inside an apply window may start this long after the window closes. */
    private static final Duration TO_START = Duration.ofMinutes(10);

    private final Ports ports;
    private final GateDependencies parts;
    private final GateSubject subject;
    private final RunApi.Assignment assignment;
    private final OrderObservation observation;
    private final GateWaits waits;
    private final ProgressSummary progress = new ProgressSummary(this::reviewRedactor);
    private boolean resumed;
    // Written by the request that opens the gate, which may take minutes and so holds no lock; read by the engine's
    // requests.
    private volatile StackState held;
    private volatile boolean applying;
    private volatile long serialBefore;
    private volatile Optional<byte[]> rendered = Optional.empty();
    private Optional<byte[]> posted = Optional.empty();

    OrderGate(Ports ports, GateDependencies parts, GateSubject subject, RunApi.Assignment assignment) {
        this.ports = ports;
        this.parts = parts;
        this.subject = subject;
        this.assignment = assignment;
        this.observation = new OrderObservation(ports, parts, subject, assignment);
        this.waits =
                new GateWaits(ports.steady(), ports.admissionHealth(), ports.stateStore(), parts, subject, observation);
    }

    @Override
    public void lookAhead() {
        observation.fetch();
    }

    @Override
    public Opening open(byte[] planJson) {
        rendered = Optional.of(planJson);
        try {
            return judge(planJson).<Opening>map(Opening.Stop::new).orElseGet(this::proceed);
        } catch (Unavailable | Stalled e) {
            return stop(e.getMessage());
        }
    }

    /** The plan of an import or a restore is never applied: its order consists of storing the approved state. */
    private Opening proceed() {
        if (!observation.isImport()) {
            return new Opening.Go(held.getStatus().lock.order, held.getStatus().lock.fence);
        }
        byte[] state = assignment.state().orElseThrow();
        if (!waits.retry(() -> store(state))) {
            return stop("the approved state was not stored: this pod lost the state lock");
        }
        waits.retry(() -> finish(new ApplyOutcome.Applied(
                serialBefore, StateHead.read(state).orElseThrow().serial())));
        return new Opening.Stop("the state is stored; an import or a restore runs no apply");
    }

    /** Why the engine may not start; empty when the order is claimed and everything held twice. */
    private Optional<String> judge(byte[] planJson) {
        OrderObservation.Look before = waits.retry(() -> observation.look(planJson, Phase.Approved));
        if (before.problem().isPresent()) {
            return before.problem();
        }
        ApplyOrder order = waits.awaitIntent(before.context(), before.approval());
        if (order == null) {
            return Optional.of("the ledger does not authorize this pod to apply the plan");
        }
        Optional<String> closed = closed(before.context());
        if (closed.isPresent()) {
            return closed;
        }
        Optional<String> unguarded =
                waits.awaitPreconditions(before.context().settings().policies());
        if (unguarded.isPresent()) {
            return unguarded;
        }
        Optional<StackState> claimed = ports.stateStore()
                .claim(
                        before.context().state(),
                        new StateStore.Claim(
                                subject.podUid(), order.number(), subject.id().toString()));
        if (claimed.isEmpty()) {
            return Optional.of(
                    "order " + order.number() + " cannot be claimed: the lock is held, an earlier order is not"
                            + " merged, or it was claimed before");
        }
        held = claimed.get();
        serialBefore = new StateView(held).current().map(v -> v.serial).orElse(0L);
        // So it counts until the write is answered: whoever gives back then says so in the status, if it was written.
        applying = true;
        applying = markApplying(order);
        if (!applying) {
            return Optional.of(stop("the change could not be set to Applying").why());
        }
        OrderObservation.Look after = waits.retry(() -> observation.look(planJson, Phase.Applying));
        return after.problem()
                // The second look may have waited for Git for a while.
                .or(() -> waits.awaitPreconditions(after.context().settings().policies()))
                .map(why -> stop("under the lock: " + why).why());
    }

    /** The attestor looked at the calendar before it numbered the order; this is for a pod that came much later. */
    private Optional<String> closed(ChangeContext context) {
        List<PolicySpec> policies = context.settings().policySpecs();
        Instant now = ports.clock().instant();
        return Calendars.closed(policies, ChangeOperation.of(context.change()), now)
                .filter(still -> Calendars.closed(policies, now.minus(TO_START)).isPresent())
                .map(still -> "it was approved and started too late: " + Calendars.words(still));
    }

    private boolean markApplying(ApplyOrder order) {
        OrderStatus status = new OrderStatus();
        status.number = order.number();
        status.podUid = order.podUid();
        status.fence = held.getStatus().lock.fence;
        status.claimedAt =
                ports.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
        return parts.outcomes().applying(subject, status);
    }

    /** Gives back what was taken and says so where it is awaited. */
    private Opening.Stop stop(String why) {
        if (applying) {
            finish(new ApplyOutcome.NothingDone(why));
        } else if (held != null) {
            ports.stateStore().release(held, subject.podUid(), false);
            held = null;
        }
        return new Opening.Stop(why);
    }

    @Override
    public Optional<byte[]> state() {
        return assignment.state();
    }

    @Override
    public synchronized boolean store(byte[] state) {
        Optional<StateHead> head = StateHead.read(state);
        if (held == null || head.isEmpty()) {
            return false;
        }
        posted = Optional.of(state);
        Optional<StackState> written = ports.stateStore()
                .write(
                        held,
                        subject.podUid(),
                        new StateStore.NewState(
                                state,
                                head.get().lineage(),
                                head.get().serial(),
                                head.get().holdsManaged()));
        written.ifPresent(next -> held = next);
        return written.isPresent();
    }

    @Override
    public synchronized List<String> keepCandidate(byte[] gzip) {
        return ports.stateStore().keepCandidate(subject.stack(), gzip);
    }

    @Override
    public synchronized boolean resume(long registered) {
        if (held == null) {
            held = ports.stateStore().find(subject.stack()).filter(this::isMine).orElse(null);
            serialBefore = registered;
            resumed = true;
        }
        return held != null;
    }

    /** A pod claims one order in its life, so holder and change name order and fence as well. */
    private boolean isMine(StackState state) {
        return new StateView(state)
                .lock()
                .filter(lock -> subject.podUid().equals(lock.holder))
                .filter(lock -> subject.id().toString().equals(lock.change))
                .isPresent();
    }

    @Override
    public StopRequest stopRequest() {
        return stopStatus()
                .map(stop -> Boolean.TRUE.equals(stop.kill) ? StopRequest.KILL : StopRequest.INTERRUPT)
                .orElse(StopRequest.NONE);
    }

    private Optional<StopStatus> stopStatus() {
        return Optional.ofNullable(observation.change().getStatus().stop).filter(stop -> stop.round == subject.round());
    }

    @Override
    public void report(ApplyProgress running) {
        parts.outcomes()
                .progress(subject, progress.running(running, ports.clock().instant()));
    }

    @Override
    public synchronized boolean finish(ApplyOutcome outcome, Optional<ApplyProgress> last) {
        if (held == null) {
            return isConcluded();
        }
        Optional<OutcomeStatus> stored = storedByOrder();
        long serialAfter =
                new StateView(held).current().map((StateVersion v) -> v.serial).orElse(0L);
        if (stored.isPresent()) {
            parts.outcomes().stored(subject, stored.get());
        } else {
            // After a restart the sidecar knows neither plan nor state, so it cannot tell what is secret in a message.
            UnaryOperator<String> scrub = resumed ? words -> WITHHELD : scrub();
            parts.outcomes()
                    .ended(
                            subject,
                            afterStop(Scrubbed.of(outcome, scrub, resumed ? UnaryOperator.identity() : scrub)),
                            last.flatMap(it ->
                                    progress.ended(it, scrub, ports.clock().instant())),
                            serialBefore,
                            serialAfter);
        }
        // The status decides: this pod's sidecar may have written it before it was killed.
        ports.stateStore().release(held, subject.podUid(), PlanScopes.isAppliedInFull(observation.change()));
        held = null;
        return true;
    }

    /** The outcome of an apply that was stopped names the person first. */
    private ApplyOutcome afterStop(ApplyOutcome outcome) {
        return switch (outcome) {
            case ApplyOutcome.Applied applied -> applied;
            case ApplyOutcome.NothingDone nothing ->
                stopStatus()
                        .map(stop -> new ApplyOutcome.NothingDone(stop.message))
                        .orElse(nothing);
            case ApplyOutcome.PartlyDone partly ->
                stopStatus()
                        .map(stop -> new ApplyOutcome.PartlyDone(
                                stop.message + "; " + partly.why(),
                                partly.serialBefore(),
                                partly.serialAfter(),
                                partly.orphans()))
                        .orElse(partly);
            case ApplyOutcome.Unknown unknown ->
                stopStatus()
                        .map(stop -> new ApplyOutcome.Unknown(stop.message + "; " + unknown.why()))
                        .orElse(unknown);
        };
    }

    private Optional<OutcomeStatus> storedByOrder() {
        InfrastructureChange change = observation.change();
        if (!ChangeOperation.of(change).storesState()) {
            return Optional.empty();
        }
        held = ports.stateStore().find(subject.stack()).filter(this::isMine).orElse(held);
        return StoredByOrder.outcome(change, held);
    }

    private Optional<UnaryOperator<String>> reviewRedactor() {
        return rendered.map(plan -> ports.rounds()
                .scrub(new KnownSecrets(
                        assignment.state().stream().toList(), Optional.of(plan), observation.secrets())));
    }

    /** The engine's words are published by this identity, which knows the states and the plan that they are about. */
    private UnaryOperator<String> scrub() {
        List<byte[]> states = new ArrayList<>();
        assignment.state().ifPresent(states::add);
        posted.ifPresent(states::add);
        return ports.rounds().scrub(new KnownSecrets(states, rendered, observation.secrets()));
    }

    /** Whether the end of the order that this pod claimed stands in the status. */
    private boolean isConcluded() {
        ChangeStatus status = observation.change().getStatus();
        return (status.phase == Phase.Applied || status.phase == Phase.Failed)
                && status.order != null
                && subject.podUid().equals(status.order.podUid);
    }
}
