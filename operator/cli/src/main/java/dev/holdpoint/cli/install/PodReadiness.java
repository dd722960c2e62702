package dev.holdpoint.cli.install;

import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.kubernetes.KubeFailure;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says why Holdpoint's pods are not ready, and whether waiting can help. */
record PodReadiness(KubernetesClient client, RenderedChart chart) {
    /** Helm writes the policies after the Deployments, and the Secrets come later still. Kubernetes retries with pauses. */
    private static final Duration RETRIES = Duration.ofSeconds(90);

    private static final int CRASH_LOOP = 3;

    /** The answers of a registry or a runtime that a retry does not change, unlike a timeout or a rate limit. */
    private static final Pattern BAD_IMAGE = Pattern.compile(
            "InvalidImageName|ErrImageNeverPull|ImagePull.*(?i:not found|manifest unknown|unauthorized|denied|forbidden"
                    + "|authorization failed|no such host|x509|no match for platform|HTTP response to HTTPS)");

    Optional<Obstacle> obstacle() {
        return Obstacle.worst(chart.deployments().stream()
                .map(one -> role(
                        one.at("/metadata/namespace").asText(),
                        one.at("/metadata/name").asText())));
    }

    private Optional<Obstacle> role(String namespace, String name) {
        Deployment deployment = KubeFailure.of(
                "read the Deployment " + name,
                () -> client.apps()
                        .deployments()
                        .inNamespace(namespace)
                        .withName(name)
                        .require());
        DeploymentStatus status = Objects.requireNonNullElseGet(deployment.getStatus(), DeploymentStatus::new);
        String subject = "the " + name;
        Optional<Obstacle> starting = Optional.of(Obstacle.temporary(subject + " is starting"));
        if (!Objects.equals(
                status.getObservedGeneration(), deployment.getMetadata().getGeneration())) {
            return starting;
        }
        if (Stream.of(status.getReplicas(), status.getUpdatedReplicas(), status.getReadyReplicas())
                .allMatch(deployment.getSpec().getReplicas()::equals)) {
            return Optional.empty();
        }
        // Older pods may have the very fault that this run corrects.
        Optional<Pod> updated = Objects.requireNonNullElse(status.getUpdatedReplicas(), 0) == 0
                ? Optional.empty()
                : newestPod(namespace, name);
        return status.getConditions().stream()
                .filter(it -> it.getType().equals("ReplicaFailure"))
                .map(it -> new Obstacle(
                        subject + " cannot create its pod: " + it.getMessage(),
                        "correct the quota, policy or webhook that is named here; no webhook may add containers or variables to Holdpoint's pods",
                        RETRIES))
                .findFirst()
                .or(() -> updated.flatMap(pod -> pod(subject, pod)))
                .or(() -> starting);
    }

    private Optional<Pod> newestPod(String namespace, String role) {
        var pods = client.pods().inNamespace(namespace).withLabel("app.kubernetes.io/name", role);
        // A dedicated installer may not read pods, and gets no details.
        return ClusterObjects.permitted("list the pods of the " + role, pods::list).stream()
                .flatMap(list -> list.getItems().stream())
                .filter(pod -> !pod.isMarkedForDeletion())
                .max(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()));
    }

    private Optional<Obstacle> pod(String subject, Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(it ->
                        it.getType().equals("PodScheduled") && it.getStatus().equals("False"))
                // An autoscaler may add a node.
                .map(it -> Obstacle.temporary(subject + " has no node: " + it.getMessage()))
                .findFirst()
                .or(() -> Obstacle.worst(Stream.concat(
                                pod.getStatus().getInitContainerStatuses().stream(),
                                pod.getStatus().getContainerStatuses().stream())
                        .map(it -> container(subject, pod.getMetadata(), it))));
    }

    private Optional<Obstacle> container(String subject, ObjectMeta pod, ContainerStatus container) {
        if (container.getRestartCount() >= CRASH_LOOP && container.getState().getRunning() == null) {
            return Optional.of(new Obstacle(
                    subject + " keeps crashing" + lastExit(container) + lastLogLine(pod, container),
                    "correct the cause that `kubectl logs -n " + pod.getNamespace() + " " + pod.getName() + " -c "
                            + container.getName() + "` shows; Kubernetes restarts the container within five minutes",
                    Duration.ZERO));
        }
        return Optional.ofNullable(container.getState().getWaiting())
                .filter(waiting -> waiting.getMessage() != null)
                .map(waiting -> {
                    String why = subject + " cannot start (" + waiting.getReason() + "): " + waiting.getMessage();
                    if (BAD_IMAGE.matcher(why).find()) {
                        return new Obstacle(
                                why,
                                "correct `image` in values.yaml, or for a private registry set `imagePullSecrets` and create that Secret in "
                                        + pod.getNamespace(),
                                Duration.ZERO);
                    }
                    return "CreateContainerConfigError".equals(waiting.getReason())
                            ? new Obstacle(why, "create the object that is named here, or correct values.yaml", RETRIES)
                            : Obstacle.temporary(why);
                });
    }

    private static String lastExit(ContainerStatus container) {
        return Optional.ofNullable(container.getLastState())
                .map(state -> state.getTerminated())
                .map(end -> " (" + end.getReason() + ", exit code " + end.getExitCode() + ")")
                .orElse("");
    }

    private String lastLogLine(ObjectMeta pod, ContainerStatus container) {
        try {
            String log = client.raw("/api/v1/namespaces/" + pod.getNamespace() + "/pods/" + pod.getName()
                    + "/log?tailLines=100&container=" + container.getName());
            // The frames of a stack trace are indented.
            return Stream.ofNullable(log)
                    .flatMap(String::lines)
                    .filter(line -> line.matches("\\S.*"))
                    .reduce((first, second) -> second)
                    .map(line -> ": " + line)
                    .orElse("");
        } catch (KubernetesClientException e) {
            return "; its log cannot be read";
        }
    }
}
