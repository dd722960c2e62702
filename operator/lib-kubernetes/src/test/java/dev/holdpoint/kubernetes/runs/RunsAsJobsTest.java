package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.RunsContract;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import org.junit.jupiter.api.AfterEach;

/** Jobs in front of the storage of an API server; the test does what the job controller and a kubelet would. */
class RunsAsJobsTest implements RunsContract, RunsContract.Cluster {
    private final KubeServer kube = new KubeServer();
    private final Runs runs = new KubeRuns(kube.client(), Orders.INSTALLATION, Orders.DESK, new OwnJobs());

    @AfterEach
    void close() {
        kube.close();
    }

    @Override
    public Cluster cluster() {
        return this;
    }

    @Override
    public Runs runs() {
        return runs;
    }

    @Override
    public RunRequest order(RunKind kind) {
        return Orders.order(kind);
    }

    @Override
    public String podOf(RunKind kind) {
        Job job = Orders.job(kube.client(), kind);
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(RunNames.namespace(kind))
                .withName("a-pod")
                .addToLabels(job.getSpec().getTemplate().getMetadata().getLabels())
                .addToLabels(JobObservation.JOB_NAME, job.getMetadata().getName())
                .addToLabels(RunLabels.CHANGE_UID, order(kind).change().uid)
                .addNewOwnerReference()
                .withController(true)
                .withUid(job.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withNewStatus()
                .withPhase("Pending")
                .endStatus()
                .build();
        return kube.client().resource(pod).create().getMetadata().getUid();
    }

    @Override
    public void podWorks(RunKind kind) {
        phase(
                new PodBuilder(pod(kind))
                        .editStatus()
                        .addNewInitContainerStatus()
                        .withName(RunPaths.RENDER_CONTAINER)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning()
                        .endRunning()
                        .endState()
                        .endInitContainerStatus()
                        .endStatus()
                        .build(),
                "Running");
    }

    @Override
    public void podEnds(RunKind kind) {
        phase(pod(kind), "Succeeded");
    }

    private Pod pod(RunKind kind) {
        return kube.client()
                .pods()
                .inNamespace(RunNames.namespace(kind))
                .withName("a-pod")
                .require();
    }

    private void phase(Pod pod, String phase) {
        pod.getStatus().setPhase(phase);
        kube.client().resource(pod).updateStatus();
    }
}
