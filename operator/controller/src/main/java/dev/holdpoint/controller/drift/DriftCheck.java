package dev.holdpoint.controller.drift;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.EngineReport;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.ports.Runs;
import dev.holdpoint.ports.SecretValues;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.UpstreamStates;
import dev.holdpoint.reconcile.MemoryBudget;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.AppliedInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.Assignments;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.runs.Scrubbed;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.KnownSecrets;
import dev.holdpoint.review.derive.PlanDrift;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.review.derive.StackSecretValues;
import dev.holdpoint.review.scan.StaticScan;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One drift check: a plan run, then a render run. The plan stays in this object and is never stored, so nothing can approve or apply
 * it. Pods call the {@link RunApi} methods from their own threads.
 */
final class DriftCheck implements RunApi {
    private static final int ROUND = 1;
    private static final Duration LONGEST_WITHOUT_NODE = Duration.ofMinutes(10);

    private final Ports ports;
    private final ChangeContext context;
    private final AppliedInputs inputs;
    private final StackSpec stack;
    private final SecretValues secrets;
    private final UpstreamStates upstreams;
    private final Set<RunKind> started = EnumSet.noneOf(RunKind.class);
    private final Map<RunKind, Delivery> delivered = new EnumMap<>(RunKind.class);

    /** @throws Stalled if no run could work with the stack's settings */
    DriftCheck(Ports ports, ChangeContext context, AppliedInputs inputs) {
        this.ports = ports;
        this.context = context;
        this.inputs = inputs;
        this.stack = context.settings().stack().getSpec();
        StackLock.of(context.stack(), stack);
        CloudEnvironment.of(context.stack(), RunKind.PLAN, stack);
        this.secrets = StackSecretValues.read(ports.secrets(), context.stack(), stack, RunKind.PLAN);
        this.upstreams = new UpstreamOutputs(ports).read(context);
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
        if (!(await(RunKind.PLAN).orElse(null) instanceof Delivery.Plan)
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
                                secrets.and(upstreams.secrets(state)),
                                Objects.requireNonNullElse(stack.drift.ignore, List.of())),
                        context.settings().policySpecs());
        report.commit = inputs.commit();
        report.unappliedCommits = inputs.unapplied().commits().size();
        return report;
    }

    private Optional<Delivery> await(RunKind kind) {
        if (!started.contains(kind)) {
            ports.runs().start(request(kind));
            started.add(kind);
        } else if (delivery(kind).isEmpty()) {
            Optional<String> lost = whyLost(ports.runs().find(kind, RunRoles.OPERATOR, context.uid(), ROUND));
            // The pod may have delivered and ended while its Job was read.
            if (lost.isPresent() && delivery(kind).isEmpty()) {
                throw failed(kind, lost.get());
            }
        }
        return delivery(kind).map(delivery -> product(kind, delivery));
    }

    private Optional<String> whyLost(Optional<Runs.Observation> found) {
        if (found.isEmpty()) {
            return Optional.of("its Job was deleted");
        }
        Runs.Observation run = found.get();
        return run.uncopied()
                .or(run::ended)
                .or(() -> run.unplaced()
                        .filter(any ->
                                ports.clock().instant().isAfter(run.made().plus(LONGEST_WITHOUT_NODE)))
                        .map(waiting -> ("its pod found no node in " + LONGEST_WITHOUT_NODE.toMinutes() + " minutes. "
                                        + waiting.why())
                                .strip()));
    }

    private Delivery product(RunKind kind, Delivery delivery) {
        if (delivery instanceof Delivery.Plan || delivery instanceof Delivery.Rendered) {
            return delivery;
        }
        throw failed(
                kind,
                switch (scrubbed(delivery)) {
                    case Delivery.Rejected(var diagnostics) -> firstError(diagnostics);
                    case Delivery.Unplanned(var diagnostics) -> firstError(diagnostics);
                    case Delivery.Failed(var why) -> why;
                    case Delivery.Stalled(var why) -> why;
                    case Delivery.Plan plan -> throw new IllegalStateException("a plan is no failure");
                    case Delivery.Rendered rendered -> throw new IllegalStateException("a rendering is no failure");
                });
    }

    private Delivery scrubbed(Delivery failure) {
        Optional<byte[]> state = state();
        Optional<Set<String>> masked = StaticScan.sensitive(inputs.tree(), stack)
                .map(texts -> {
                    Set<String> all = new HashSet<>(secrets.and(upstreams.secrets(state)));
                    all.addAll(texts);
                    return all;
                });
        return Scrubbed.of(
                failure, ports.rounds().scrub(new KnownSecrets(state.stream().toList(), Optional.empty(), masked)));
    }

    private static String firstError(List<Diagnostic> diagnostics) {
        return diagnostics.stream()
                .min(Comparator.comparing(one -> !one.severity().equals(EngineReport.ERROR)))
                .map(Diagnostic::text)
                .orElse("the engine gave no reason");
    }

    private static Stalled failed(RunKind kind, String why) {
        return new Stalled("the " + kind.word() + " run failed: " + why);
    }

    private RunRequest request(RunKind kind) {
        // The warm pool matches runs by this digest, and its pods are kept for changes.
        Sha256 settings = Sha256.of(("drift " + context.settings().digest()).getBytes(StandardCharsets.UTF_8));
        return new RunRequest(
                kind,
                RunRoles.OPERATOR,
                context.changeRef(),
                context.stack(),
                stack,
                settings,
                ROUND,
                1,
                plan().map(plan -> Sha256.of(plan.plan())),
                Optional.empty());
    }

    private Optional<byte[]> state() {
        return new StateView(context.state()).current().map(ports.stateStore()::bytes);
    }

    private Optional<Delivery.Plan> plan() {
        return delivery(RunKind.PLAN).filter(Delivery.Plan.class::isInstance).map(Delivery.Plan.class::cast);
    }

    private synchronized Optional<Delivery> delivery(RunKind kind) {
        return Optional.ofNullable(delivered.get(kind));
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return switch (pod.kind()) {
            case PLAN -> {
                Assignment plan = Assignments.plan(context, inputs.asBranch(), state());
                yield Optional.of(plan.with(plan.inputs().withSecrets(secrets).withUpstreams(upstreams)));
            }
            case RENDER -> plan().map(plan -> Assignments.render(context, plan.plan(), plan.lockFile()));
            case APPLY -> Optional.empty();
        };
    }

    @Override
    public synchronized Receipt deliver(RunPod pod, Delivery delivery) {
        boolean fits = switch (pod.kind()) {
            case PLAN -> !(delivery instanceof Delivery.Rendered);
            case RENDER -> !(delivery instanceof Delivery.Plan);
            case APPLY -> false;
        };
        if (!fits) {
            return Receipt.UNWANTED;
        }
        return delivered.putIfAbsent(pod.kind(), delivery) == null ? Receipt.STORED : Receipt.STORED_ALREADY;
    }
}
