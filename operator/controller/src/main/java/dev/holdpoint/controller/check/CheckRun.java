package dev.holdpoint.controller.check;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.review.derive.CloudEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The run of one stack check. It has the pod and the cloud identity of a plan, and gets nothing from Git, the state or Secrets. */
final class CheckRun implements RunApi {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int ROUND = 1;

    private final Ports ports;
    private final ChangeContext context;
    private final String blocked;
    private final Instant deadline;

    /** Present if plans must be denied its state object. */
    private final Optional<S3Backend> backend;

    private final AtomicReference<Delivery> delivered = new AtomicReference<>();

    /** @param blocked see {@link StackCheck#BLOCKED} */
    CheckRun(Ports ports, ChangeContext context, String blocked) {
        this.ports = ports;
        this.context = context;
        this.blocked = blocked;
        this.deadline = ports.steady().instant().plus(LIMIT);
        StackSpec stack = context.settings().stack().getSpec();
        this.backend = S3Backend.of(stack)
                .filter(any -> !stack.observes() && !Boolean.TRUE.equals(stack.backend.acceptPlanAccess));
    }

    /** The tests that the run cannot make. */
    List<CheckResult> untested() {
        return backend.isPresent() && hasSecretAwsKey()
                ? List.of(StackCheck.ofBackend(StackCheck.failed(
                        "backend: cannot tell whether plans can read the state object, because they get an AWS key from secrets.planEnv, and a check run gets no secrets",
                        "check yourself that this key cannot read "
                                + backend.get().address()
                                + ", and then sign spec.backend.acceptPlanAccess (docs/operate/state-backend.md)")))
                : List.of();
    }

    private boolean hasSecretAwsKey() {
        return Optional.ofNullable(context.settings().stack().getSpec().secrets)
                .map(secrets -> secrets.planEnv)
                .orElse(List.of())
                .stream()
                .anyMatch(variable -> variable.name.startsWith("AWS_"));
    }

    /** The digest is one that no pod of the warm pool has, because those are kept for changes. */
    void start() {
        Sha256 settings = Sha256.of(("check " + context.settings().digest()).getBytes(StandardCharsets.UTF_8));
        ports.runs().start(RunDriver.request(context, RunKind.PLAN, settings, ROUND, 1, Optional.empty()));
    }

    /** Empty while the run is working. */
    Optional<List<CheckResult>> results() {
        Optional<String> problem = problem();
        // Read last, because the pod may deliver and end while its Job is read.
        Delivery delivery = delivered.get();
        if (delivery instanceof Delivery.Checked(var report)) {
            try {
                return Optional.of(StackCheck.decode(report));
            } catch (IOException e) {
                problem = Optional.of("its report cannot be read");
            }
        } else if (delivery instanceof Delivery.Failed(var why)) {
            problem = Optional.of(why);
        }
        return problem.map(why -> List.of(StackCheck.failed(
                "the check run failed, as a plan would: " + why,
                "see kubectl get events -n holdpoint-runs-plan, and docs/install/cluster-settings.md")));
    }

    private Optional<String> problem() {
        Optional<Runs.Observation> job = ports.runs().find(RunKind.PLAN, RunRoles.OPERATOR, context.uid(), ROUND);
        if (job.isEmpty()) {
            return Optional.of("its Job was deleted");
        }
        Runs.Observation run = job.get();
        if (run.ended().isPresent()) {
            return run.ended()
                    .map(why -> "its pod reported nothing (" + why
                            + "); it must be able to reach the operator's port 8443");
        }
        if (run.unplaced().filter(Runs.Unstarted::denied).isPresent()) {
            return run.unplaced().map(Runs.Unstarted::why);
        }
        return ports.steady().instant().isBefore(deadline)
                ? Optional.empty()
                : Optional.of(("it had no result after " + LIMIT.toMinutes() + " minutes. "
                                + run.unstarted().map(Runs.Unstarted::why).orElse(""))
                        .strip());
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        RepositorySpec repository = context.settings().repository().getSpec();
        byte[] authorities = Stream.concat(
                        Stream.ofNullable(repository.caBundle), backend.flatMap(S3Backend::caBundle).stream())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
        if (!(Tree.read(List.of(new TreeEntry(StackCheck.AUTHORITIES_FILE, TreeEntry.REGULAR, authorities)))
                instanceof Tree.Reading.Sound(var tree))) {
            throw new Stalled("spec.caBundle of the ChangeRepository cannot be sent to a run");
        }
        Map<String, String> environment = new HashMap<>(CloudEnvironment.of(
                context.stack(), RunKind.PLAN, context.settings().stack().getSpec()));
        environment.put(StackCheck.GIT, repository.url);
        environment.put(StackCheck.BLOCKED, blocked);
        backend.filter(any -> !hasSecretAwsKey()).ifPresent(it -> {
            environment.put(StackCheck.BACKEND, it.objectUrl().toString());
            environment.put(StackCheck.BACKEND_REGION, it.region());
        });
        environment.put(StackCheck.NAME, "kubernetes.default.svc");
        return Optional.of(new Assignment(
                        "",
                        "",
                        "",
                        "",
                        Map.of(StackCheck.AUTHORITIES_FILE, authorities),
                        tree.digest().hex(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        (int) LIMIT.toSeconds())
                .in(environment));
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        if (!(delivery instanceof Delivery.Checked || delivery instanceof Delivery.Failed)) {
            return Receipt.UNWANTED;
        }
        return delivered.compareAndSet(null, delivery) ? Receipt.STORED : Receipt.STORED_ALREADY;
    }
}
