package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.kubernetes.runs.SampleRuns;
import dev.holdpoint.ports.run.RunLabels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether the cluster's present nodes can take Holdpoint's pods. An autoscaler may add others, so the results are warnings. */
record NodeCheck(KubernetesClient client, ChartValues values) {
    private static final double GIB = 1 << 30;

    /** A warning for each node selector that matches no node. */
    List<String> selectors() {
        List<Node> nodes = ClusterObjects.permitted(
                        "list the nodes", () -> client.nodes().list().getItems())
                .orElse(List.of());
        return Stream.of("nodeSelector", "runs.nodeSelector")
                .filter(name -> !nodes.isEmpty() && nodes.stream().noneMatch(node -> hasLabels(node, value(name))))
                .map(name -> "no node matches " + name + " " + value(name) + " in " + values.file()
                        + ". Pods wait until one does (docs/install/cluster-settings.md#placement).")
                .toList();
    }

    /**
     * Plans need far less memory, so without this warning a small cluster would show the problem only after the first approval.
     *
     * @param runPods the rendered operator's settings for runs
     */
    Optional<String> roomForApplies(String runPods) {
        long needed = SampleRuns.applyMemory(runPods);
        return ClusterObjects.permitted("list the nodes and their pods", () -> mostFree(needed))
                .filter(free -> free < needed)
                .map(free -> String.format(
                        Locale.ROOT,
                        "an apply requests %.1f GiB of memory, and no node for runs has more than %.1f GiB unrequested."
                                + " Without an autoscaler, add a node or lower runs.resources (docs/install/cluster-settings.md#resources).",
                        needed / GIB,
                        Math.floor(free / GIB * 10) / 10));
    }

    /** Stops at the first node that has enough, so that a large cluster's pods are not all listed. */
    private long mostFree(long enough) {
        long most = 0;
        for (Node node : client.nodes().list().getItems()) {
            long allocatable =
                    node.getStatus() == null ? 0 : memory(node.getStatus().getAllocatable());
            if (most < enough && allocatable > most && takesRuns(node)) {
                most = Math.max(most, allocatable - requested(node));
            }
        }
        return most;
    }

    private boolean takesRuns(Node node) {
        NodeSpec spec = Objects.requireNonNullElseGet(node.getSpec(), NodeSpec::new);
        return hasLabels(node, value("runs.nodeSelector"))
                && !Boolean.TRUE.equals(spec.getUnschedulable())
                && spec.getTaints().stream().allMatch(this::isTolerated);
    }

    private boolean isTolerated(Taint taint) {
        return taint.getEffect().equals("PreferNoSchedule")
                || value("runs.tolerations")
                        .valueStream()
                        .anyMatch(toleration -> List.of("", taint.getKey())
                                        .contains(toleration.path("key").asText())
                                && List.of("", taint.getEffect())
                                        .contains(toleration.path("effect").asText())
                                && (toleration.path("operator").asText().equals("Exists")
                                        || toleration
                                                .path("value")
                                                .asText()
                                                .equals(Objects.requireNonNullElse(taint.getValue(), ""))));
    }

    private static boolean hasLabels(Node node, JsonNode selector) {
        return selector.propertyStream()
                .allMatch(label -> label.getValue()
                        .asText()
                        .equals(node.getMetadata().getLabels().get(label.getKey())));
    }

    /** Other runs do not count: they end, and the warm pool gives way. */
    private long requested(Node node) {
        return client
                .pods()
                .inAnyNamespace()
                .withField("spec.nodeName", node.getMetadata().getName())
                .list()
                .getItems()
                .stream()
                .filter(pod -> !pod.getMetadata().getLabels().containsKey(RunLabels.KIND))
                .filter(pod -> pod.getStatus() == null
                        || !Arrays.asList("Succeeded", "Failed")
                                .contains(pod.getStatus().getPhase()))
                .flatMap(pod -> Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream()
                                .filter(sidecar -> "Always".equals(sidecar.getRestartPolicy()))))
                .map(Container::getResources)
                .filter(Objects::nonNull)
                .mapToLong(resources -> memory(resources.getRequests()))
                .sum();
    }

    private JsonNode value(String name) {
        return values.tree().at("/" + name.replace('.', '/'));
    }

    private static long memory(Map<String, Quantity> quantities) {
        return quantities.containsKey("memory")
                ? quantities.get("memory").getNumericalAmount().longValue()
                : 0;
    }
}
