package dev.holdpoint.kubernetes.runs;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks node autoscalers not to evict a run. An apply pod is created with these annotations. A plan pod gets them once it has
 * worked for a while: an idle pod of the warm pool must not keep a node, and GKE Autopilot gives a pod that is created with them
 * a special node.
 */
final class DisruptionOptOut {
    static final Map<String, String> ANNOTATIONS =
            Map.of("cluster-autoscaler.kubernetes.io/safe-to-evict", "false", "karpenter.sh/do-not-disrupt", "true");

    /** A shorter plan is cheaper to repeat than to protect. */
    private static final Duration LONG_PLAN = Duration.ofSeconds(30);

    private static final int MAX_REMEMBERED = 1000;
    private static final Logger LOG = LoggerFactory.getLogger(DisruptionOptOut.class);

    private final KubernetesClient client;
    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    DisruptionOptOut(KubernetesClient client) {
        this.client = client;
    }

    boolean isDue(Pod pod, Instant workingSince, Instant now) {
        return pod.getStatus() != null
                && "Running".equals(pod.getStatus().getPhase())
                && !now.isBefore(workingSince.plus(LONG_PLAN))
                && !tried.contains(pod.getMetadata().getUid());
    }

    /** Tries once for each pod. The plan goes on if that fails. */
    void protectPlan(Pod pod, Instant workingSince, Instant now) {
        if (tried.size() > MAX_REMEMBERED) {
            tried.clear();
        }
        if (!isDue(pod, workingSince, now) || !tried.add(pod.getMetadata().getUid())) {
            return;
        }
        String patch =
                client.getKubernetesSerialization().asJson(Map.of("metadata", Map.of("annotations", ANNOTATIONS)));
        try {
            client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "pod={} is not protected from autoscalers: {}",
                    pod.getMetadata().getName(),
                    e.getMessage());
        }
    }
}
