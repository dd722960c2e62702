package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunEventsTest {
    private static PodBuilder running() {
        return new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withNodeName("one")
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .endStatus();
    }

    @Test
    void an_address_or_a_container_that_ends_well_wakes_nobody() {
        Pod later = running()
                .editStatus()
                .withPodIP("10.0.0.7")
                .addNewContainerStatus()
                .withNewState()
                .withNewTerminated()
                .withExitCode(0)
                .withReason("Completed")
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();

        assertThat(RunEvents.progress(later))
                .isEqualTo(RunEvents.progress(running().build()));
    }

    @Test
    void a_node_an_end_a_deletion_a_killed_container_and_a_missing_image_each_wake_the_change() {
        List<Pod> pods = List.of(
                running().build(),
                running().editSpec().withNodeName(null).endSpec().build(),
                running().editStatus().withPhase("Failed").endStatus().build(),
                running()
                        .editMetadata()
                        .withDeletionTimestamp("2026-11-20T12:00:00Z")
                        .endMetadata()
                        .build(),
                running()
                        .editStatus()
                        .addNewContainerStatus()
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(137)
                        .withReason("OOMKilled")
                        .endTerminated()
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build(),
                running()
                        .editStatus()
                        .addNewInitContainerStatus()
                        .withNewState()
                        .withNewWaiting("not found", "ErrImagePull")
                        .endState()
                        .endInitContainerStatus()
                        .endStatus()
                        .build());

        assertThat(pods.stream().map(RunEvents::progress)).doesNotHaveDuplicates();
    }
}
