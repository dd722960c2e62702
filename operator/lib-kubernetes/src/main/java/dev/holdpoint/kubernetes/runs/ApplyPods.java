package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds and deletes the pods of apply runs, without ever signalling a running apply. */
final class ApplyPods {
    /**
     * A pod that ends starts none of its further containers, so there is no apply to wait for. A process that is told to
     * end in its first moments as number 1 of its container does not hear it, and the pod's own grace is that of an apply.
     */
    private static final long UNSTARTED_GRACE_SECONDS = 30;

    private static final Set<String> OVER = Set.of("Succeeded", "Failed");

    private final KubernetesClient client;

    ApplyPods(KubernetesClient client) {
        this.client = client;
    }

    void removeUnstarted(String changeUid, int round) {
        Map<String, String> labels = Map.of(RunLabels.CHANGE_UID, changeUid, RunLabels.ROUND, Integer.toString(round));
        for (Pod pod : list(labels)) {
            if (!JobObservation.rendererRan(pod)) {
                remove(pod, Optional.of(UNSTARTED_GRACE_SECONDS));
            }
        }
    }

    boolean removeFinished(String changeUid, int round) {
        Map<String, String> labels = Map.of(RunLabels.CHANGE_UID, changeUid, RunLabels.ROUND, Integer.toString(round));
        for (Pod pod : list(labels)) {
            if (OVER.contains(pod.getStatus().getPhase())) {
                remove(pod, Optional.empty());
            }
        }
        return list(labels).isEmpty();
    }

    /** Only as it was read: a pod that came back to life in between would be an apply that gets signalled. */
    private void remove(Pod pod, Optional<Long> grace) {
        try {
            DeleteOptions options = new DeleteOptionsBuilder()
                    .withNewPreconditions(
                            pod.getMetadata().getResourceVersion(),
                            pod.getMetadata().getUid())
                    .build();
            grace.ifPresent(options::setGracePeriodSeconds);
            client.raw(
                    "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/pods/"
                            + pod.getMetadata().getName(),
                    "DELETE",
                    options);
        } catch (KubernetesClientException e) {
            if (!KubeFailure.isConflict(e) && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw KubeFailure.of("remove the pod " + pod.getMetadata().getName(), e);
            }
        }
    }

    boolean exists(String podUid) {
        return list(Map.of()).stream()
                .anyMatch(pod -> podUid.equals(pod.getMetadata().getUid()));
    }

    private List<Pod> list(Map<String, String> labels) {
        return KubeFailure.of(
                "read pods in " + Namespaces.RUNS_APPLY,
                () -> client.pods()
                        .inNamespace(Namespaces.RUNS_APPLY)
                        .withLabels(labels)
                        .list()
                        .getItems());
    }
}
