package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.runs.Assignments;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.state.StateImports;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.StackEngine;
import dev.holdpoint.review.scan.StaticScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves assignments to the controller's run pods and accepts their results. A plan run's inputs are kept in memory
 * until it delivers. After a restart they are lost, so the delivery is rejected as unwanted and the run is retried.
 */
final class ControllerRunApi implements RunApi {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRunApi.class);

    private final Ports ports;
    private final RunDriver driver;
    private final Changes changes;

    private final ChangeBranch branches;
    private final SshSigner operator;
    private final RunApiDependencies parts;
    private final BoundedCache<Given> given = new BoundedCache<>();
    private final BoundedCache<Set<String>> secrets = new BoundedCache<>();
    private final Arrivals arrivals;

    ControllerRunApi(
            Ports ports, Changes changes, ChangeBranch branches, SshSigner operator, RunApiDependencies parts) {
        this(ports, changes, branches, operator, parts, new Arrivals(Arrivals.PATIENCE));
    }

    ControllerRunApi(
            Ports ports,
            Changes changes,
            ChangeBranch branches,
            SshSigner operator,
            RunApiDependencies parts,
            Arrivals arrivals) {
        this.ports = ports;
        this.driver = RunDriver.of(ports);
        this.changes = changes;

        this.branches = branches;
        this.operator = operator;
        this.parts = parts;
        this.arrivals = arrivals;
    }

    /** What a plan run was made from. */
    private record Given(ChangeContext context, ChangeBranch.Standing standing) {}

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return assignment(pod, ports.settings());
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {

        if (pod.kind() == RunKind.RENDER) {
            // A render pod is started beside its plan pod.
            arrivals.await(pod.changeUid(), () -> wanted(pod).isEmpty() || planned(pod));
        }
        Optional<InfrastructureChange> change = wanted(pod);
        if (pod.kind() == RunKind.RENDER && change.isPresent() && !planned(pod)) {
            throw new NotYet("the plan of this round is being made");
        }
        if (change.isEmpty()
                || !(new ChangeContextLoader(ports.with(settings)).withLastFetch(change.get())
                        instanceof ChangeContextLoader.Found.Set(var context))) {
            return Optional.empty();
        }
        if (pod.kind() != RunKind.APPLY && isOfOtherSettings(pod, context)) {
            LOG.info("job={} was started under other settings; the next attempt is under these", pod.job());
            return Optional.empty();
        }
        boolean pushing = change.get().getStatus().phase == Phase.Pending
                && context.refs().at(context.changeRefName()).isEmpty();
        Optional<ChangeBranch.Standing> standing = pushing
                ? branches.unpushed(context, operator)
                : branches.of(context).standing();
        if (standing.isEmpty() && pod.kind() != RunKind.APPLY) {
            throw new NotYet("the branch of this change is being made anew");
        }
        return standing.flatMap(it -> assignment(pod, context, it));
    }

    private Optional<Assignment> assignment(RunPod pod, ChangeContext context, ChangeBranch.Standing standing) {
        RunDriver.Supplies supplies = driver.supplies(context, pod.kind());
        Optional<Assignment> assignment = withoutSecrets(pod, context, standing).map(supplies::addTo);
        Optional<byte[]> state =
                assignment.filter(it -> pod.kind() == RunKind.PLAN).flatMap(Assignment::state);
        // Kept now, because the branch may have other files when the engine's errors arrive.
        supplies.masked(standing.tree(), context.settings().stack().getSpec(), state)
                .ifPresent(masked -> secrets.put(pod.job(), masked));
        return assignment;
    }

    private Optional<Assignment> withoutSecrets(RunPod pod, ChangeContext context, ChangeBranch.Standing standing) {
        Optional<InfrastructurePlan> plan = ports.plans().find(context.uid(), pod.round());
        return switch (pod.kind()) {
            case PLAN -> {
                // An order may have taken the stack while this pod was being started.
                if (StackQueue.atWork(context).isPresent()
                        && given.get(pod.job()).isEmpty()) {
                    parts.reports().inVain(pod, "another change of this stack is being applied");
                    yield Optional.empty();
                }
                // The branch may have been rebuilt with other edits since the pod was started.
                if (CapabilityGate.of(context, standing, ports.clock().instant())
                        .filter(CapabilityGate::isClosed)
                        .isPresent()) {
                    parts.reports().inVain(pod, "the commit has capabilities that nobody has allowed");
                    yield Optional.empty();
                }
                given.put(pod.job(), new Given(context, standing));
                yield Optional.of(Assignments.plan(context, standing, state(context)));
            }
            case RENDER ->
                plan.map(p -> Assignments.render(context, ports.plans().bytes(p), lock(p)));
            case APPLY ->
                plan.map(p -> Assignments.apply(context, standing, ports.plans().bytes(p), lock(p), state(context))
                        .replacing(StateRestores.replaced(context, ports.stateStore()))
                        .after(earlierPlans(context, p)));
        };
    }

    /** The plans whose approvals the order keeps. The apply pod refuses to start if one that it needs is missing. */
    private List<byte[]> earlierPlans(ChangeContext context, InfrastructurePlan plan) {
        return context
                .history()
                .order(context.uid(), plan.getSpec().round, Sha256.parse(plan.getSpec().digest))
                .flatMap(order -> context.history().approval(new PlanApproved.Place(context.stack(), order)))
                .stream()
                .flatMap(approved -> approved.ballot().kept().stream())
                .flatMap(kept -> ports.plans().find(context.uid(), kept.round()).stream())
                .map(ports.plans()::bytes)
                .toList();
    }

    /**
     * Its pod has the account and the image of the settings that it was started under, or is of an attempt that another one has
     * followed since; the order gate asks for an apply.
     */
    private boolean isOfOtherSettings(RunPod pod, ChangeContext context) {
        return ports.runs()
                .find(pod.kind(), RunRoles.OPERATOR, pod.changeUid(), pod.round())
                .filter(run -> !run.job().equals(pod.job())
                        || run.settings()
                                .filter(its ->
                                        !its.equals(context.settings().digest().hex()))
                                .isPresent())
                .isPresent();
    }

    private boolean planned(RunPod pod) {
        return ports.plans().find(pod.changeUid(), pod.round()).isPresent();
    }

    private Optional<byte[]> state(ChangeContext context) {
        return StateImports.plannedState(context, ports.stateStore());
    }

    private static String lock(InfrastructurePlan plan) {
        return plan.getSpec().lockFile == null ? "" : plan.getSpec().lockFile;
    }

    /** A run is wanted while its change stands in the stage and round that it was started for. */
    private Optional<InfrastructureChange> wanted(RunPod pod) {
        return changes.byUid(pod.changeUid())
                .filter(change -> change.getStatus() != null
                        && change.getStatus().round != null
                        && change.getStatus().round == pod.round())
                .filter(change -> phaseFits(pod.kind(), change.getStatus().phase));
    }

    private static boolean phaseFits(RunKind kind, Phase phase) {
        return switch (kind) {
            case PLAN -> phase == Phase.Pending || phase == Phase.Open || phase == Phase.Planning;
            case RENDER -> phase == Phase.Planning;
            case APPLY -> phase == Phase.Approved || phase == Phase.Applying;
        };
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        boolean errors = delivery instanceof Delivery.Rejected || delivery instanceof Delivery.Unplanned;
        return take(
                pod,
                errors && wanted(pod).filter(it -> !it.getSpec().stillDraft()).isEmpty() && mayHaveNewReads(pod)
                        ? new DraftErrors(given.get(pod.job())
                                        .map(from -> from.standing().tree()))
                                .withheld(delivery)
                        : delivery);
    }

    @Override
    public Receipt failBeforeStart(RunPod pod, Delivery failure) {
        return take(pod, failure);
    }

    private Receipt take(RunPod pod, Delivery delivery) {
        Optional<InfrastructureChange> change = wanted(pod);
        if (change.isEmpty()) {
            return Receipt.UNWANTED;
        }
        Receipt receipt = switch (delivery) {
            case Delivery.Plan plan -> pod.kind() == RunKind.PLAN ? store(pod, plan) : Receipt.UNWANTED;
            case Delivery.Rendered rendered -> pod.kind() == RunKind.RENDER ? keep(pod, rendered) : Receipt.UNWANTED;
            case Delivery.Rejected rejected -> note(pod, change.get(), rejected);
            case Delivery.Unplanned unplanned ->
                pod.kind() == RunKind.PLAN ? note(pod, change.get(), explained(pod, unplanned)) : Receipt.UNWANTED;
            case Delivery.Failed failed -> note(pod, change.get(), failed);
            case Delivery.Stalled stalled -> note(pod, change.get(), stalled);
            case Delivery.TimedOut timedOut -> note(pod, change.get(), timedOut);
            case Delivery.LogPart part -> Receipt.UNWANTED;
            case Delivery.Checked checked -> Receipt.UNWANTED;
        };
        // A tree and a change each, as large as an agent made them.
        given.forget(pod.job());
        arrivals.came(pod.changeUid());
        parts.wake().accept(change.get());
        return receipt;
    }

    private Delivery explained(RunPod pod, Delivery.Unplanned failure) {
        return given.get(pod.job())
                .map(from -> driver.upstreams().explained(from.context(), failure))
                .orElse(failure);
    }

    /** Of a run whose tree nobody remembers, or whose sensitive variables cannot be read, no word is published. */
    private Receipt note(RunPod pod, InfrastructureChange change, Delivery delivery) {
        List<byte[]> states = ports.stateStore().find(change.getSpec().stacks.getFirst()).stream()
                .flatMap(state -> new StateView(state).current().stream())
                .map(ports.stateStore()::bytes)
                .collect(Collectors.toCollection(ArrayList::new));
        ChangeOperation.of(change)
                .storedState()
                .ifPresent(state -> states.add(
                        ports.stateStore().uploaded(change.getSpec().stacks.getFirst(), state)));
        // A discard of a missing object uploads nothing.
        states.removeIf(state -> state.length == 0);
        parts.reports().note(pod, driver.redacted(delivery, states, secrets.get(pod.job())));
        return Receipt.STORED;
    }

    private boolean mayHaveNewReads(RunPod pod) {
        return given.get(pod.job())
                .map(from -> !StaticScan.newReads(
                                from.standing().baseTree(),
                                from.standing().tree(),
                                from.context().settings().stack().getSpec())
                        .isEmpty())
                .orElse(true);
    }

    private Receipt keep(RunPod pod, Delivery.Rendered rendered) {
        Optional<InfrastructurePlan> plan = ports.plans().find(pod.changeUid(), pod.round());
        if (plan.isEmpty()) {
            return Receipt.UNWANTED;
        }
        parts.keepRender(pod, plan.get().getSpec().digest, rendered.json());
        return Receipt.STORED;
    }

    private Receipt store(RunPod pod, Delivery.Plan delivered) {
        Sha256 digest = Sha256.of(delivered.plan());
        Optional<InfrastructurePlan> before = ports.plans().find(pod.changeUid(), pod.round());
        if (before.isPresent()) {
            return before.get().getSpec().digest.equals(digest.hex()) ? Receipt.STORED_ALREADY : Receipt.CONFLICT;
        }
        Optional<Given> from = given.get(pod.job());
        if (from.isEmpty()) {
            return Receipt.UNWANTED;
        }
        Optional<String> full = ports.plans().full(delivered.plan().length);
        if (full.isPresent()) {
            // Before the next attempt the operator asks for room once more.
            parts.reports().noRoom(pod, delivered.plan().length, full.get());
            return Receipt.UNWANTED;
        }
        InfrastructurePlan stored = ports.plans().store(spec(pod, from.get(), delivered), delivered.plan());
        parts.reports()
                .delivered(
                        pod,
                        () -> ports.plans().find(pod.changeUid(), pod.round()).isPresent());
        return stored.getSpec().digest.equals(digest.hex()) ? Receipt.STORED : Receipt.CONFLICT;
    }

    private PlanSpec spec(RunPod pod, Given from, Delivery.Plan delivered) {
        ChangeContext context = from.context();
        PlanSpec spec = new PlanSpec();
        spec.change = context.changeRef();
        spec.stack = context.stack();
        spec.round = pod.round();
        spec.lockFile = delivered.lockFile().isEmpty() ? null : delivered.lockFile();
        spec.inputs = RoundDerivation.inputs(
                        context.change(), context.settings(), from.standing().tree(), delivered.lockFile())
                .hex();
        Optional<StateVersion> state = new StateView(context.state()).current();
        spec.lineage = state.map(v -> v.lineage).orElse(null);
        spec.serial = state.map(v -> v.serial).orElse(null);
        spec.stateDigest = state.map(v -> v.digest).orElse(null);
        spec.engine = StackEngine.of(EngineUpgrade.forTree(
                        context.settings().stack().getSpec(), from.standing().tree()))
                .label();
        spec.ledger = context.history().head().hex();
        spec.hardeningInAudit = ports.admissionHealth().enforcesHardening().orElse(true) ? null : true;
        List<String> outdated = new UpstreamOutputs(ports).outdated(context);
        spec.outdatedUpstreams = outdated.isEmpty() ? null : outdated;
        spec.changeCommit = from.standing().changeCommit();
        spec.settings = context.settings().digest().hex();
        return spec;
    }
}
