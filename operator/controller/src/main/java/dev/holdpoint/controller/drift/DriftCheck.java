package dev.holdpoint.controller.drift;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.AppliedInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.Assignments;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.PlanDrift;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * One drift check: a plan run, then a render run. The plan stays in this object and is never stored, so nothing can approve or apply
 * it. Pods call the {@link RunApi} methods from their own threads.
 */
final class DriftCheck implements RunApi {
    private static final int ROUND = 1;
    private static final Duration LONGEST_WITHOUT_NODE = Duration.ofMinutes(10);

    private final Ports ports;
    private final RunDriver driver;
    private final ChangeContext context;
    private final AppliedInputs inputs;
    private final RunDriver.Supplies supplies;

    /** The warm pool matches runs by this digest, and its pods are kept for changes. */
    private final Sha256 settings;

    private final RunReports reports = new RunReports();
    private final Set<RunKind> started = EnumSet.noneOf(RunKind.class);
    private final Map<RunKind, Delivery> products = new ConcurrentHashMap<>();

    /** @throws Stalled if a Secret or an upstream output is missing */
    DriftCheck(Ports ports, ChangeContext context, AppliedInputs inputs) {
        this.ports = ports;
        this.driver = RunDriver.of(ports);
        this.context = context;
        this.inputs = inputs;
        this.supplies = driver.supplies(context, RunKind.PLAN);
        this.settings = Sha256.of(("drift " + context.settings().digest()).getBytes(StandardCharsets.UTF_8));
    }

    ChangeContext context() {
        return context;
    }

    /**
     * Starts the next run if it is time.
     *
     * @return empty while a run is working
     * @throws Stalled if the check has failed
     */
    Optional<DriftReport> advance(MemoryBudget memory) {
        if (await(RunKind.PLAN).isEmpty()
                || !(await(RunKind.RENDER).orElse(null) instanceof Delivery.Rendered(var json))) {
            return Optional.empty();
        }
        memory.enter(json.length
                + new StateView(context.state()).current().map(it -> it.size).orElse(0L));
        try {
            return Optional.of(report(json));
        } finally {
            memory.leave();
        }
    }

    private DriftReport report(byte[] json) {
        Optional<byte[]> state = state();
        DriftReport report = ports.rounds()
                .drift(
                        new PlanDrift(
                                json,
                                state,
                                supplies.values().and(supplies.upstreams().secrets(state)),
                                stack(),
                                inputs.tree()),
                        context.settings().policySpecs());
        report.commit = inputs.commit();
        String outside = OutsideWrites.of(context.history(), context.stack()).stream()
                .filter(it -> it.status() != OutsideWrite.Status.DISCARDED)
                .map(OutsideWrite::words)
                .collect(Collectors.joining(" and "));
        report.outsideWrites = outside.isEmpty() ? null : Excerpt.of(outside, DriftReport.LONGEST_OUTSIDE_WRITES);
        report.unappliedCommits = inputs.unapplied().commits().size();
        return report;
    }

    private Optional<Delivery> await(RunKind kind) {
        if (started.add(kind)) {
            ports.runs()
                    .start(RunDriver.request(
                            context, kind, settings, ROUND, 1, plan().map(it -> Sha256.of(it.plan()))));
        } else {
            // The product is checked last, because the pod may deliver and end while its Job is read.
            Optional<String> failure = failure(kind).filter(any -> !products.containsKey(kind));
            if (failure.isPresent()) {
                throw new Stalled("the " + kind.word() + " run failed: " + failure.get());
            }
        }
        return Optional.ofNullable(products.get(kind));
    }

    /** Unlike a change's run, a failed one is not retried: the next check starts anew. */
    private Optional<String> failure(RunKind kind) {
        Instant now = ports.clock().instant();
        Optional<Runs.Observation> job = ports.runs().find(kind, RunRoles.OPERATOR, context.uid(), ROUND);
        return switch (reports.undelivered(job, kind, settings, now)) {
            case Run.NotStarted gone -> Optional.of("its Job was deleted");
            case Run.Queued queued ->
                Optional.of(("its pod found no node in " + LONGEST_WITHOUT_NODE.toMinutes() + " minutes. "
                                        + queued.why())
                                .strip())
                        .filter(any -> now.isAfter(queued.since().plus(LONGEST_WITHOUT_NODE)));
            case Run.Running running -> Optional.empty();
            case Run.Delivered delivered -> Optional.empty();
            case Run.Rejected rejected ->
                Optional.of(rejected.diagnostics().getFirst().saw());
            case Run.Vanished vanished -> Optional.of(vanished.why());
            case Run.Resting resting -> Optional.of(resting.why());
            case Run.Stalled stalled -> Optional.of(stalled.why());
        };
    }

    private StackSpec stack() {
        return context.settings().stack().getSpec();
    }

    private Optional<byte[]> state() {
        return new StateView(context.state()).current().map(ports.stateStore()::bytes);
    }

    private Optional<Delivery.Plan> plan() {
        return Optional.ofNullable((Delivery.Plan) products.get(RunKind.PLAN));
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return switch (pod.kind()) {
            case PLAN -> Optional.of(supplies.addTo(Assignments.plan(context, inputs.asBranch(), state())));
            case RENDER -> plan().map(plan -> Assignments.render(context, plan.plan(), plan.lockFile()));
            case APPLY -> Optional.empty();
        };
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        boolean fits = switch (pod.kind()) {
            case PLAN -> !(delivery instanceof Delivery.Rendered);
            case RENDER -> !(delivery instanceof Delivery.Plan);
            case APPLY -> false;
        };
        if (!fits || delivery instanceof Delivery.LogPart) {
            return Receipt.UNWANTED;
        }
        if (delivery instanceof Delivery.Plan || delivery instanceof Delivery.Rendered) {
            return products.putIfAbsent(pod.kind(), delivery) == null ? Receipt.STORED : Receipt.STORED_ALREADY;
        }
        Optional<byte[]> state = state();
        reports.note(
                pod,
                driver.redacted(delivery, state.stream().toList(), supplies.masked(inputs.tree(), stack(), state)));
        return Receipt.STORED;
    }
}
