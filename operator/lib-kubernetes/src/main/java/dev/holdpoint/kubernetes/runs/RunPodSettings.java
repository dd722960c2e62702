package dev.holdpoint.kubernetes.runs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Installation;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The chart's values below {@code runs}, which apply to every run pod. The admission policies pin the node selector and the
 * affinity, because the node that gets a pod gets its tokens.
 *
 * @param affinity null for none
 * @param priorityClassName null for the cluster's default
 * @param resources of the containers that start the engine
 */
record RunPodSettings(
        Map<String, String> nodeSelector,
        Affinity affinity,
        List<Toleration> tolerations,
        String priorityClassName,
        List<LocalObjectReference> imagePullSecrets,
        Map<String, String> podLabels,
        Map<String, String> podAnnotations,
        ResourceRequirements resources,
        ResourceRequirements sidecarResources) {
    private static final RunPodSettings NONE = new RunPodSettings(null, null, null, null, null, null, null, null, null);

    RunPodSettings {
        nodeSelector = Objects.requireNonNullElse(nodeSelector, Map.of());
        tolerations = Objects.requireNonNullElse(tolerations, List.of());
        imagePullSecrets = Objects.requireNonNullElse(imagePullSecrets, List.of());
        podLabels = Objects.requireNonNullElse(podLabels, Map.of());
        podAnnotations = Objects.requireNonNullElse(podAnnotations, Map.of());
        resources = Objects.requireNonNullElseGet(resources, ResourceRequirements::new);
        sidecarResources = Objects.requireNonNullElseGet(sidecarResources, ResourceRequirements::new);
    }

    /** @throws Stalled if the installation's JSON has an unknown field or a wrong type */
    static RunPodSettings of(Installation installation) {
        return parse(installation.runPods());
    }

    /** @param json see {@link Installation#runPods} */
    static RunPodSettings parse(String json) {
        if (json.isEmpty()) {
            return NONE;
        }
        try {
            return new ObjectMapper().readValue(json, RunPodSettings.class);
        } catch (JsonProcessingException e) {
            throw new Stalled(
                    Installation.RUN_PODS + " cannot be read: "
                            + field(e) + " is unknown or has the wrong type"
                            + "; correct the chart's values below `runs` and install again",
                    e);
        }
    }

    private static String field(JsonProcessingException failure) {
        List<JsonMappingException.Reference> path =
                failure instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
        return path.stream()
                .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                .collect(Collectors.joining("", "runs", ""));
    }

    /** Adds everything but the resources to the Job's pod, and returns the same Job. Holdpoint's labels and annotations win. */
    Job applyTo(Job job) {
        ObjectMeta metadata = job.getSpec().getTemplate().getMetadata();
        metadata.setLabels(merged(podLabels, merged(InjectionOptOut.labels(), metadata.getLabels())));
        metadata.setAnnotations(
                merged(podAnnotations, merged(InjectionOptOut.annotations(), metadata.getAnnotations())));
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        pod.getNodeSelector().putAll(nodeSelector);
        pod.setAffinity(affinity);
        pod.getTolerations().addAll(tolerations);
        pod.setPriorityClassName(priorityClassName);
        pod.getImagePullSecrets().addAll(imagePullSecrets);
        return job;
    }

    private static Map<String, String> merged(Map<String, String> defaults, Map<String, String> own) {
        Map<String, String> all = new LinkedHashMap<>(own);
        defaults.forEach(all::putIfAbsent);
        return all;
    }
}
