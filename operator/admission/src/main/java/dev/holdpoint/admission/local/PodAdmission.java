package dev.holdpoint.admission.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.admission.policy.ControlPlaneUsers;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether policies would admit the pod of a Deployment or a Job. A dry run cannot tell: the installer may create no
 * pod, and the installed policies deny the image of an upgrade.
 */
public final class PodAdmission {
    private final List<AdmissionPolicy> policies;

    /** A policy that asks the authorizer is left out: R3 asks for an apply's grant, which no value affects. */
    public PodAdmission(List<AdmissionPolicy> policies) {
        this.policies = policies.stream()
                .filter(policy ->
                        policy.validations().stream().noneMatch(one -> one.cel().contains("authorizer.")))
                .toList();
    }

    /** The message with which the workload's pod would be denied; empty if it would be admitted. */
    public Optional<String> denial(JsonNode workload) {
        ObjectNode review = review(workload);
        return policies.stream()
                .filter(policy -> PolicyEvaluator.matches(policy, review.get("request")))
                .flatMap(policy -> denial(policy, review).stream())
                .findFirst();
    }

    private static Optional<String> denial(AdmissionPolicy policy, JsonNode review) {
        try {
            return PolicyEvaluator.denials(policy, review)
                    .map(Validation::message)
                    .findFirst();
        } catch (PolicyEvaluator.ExpressionFailure e) {
            return Optional.of("An expression of " + policy.name() + " fails: "
                    + e.getCause().getMessage());
        }
    }

    /** The request with which the controller manager creates the pod. */
    private static ObjectNode review(JsonNode workload) {
        ObjectNode review = JsonNodeFactory.instance.objectNode();
        ObjectNode request = review.putObject("request")
                .put("operation", "CREATE")
                .put("namespace", workload.at("/metadata/namespace").asText());
        request.putObject("resource").put("group", "").put("resource", "pods");
        request.putObject("userInfo").put("username", ControlPlaneUsers.CONTROLLER_MANAGER);
        ObjectNode pod = workload.at("/spec/template").deepCopy();
        pod.withObject("/metadata")
                .withArray("ownerReferences")
                .addObject()
                .put("kind", workload.path("kind").asText().equals("Job") ? "Job" : "ReplicaSet")
                .put("controller", true);
        return review.set("object", pod);
    }
}
