package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PodDenialsTest {
    private static final Instant CREATED = Instant.parse("2026-11-20T12:00:00Z");
    private static final Job JOB = new JobBuilder()
            .withNewMetadata()
            .withNamespace("holdpoint-runs-plan")
            .withName("plan-1")
            .withUid("job-1")
            .withCreationTimestamp(CREATED.toString())
            .endMetadata()
            .build();

    private final KubeServer kube = new KubeServer();

    @AfterEach
    void close() {
        kube.close();
    }

    @Test
    void the_api_servers_answer_is_the_cause_once_the_first_attempts_are_over() {
        failed(
                "Error creating: pods \"plan-1-x7k2p\" is forbidden: admission webhook \"inject.example\" denied the request");

        assertThat(after(2)).isEmpty();
        assertThat(after(8))
                .hasValue(new Runs.Unstarted("admission webhook \"inject.example\" denied the request", true));
    }

    @Test
    void a_full_quota_passes_by_itself() {
        failed("Error creating: pods \"plan-1-x7k2p\" is forbidden: exceeded quota: runs");

        assertThat(after(8)).hasValue(new Runs.Unstarted("exceeded quota: runs", false));
    }

    @Test
    void without_an_event_the_job_is_named() {
        assertThat(after(8)).hasValue(new Runs.Unstarted("the cluster has created no pod for the Job plan-1", false));
    }

    private Optional<Runs.Unstarted> after(int seconds) {
        return new PodDenials(kube.client(), InstantSource.fixed(CREATED.plusSeconds(seconds))).of(JOB);
    }

    private void failed(String message) {
        kube.client()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withNamespace("holdpoint-runs-plan")
                        .withName("plan-1.1")
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withUid("job-1")
                        .endInvolvedObject()
                        .withReason("FailedCreate")
                        .withMessage(message)
                        .build())
                .create();
    }
}
