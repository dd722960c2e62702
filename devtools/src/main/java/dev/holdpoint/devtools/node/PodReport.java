package dev.holdpoint.devtools.node;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * The part of a pod's status that its node owns.
 *
 * @param reason null unless the node ended the pod
 */
record PodReport(
        String phase, String reason, boolean initialized, List<ContainerStatus> init, List<ContainerStatus> main) {
    static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    boolean isReady() {
        return main.stream().allMatch(ContainerStatus::getReady);
    }

    /** A strategic merge keeps the conditions of others, such as the scheduler's. The UID guards against a namesake. */
    void send(KubernetesClient client, Pod pod, Instant started) {
        PodStatus status = new PodStatusBuilder()
                .withPhase(phase)
                .withReason(reason)
                .withStartTime(started.truncatedTo(ChronoUnit.SECONDS).toString())
                .withHostIP(PodFields.ADDRESS)
                .withPodIP(PodFields.ADDRESS)
                .withInitContainerStatuses(init)
                .withContainerStatuses(main)
                .withConditions(
                        condition("Initialized", initialized),
                        condition("ContainersReady", isReady()),
                        condition("Ready", isReady()))
                .build();
        client.resource(pod)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        client.getKubernetesSerialization()
                                .asJson(Map.of(
                                        "metadata",
                                        Map.of("uid", pod.getMetadata().getUid()),
                                        "status",
                                        status)));
    }

    private static PodCondition condition(String type, boolean holds) {
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(holds ? "True" : "False")
                .withLastTransitionTime(now())
                .build();
    }
}
