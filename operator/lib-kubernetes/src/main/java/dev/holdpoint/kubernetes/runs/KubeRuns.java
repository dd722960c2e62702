package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs as Jobs. It reads and starts what its role may and nothing else: the operator all three kinds, the attestor
 * renders. Every read is a quorum read, but those of {@link #cachedBy}.
 */
public final class KubeRuns implements Runs {

    /** So many attempts in a row may have stood by for an earlier process. */
    private static final int MOST_MISSING = 3;

    private static final Logger LOG = LoggerFactory.getLogger(KubeRuns.class);

    private final KubernetesClient client;
    private final RunJob shape;
    private final RunEndpoint desk;
    private final OwnJobs own;
    private final WarmPool warmPool;
    private final ApplyPods applyPods;
    private final DisruptionOptOut disruptions;
    private final BiPredicate<RunKind, Predicate<Job>> mayHave;
    private final LastAttempts last = new LastAttempts();

    /**
     * @param own is told what is started; the proof of the same desk asks it
     * @param desk where this process takes what its runs hand over
     */
    public KubeRuns(KubernetesClient client, Installation installation, RunEndpoint desk, OwnJobs own) {
        this(client, installation, desk, own, (kind, wanted) -> true);
    }

    /** @param mayHave spares the periodic cleanup its lists: see {@link JobInformers#mayHave} */
    public KubeRuns(
            KubernetesClient client,
            Installation installation,
            RunEndpoint desk,
            OwnJobs own,
            BiPredicate<RunKind, Predicate<Job>> mayHave) {
        this.client = client;
        this.mayHave = mayHave;
        this.shape = new RunJob(installation, desk);
        this.desk = desk;
        this.own = own;
        this.warmPool = new WarmPool(client, shape, desk, own, installation.standbyStacks());
        this.applyPods = new ApplyPods(client);
        this.disruptions = new DisruptionOptOut(client);
    }

    @Override
    public void start(RunRequest order) {
        last.note(new LastAttempts.Run(order.kind(), order.change().uid, order.round()), order.attempt());
        Optional<Job> standby = own.warmPool().give(order);
        if (standby.isPresent()) {
            // Its labels name no change: this line does.
            LOG.info(
                    "run={} change={} round={} job={} stood by",
                    order.kind().word(),
                    RunJob.change(order),
                    order.round(),
                    standby.get().getMetadata().getName());
            return;
        }
        Job job = own.marked(shape.of(order));
        try {
            own.add(client.resource(job).create());
        } catch (KubernetesClientException e) {
            // The name says what the run is, and its mark whether it is ours, whose answer was lost. If it is not, its
            // sight says so and the next attempt has another name.
            if (!KubeFailure.isConflict(e)) {
                throw KubeFailure.of("start " + job.getMetadata().getName(), e);
            }
        }
    }

    @Override
    public void standBy(RunRequest like) {
        warmPool.standBy(like);
    }

    @Override
    public int warmStacks() {
        return warmPool.stacks();
    }

    @Override
    public void standDown() {
        warmPool.standDown(mayHave);
    }

    @Override
    public void dismiss() {
        warmPool.dismiss();
    }

    @Override
    public Optional<Observation> find(RunKind kind, String asker, String changeUid, int round) {
        List<Job> attempts = attempts(kind, asker, changeUid, round);
        List<String> ours = own.names(attempts);
        return attempts.stream()
                .max(Comparator.comparingInt(JobObservation::attempt))
                .map(job -> observation(job, kind, ours));
    }

    /**
     * All attempts of a run, one by one: a list waits until the API server's cache is as new as its storage, 40 ms on the
     * average, and a review for that at each of its steps. Some may be missing: they stood by, for an earlier process.
     */
    private List<Job> attempts(RunKind kind, String asker, String changeUid, int round) {
        if (kind == RunKind.APPLY) {
            return job(kind, RunNames.job(kind, asker, changeUid, round, 1)).stream()
                    .toList();
        }
        List<Job> all = new ArrayList<>(warmPool.of(kind, asker, changeUid, round));
        LastAttempts.Run run = new LastAttempts.Run(kind, changeUid, round);
        // What another role starts is not known here.
        boolean ours = asker.equals(desk.asker());
        Optional<Integer> known = ours ? last.of(run) : Optional.empty();
        int missing = 0;
        for (int attempt = 1; known.isPresent() ? attempt <= known.get() : missing < MOST_MISSING; attempt++) {
            int number = attempt;
            boolean stoodBy = all.stream().anyMatch(job -> JobObservation.attempt(job) == number);
            Optional<Job> job =
                    stoodBy ? Optional.empty() : job(kind, RunNames.job(kind, asker, changeUid, round, number));
            job.ifPresent(all::add);
            missing = stoodBy || job.isPresent() ? 0 : missing + 1;
        }
        if (ours) {
            last.note(run, all.stream().mapToInt(JobObservation::attempt).max().orElse(0));
        }
        return all;
    }

    private Optional<Job> job(RunKind kind, String name) {
        return Optional.ofNullable(KubeFailure.of(
                "read " + name,
                () -> client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(RunNames.namespace(kind))
                        .withName(name)
                        .get()));
    }

    @Override
    public List<UnderWay> underWay(RunKind kind, String asker) {
        Map<String, String> labels = Map.of(RunLabels.KIND, kind.word(), RunLabels.ASKER, asker);
        return underWay(jobs(RunNames.namespace(kind), labels).stream());
    }

    /** The same reads from the stores of these informers. */
    public RunLookup cachedBy(JobInformers jobs, RunEvents pods) {
        return new CachedRuns(this, jobs, pods, own, desk, disruptions);
    }

    List<UnderWay> underWay(Stream<Job> jobs) {
        return jobs.flatMap(job -> own.warmPool().seen(job).stream())
                .map(job -> new JobObservation(job, Optional.empty(), desk))
                .filter(job -> !job.isOver())
                .map(JobObservation::underWay)
                .toList();
    }

    private Observation observation(Job job, RunKind kind, List<String> ours) {
        String name = job.getMetadata().getName();
        Optional<Pod> pod = KubeFailure.of(
                "read the pod of " + name,
                () -> JobObservation.newestPod(
                        job,
                        client
                                .pods()
                                .inNamespace(RunNames.namespace(kind))
                                .withLabel(JobObservation.JOB_NAME, name)
                                .list()
                                .getItems()
                                .stream()));
        JobObservation observation = new JobObservation(
                job,
                pod,
                desk,
                pod.isPresent() || new JobObservation(job, pod, desk).isOver()
                        ? Optional.empty()
                        : new PodDenials(client, InstantSource.system()).of(job));
        if (kind == RunKind.PLAN && ours.contains(name)) {
            pod.ifPresent(
                    one -> disruptions.protectPlan(one, observation.underWay().made(), Instant.now()));
        }
        if (observation.findsNoRoom()) {
            // Whoever has work comes before those that may never have any.
            warmPool.dismiss();
        }
        return observation.observation(kind, ours.contains(name)).startedHere(ours);
    }

    @Override
    public List<Left> left() {
        Map<String, String> own = Map.of(RunLabels.ASKER, desk.asker());
        List<Left> all = new ArrayList<>(left(RunKind.RENDER, own));
        if (desk.asker().equals(RunEndpoint.OPERATOR)) {
            all.addAll(left(RunKind.PLAN, own));
            all.addAll(left(RunKind.APPLY, own));
        }
        return all;
    }

    private List<Left> left(RunKind kind, Map<String, String> labels) {
        return mayHave.test(kind, job -> left(kind, job).isPresent())
                ? jobs(RunNames.namespace(kind), labels).stream()
                        .flatMap(job -> left(kind, job).stream())
                        .toList()
                : List.of();
    }

    private Optional<Left> left(RunKind kind, Job job) {
        return own.warmPool().seen(job).flatMap(seen -> new JobObservation(seen, Optional.empty(), desk).left(kind));
    }

    @Override
    public void discard(String changeUid) {
        discard(RunKind.RENDER, changeUid);
        if (desk.asker().equals(RunEndpoint.OPERATOR)) {
            discard(RunKind.PLAN, changeUid);
        }
    }

    private void discard(RunKind kind, String changeUid) {
        Map<String, String> labels = Map.of(RunLabels.CHANGE_UID, changeUid, RunLabels.ASKER, desk.asker());
        for (Job job : jobs(RunNames.namespace(kind), labels)) {
            remove(job);
        }
        warmPool.discard(kind, changeUid);
    }

    @Override
    public void discardSpent(Predicate<String> spent) {
        Map<String, String> asked = Map.of(RunLabels.ASKER, desk.asker());
        List<RunKind> kinds = desk.asker().equals(RunEndpoint.OPERATOR)
                ? List.of(RunKind.PLAN, RunKind.RENDER)
                : List.of(RunKind.RENDER);
        Predicate<Job> done = job -> new JobObservation(job, Optional.empty(), desk).isOver()
                && (!own.has(job) || spent.test(job.getMetadata().getName()));
        kinds.stream()
                .filter(kind -> mayHave.test(kind, done))
                .flatMap(kind -> jobs(RunNames.namespace(kind), asked).stream())
                .filter(done)
                .forEach(this::remove);
    }

    private void remove(Job job) {
        KubeFailure.of(
                "remove " + job.getMetadata().getName(),
                () -> client.resource(job)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }

    @Override
    public void discardApply(String changeUid, Predicate<Observation> still) {
        for (Job job : jobs(Namespaces.RUNS_APPLY, Map.of(RunLabels.CHANGE_UID, changeUid))) {
            if (still.test(observation(job, RunKind.APPLY, List.of()))) {
                remove(job);
            }
        }
    }

    @Override
    public void removeUnstartedPod(String changeUid, int round) {
        applyPods.removeUnstarted(changeUid, round);
    }

    @Override
    public boolean removeFinishedPod(String changeUid, int round) {
        return applyPods.removeFinished(changeUid, round);
    }

    @Override
    public boolean podExists(String podUid) {
        return applyPods.exists(podUid);
    }

    private List<Job> jobs(String namespace, Map<String, String> labels) {
        return KubeFailure.of(
                "read runs in " + namespace,
                () -> client.batch()
                        .v1()
                        .jobs()
                        .inNamespace(namespace)
                        .withLabels(labels)
                        .list()
                        .getItems());
    }
}
