package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads runs from the informers' stores. Only the API server can say that an apply's pod is gone. */
record CachedRuns(
        KubeRuns real, JobInformers jobs, RunEvents pods, OwnJobs own, RunEndpoint desk, DisruptionOptOut disruptions)
        implements RunLookup {
    @Override
    public Optional<Runs.Observation> find(RunKind kind, String asker, String changeUid, int round) {
        Map<String, String> labels = Map.of(RunLabels.CHANGE_UID, changeUid, RunLabels.ROUND, Integer.toString(round));
        List<Job> attempts = jobs.stored(kind)
                .flatMap(job -> own.warmPool().seen(job).stream())
                .filter(job -> job.getMetadata().getLabels().entrySet().containsAll(labels.entrySet()))
                .filter(job -> own.has(job)
                        || job.getMetadata()
                                .getName()
                                .equals(RunNames.job(kind, asker, changeUid, round, JobObservation.attempt(job))))
                .toList();
        return attempts.stream()
                .max(Comparator.comparingInt(JobObservation::attempt))
                .map(job -> new JobObservation(job, JobObservation.newestPod(job, pods.stored(kind)), desk))
                .flatMap(run -> isComplete(kind, run)
                        ? Optional.of(run.observation(kind, own.has(run.job())).startedHere(own.names(attempts)))
                        : real.find(kind, asker, changeUid, round));
    }

    /** False if {@link KubeRuns#find} would read the Job's events, protect its pod or empty the warm pool. */
    private boolean isComplete(RunKind kind, JobObservation run) {
        return run.pod()
                .map(pod -> !(kind == RunKind.PLAN
                                && own.has(run.job())
                                && disruptions.isDue(pod, run.underWay().made(), Instant.now()))
                        && !(run.findsNoRoom() && own.warmPool().hasFree()))
                .orElseGet(() -> !PodDenials.isOverdue(run.job(), Instant.now()) || run.isOver());
    }

    @Override
    public List<Runs.UnderWay> underWay(RunKind kind, String asker) {
        return real.underWay(jobs.stored(kind));
    }

    @Override
    public boolean podExists(String podUid) {
        return pods.stored(RunKind.APPLY)
                        .anyMatch(pod -> podUid.equals(pod.getMetadata().getUid()))
                || real.podExists(podUid);
    }
}
