package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DisruptionOptOutTest {
    private final KubeServer kube = new KubeServer();
    private final Runs runs = new KubeRuns(kube.client(), Orders.INSTALLATION, Orders.DESK, new OwnJobs());
    private final RunRequest order = Orders.order(RunKind.PLAN);

    @AfterEach
    void close() {
        kube.close();
    }

    @Test
    void a_plan_pod_is_annotated_once_after_it_has_worked_for_a_while() {
        Pod pod = running(Instant.EPOCH);
        assertThat(pod.getMetadata().getAnnotations()).doesNotContainKey("karpenter.sh/do-not-disrupt");

        look();
        look();

        assertThat(kube.writes()).hasSize(1);
        assertThat(kube.client().resource(pod).get().getMetadata().getAnnotations())
                .containsEntry("karpenter.sh/do-not-disrupt", "true")
                .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "false")
                .containsKey(RunLabels.DESK);
    }

    @Test
    void a_short_plan_costs_no_write() {
        running(Instant.now().plusSeconds(3600));

        look();

        assertThat(kube.writes()).isEmpty();
    }

    @Test
    void a_plan_goes_on_if_the_patch_is_denied() {
        running(Instant.EPOCH);
        kube.whenFailing(request -> request.startsWith("PATCH") ? 403 : 0);

        assertThat(look().ended()).isEmpty();
    }

    private Runs.Observation look() {
        return runs.find(RunKind.PLAN, order.asker(), order.change().uid, order.round())
                .orElseThrow();
    }

    private Pod running(Instant since) {
        kube.whenCreated(object -> {
            object.withObject("/metadata").put("creationTimestamp", since.toString());
            return object;
        });
        runs.start(order);
        Job job = Orders.job(kube.client(), RunKind.PLAN);
        Pod pod = kube.client()
                .resource(new PodBuilder()
                        .withNewMetadataLike(job.getSpec().getTemplate().getMetadata())
                        .withName("plan")
                        .withNamespace(job.getMetadata().getNamespace())
                        .addToLabels(JobObservation.JOB_NAME, job.getMetadata().getName())
                        .addNewOwnerReference()
                        .withController(true)
                        .withUid(job.getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("node")
                        .endSpec()
                        .withNewStatus()
                        .withPhase("Running")
                        .endStatus()
                        .build())
                .create();
        kube.writes();
        return pod;
    }
}
