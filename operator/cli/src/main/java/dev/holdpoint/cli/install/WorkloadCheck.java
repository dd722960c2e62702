package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.kubernetes.KubeFailure;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Consumer;

/** Asks the API server, by dry runs, whether it accepts the new Deployments and the pod spec of runs. It creates no pod. */
public record WorkloadCheck(KubernetesClient client, ChartValues values, Consumer<String> warn) {
    /** Stands in for a namespace that the chart has yet to create. */
    private static final String STAND_IN = "default";

    /** @throws UserError if Helm would fail midway, or a role or a run would get no pod */
    public void require(RenderedChart chart) {
        priorityClass("priorityClassName");
        priorityClass("runs.priorityClassName");
        for (JsonNode deployment : chart.deployments()) {
            String namespace = deployment.at("/metadata/namespace").asText();
            boolean exists =
                    ClusterObjects.find(client, Namespace.class, namespace).isPresent();
            dryRun(RenderedChart.subject(deployment), exists ? deployment : standIn(deployment), exists);
        }
        // All kinds of runs take the same values.
        JsonNode run = chart.runs().getFirst();
        dryRun(RenderedChart.subject(run), standIn(run), false);
    }

    /** The API server looks for the class only when a pod is created. */
    private void priorityClass(String value) {
        String name = values.tree().at("/" + value.replace('.', '/')).asText("");
        if (name.isEmpty()) {
            return;
        }
        var reading = new ResourceAttributesBuilder()
                .withVerb("get")
                .withGroup("scheduling.k8s.io")
                .withResource("priorityclasses")
                .withName(name)
                .build();
        if (!KubeFailure.of("check your permissions", () -> ClusterObjects.may(client, reading))) {
            warn.accept("you may not read the PriorityClass " + name + " of " + value
                    + ". If it does not exist, Kubernetes creates no pods that name it.");
        } else if (ClusterObjects.find(client, PriorityClass.class, name).isEmpty()) {
            throw UserError.badInput(values.file() + ": " + value + " is " + name
                    + ", and the cluster has no such PriorityClass. Nothing was changed. Create the class, or choose one of"
                    + " `kubectl get priorityclasses`.");
        }
    }

    /** A Deployment with the workload's pod. Only the operator may create the Job of a run. */
    private static JsonNode standIn(JsonNode workload) {
        ObjectNode deployment =
                Mappers.JSON.createObjectNode().put("apiVersion", "apps/v1").put("kind", "Deployment");
        deployment.putObject("metadata").put("name", "holdpoint-dry-run").put("namespace", STAND_IN);
        ObjectNode pod = workload.at("/spec/template").deepCopy();
        pod.withObject("/spec").remove(List.of("restartPolicy", "activeDeadlineSeconds"));
        pod.withObject("/metadata/labels").put("holdpoint.dev/dry-run", "true");
        deployment.withObject("/spec/selector/matchLabels").put("holdpoint.dev/dry-run", "true");
        deployment.withObject("/spec").set("template", pod);
        return deployment;
    }

    /** @param inPlace false for a stand-in, which the rules of another namespace may refuse without any consequence */
    private void dryRun(String subject, JsonNode deployment, boolean inPlace) {
        var resource = client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Deployment.class))
                .inNamespace(deployment.at("/metadata/namespace").asText())
                .resource(Mappers.JSON.convertValue(deployment, GenericKubernetesResource.class));
        try {
            var request = resource.dryRun().fieldValidation(Validation.STRICT);
            if (inPlace && resource.get() != null) {
                request.update();
            } else {
                request.create();
            }
        } catch (KubernetesClientException e) {
            List<String> faults = faults(e);
            if (!faults.isEmpty()) {
                throw UserError.badInput(
                        "with " + values.file() + ", the API server would refuse the pods of " + subject + ":\n  "
                                + String.join("\n  ", faults) + "\nNothing was changed. Correct the values.");
            }
            if (inPlace || !isDenial(e)) {
                throw KubeFailure.of("dry-run the Deployment of " + subject, e);
            }
        }
    }

    /** A webhook that names no code answers 400. */
    private static boolean isDenial(KubernetesClientException e) {
        return e.getCode() == HttpURLConnection.HTTP_BAD_REQUEST
                || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                || KubeFailure.isInvalid(e);
    }

    /** The invalid or unknown fields. A denial by a policy or a webhook names none. */
    private static List<String> faults(KubernetesClientException e) {
        Status status = e.getStatus();
        if (status == null) {
            return List.of();
        }
        if ("BadRequest".equals(status.getReason())) {
            return List.of(status.getMessage());
        }
        return status.getDetails() == null
                ? List.of()
                : status.getDetails().getCauses().stream()
                        .filter(cause -> cause.getField() != null)
                        .map(cause ->
                                cause.getField().replaceFirst("^spec[.]template[.]", "") + ": " + cause.getMessage())
                        .toList();
    }
}
