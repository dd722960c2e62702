package dev.holdpoint.controller.drift;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.controller.runs.UnstoredRuns;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.branch.AppliedInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks stacks for drift, one at a time. A check's runs belong to a change that exists only in memory, so it has no branch, no stored
 * plan and no ledger entry. After a restart its Jobs are removed as orphans, and the stack is still due.
 */
public final class DriftDetector {
    private static final Logger LOG = LoggerFactory.getLogger(DriftDetector.class);

    private final Ports ports;
    private final Lister lister;
    private final UnstoredRuns unstored;
    private final MemoryBudget memory;
    private final DriftQueue queue;
    private final DriftStatusWriter writer;
    private final Housekeeping tasks;
    private final AtomicBoolean stepping = new AtomicBoolean();
    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("drift").factory());
    private volatile Optional<DriftCheck> running = Optional.empty();

    public DriftDetector(RoleDependencies parts, Changes changes, MemoryBudget memory) {
        this.ports = parts.ports();
        this.lister = parts.lister();
        this.unstored = new UnstoredRuns(ports, changes, "drift");
        this.memory = memory;
        this.queue = new DriftQueue(lister, changes, ports.clock(), ports.steady());
        this.writer = new DriftStatusWriter(parts.client(), ports.clock());
        DriftIssues issues = new DriftIssues(
                lister,
                parts.forges(),
                writer,
                ports.steady(),
                stack -> load(stack).settings());
        this.tasks = Housekeeping.of(
                new Housekeeping.Task("drift-checks", this::check),
                new Housekeeping.Task("drift-issues", issues::updateNext));
    }

    /** Has {@link #step} run on a thread of its own, unless one is running or no stack uses drift checks. */
    public void stepSoon() {
        boolean used = running.isPresent()
                || lister.list(InfrastructureStack.class).stream()
                        .anyMatch(stack -> stack.getSpec().drift != null
                                || DriftStatusWriter.of(stack).isPresent());
        if (used && stepping.compareAndSet(false, true)) {
            thread.execute(() -> {
                try {
                    step();
                } finally {
                    stepping.set(false);
                }
            });
        }
    }

    /** Starts or advances a check, and updates an issue. Not thread-safe. */
    public void step() {
        tasks.run();
    }

    private void check() {
        if (running.isEmpty()) {
            queue.next().ifPresent(this::begin);
        }
        running.ifPresent(this::advance);
    }

    private void begin(InfrastructureStack listed) {
        String name = listed.getMetadata().getName();
        try {
            ChangeContext context = load(name);
            StateView state = new StateView(context.state());
            // The informers may be behind.
            if (!queue.isDue(context.settings().stack()) || DriftQueue.isBeingApplied(state)) {
                return;
            }
            Optional<AppliedInputs> inputs = AppliedInputs.of(context, ports.rounds());
            if (inputs.isEmpty()) {
                writer.neverApplied(context.settings().stack(), state.lastOrder());
                queue.checked(name);
                return;
            }
            running = Optional.of(new DriftCheck(ports, context, inputs.get()));
            unstored.begin(context, running.get());
            LOG.info("stack={} drift=checking commit={}", name, inputs.get().commit());
        } catch (RuntimeException e) {
            if (!(e instanceof Unavailable) || !queue.postpone(name)) {
                fail(listed, queue.lastOrder(name), e);
            }
        }
    }

    /** @throws Unavailable also if the settings are not in force, as they are not for some seconds after each edit */
    private ChangeContext load(String stack) {
        return switch (unstored.load(stack)) {
            case ChangeContextLoader.Found.Missing missing -> throw new Unavailable(missing.why());
            case ChangeContextLoader.Found.Set(var context) -> context;
        };
    }

    private void advance(DriftCheck check) {
        ChangeContext context = check.context();
        InfrastructureStack stack = context.settings().stack();
        long order = new StateView(context.state()).lastOrder();
        if (queue.mustYield(context.stack()) || wasEdited(stack)) {
            LOG.info("stack={} drift=later", context.stack());
            end(check);
            return;
        }
        try {
            Optional<DriftReport> report = check.advance(memory);
            if (report.isEmpty()) {
                return;
            }
            if (isStillAt(context.stack(), order)) {
                writer.found(stack, order, report.get());
                queue.checked(context.stack());
            }
        } catch (RuntimeException e) {
            if (!(e instanceof Unavailable) || !queue.postpone(context.stack())) {
                fail(stack, order, e);
            }
        }
        end(check);
    }

    private boolean wasEdited(InfrastructureStack checked) {
        return lister.find(InfrastructureStack.class, checked.getMetadata().getName())
                .filter(now -> now.getMetadata().getGeneration()
                        <= checked.getMetadata().getGeneration())
                .isEmpty();
    }

    /** An apply that began during the plan would look like drift. */
    private boolean isStillAt(String stack, long order) {
        return ports.stateStore()
                .find(stack)
                .filter(state -> new StateView(state).lastOrder() == order)
                .isPresent();
    }

    /** The message of an unexpected exception is not redacted, so it stays out of the status. */
    private void fail(InfrastructureStack stack, long order, RuntimeException e) {
        boolean expected = e instanceof Stalled || e instanceof Unavailable;
        if (!expected) {
            LOG.error("stack={} drift check failed", stack.getMetadata().getName(), e);
        }
        writer.failed(
                stack, order, expected ? e.getMessage() : e.getClass().getSimpleName() + "; see the operator's log");
        queue.checked(stack.getMetadata().getName());
    }

    private void end(DriftCheck check) {
        running = Optional.empty();
        queue.pause();
        unstored.end(check.context());
    }

    /** Serves the running check's pods, and passes all others on. */
    public RunApi before(RunApi others) {
        return unstored.before(others);
    }
}
