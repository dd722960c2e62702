package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** This API server sends no events, so the informers stay as they started. */
class CachedRunsTest {
    private final KubeServer kube = new KubeServer();
    private final OwnJobs own = new OwnJobs();
    private final KubeRuns runs = new KubeRuns(kube.client(), Orders.INSTALLATION, Orders.DESK, own);
    private final JobInformers jobs = new JobInformers(kube.client(), RunEndpoint.OPERATOR);
    private final RunEvents pods = new RunEvents(kube.client(), RunEndpoint.OPERATOR, jobs);
    private final RunLookup cached = runs.cachedBy(jobs, pods);
    private final RunRequest apply = Orders.order(RunKind.APPLY);
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        pods.close();
        jobs.close();
        kube.close();
    }

    private void inform() {
        pods.start(own, (namespace, name) -> {});
        jobs.start();
    }

    private String createPod() {
        Job job = Orders.job(kube.client(), RunKind.APPLY);
        return kube.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(RunNames.namespace(RunKind.APPLY))
                        .withName("a-pod")
                        .addToLabels(job.getMetadata().getLabels())
                        .addToLabels(JobObservation.JOB_NAME, job.getMetadata().getName())
                        .addNewOwnerReference()
                        .withController(true)
                        .withUid(job.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("a-node")
                        .endSpec()
                        .withNewStatus()
                        .withPhase("Pending")
                        .endStatus()
                        .build())
                .create()
                .getMetadata()
                .getUid();
    }

    private Optional<Runs.Observation> find(RunLookup source, int round) {
        return source.find(RunKind.APPLY, RunEndpoint.OPERATOR, apply.change().uid, round);
    }

    @Test
    void the_informers_show_what_the_api_server_does_without_a_request() {
        runs.start(apply);
        String pod = createPod();
        Runs.Observation real = find(runs, apply.round()).orElseThrow();
        inform();
        kube.whenAsked(requests::add);

        assertThat(find(cached, apply.round())).hasValue(real);
        assertThat(find(cached, apply.round() + 1)).isEmpty();
        assertThat(cached.podExists(pod)).isTrue();
        assertThat(requests).isEmpty();
    }

    @Test
    void a_pod_that_the_informer_lacks_is_not_gone() {
        runs.start(apply);
        inform();

        assertThat(cached.podExists(createPod())).isTrue();
        assertThat(cached.podExists("another")).isFalse();
    }
}
