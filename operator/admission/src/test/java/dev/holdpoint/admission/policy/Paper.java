package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.local.PolicyEvaluator;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A rule asked about one request, on paper: its expressions with the macros and functions that the API server gives them, and
 * no API server. The attack suite plays the same on a real one; here it takes no minutes. Where R3 asks who may, everybody may.
 */
final class Paper {
    /** A question to the API server's authorizer; the name that it is about is still worked out, and may fail. */
    private static final Pattern AUTHORIZER = Pattern.compile("authorizer\\..*\\.name\\(([^)]*)\\).*\\.allowed\\(\\)");

    private static final YAMLMapper YAML = new YAMLMapper();

    /** What is installed. */
    static final String IMAGE = "localhost/holdpoint@sha256:" + "1".repeat(64);

    /** ada and ben are two people, and whoever installs is called installer. */
    static final PolicyValues VALUES = new PolicyValues(
            List.of("installer"),
            List.of(),
            List.of(IMAGE),
            "",
            List.of("joiner", "kubernetes.io/kube-apiserver-client=authenticator"),
            List.of("identity", "engine=kyverno"));

    private Paper() {}

    /**
     * One write.
     *
     * @param who a user name; with {@code CN=} before it, whoever has a certificate that says so, and with {@code JWT=} whoever
     *     an identity provider calls so
     * @param resource as {@code apps/deployments}; without a group for those that have none
     * @param namespace empty for what is in none
     * @param before YAML, empty for a creation
     * @param after YAML, empty for a deletion
     */
    record Write(String who, String resource, String namespace, String before, String after) {
        private String group() {
            return resource.contains("/") ? resource.substring(0, resource.indexOf('/')) : "";
        }

        private String plural() {
            return resource.substring(resource.indexOf('/') + 1);
        }

        private String operation() {
            return before.isEmpty() ? "CREATE" : after.isEmpty() ? "DELETE" : "UPDATE";
        }

        private JsonNode review() {
            // An account comes with a token that the API server issued to its pod, and a person by a certificate.
            boolean inPod = who.startsWith("system:serviceaccount:");
            Map<String, Object> extra = new HashMap<>(Map.of(
                    "authentication.kubernetes.io/credential-id",
                    List.of(inPod || who.startsWith("JWT=") ? "JTI=1" : "X509SHA256=1")));
            if (inPod) {
                extra.put("authentication.kubernetes.io/pod-uid", List.of("1"));
            }
            Map<String, Object> user =
                    new HashMap<>(Map.of("username", who.replaceFirst("^(CN|JWT)=", ""), "extra", extra));
            if (List.of("ada", "ben").contains(who)) {
                user.put("groups", List.of("holdpoint-breakglass"));
            } else if (who.startsWith("system:node:")) {
                user.put("groups", List.of("system:nodes"));
            }
            JsonNode object = tree(before.isEmpty() ? after : before);
            Map<String, Object> request = new HashMap<>(Map.of(
                    "operation", operation(),
                    "resource", Map.of("group", group(), "resource", plural()),
                    "userInfo", user,
                    "namespace", namespace,
                    "name", object.at("/metadata/name").asText()));
            return YAML.valueToTree(Map.of("request", request, "oldObject", tree(before), "object", tree(after)));
        }
    }

    static AdmissionPolicy rule(String id) {
        return Policies.of(VALUES).stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** What the writer is told by this rule: empty when it lets the write pass, or does not look at it. */
    static String answer(String rule, Write write) {
        return answer(rule(rule), write);
    }

    static String answer(AdmissionPolicy policy, Write write) {
        JsonNode review = write.review();
        return PolicyEvaluator.matches(policy, review.get("request"))
                ? denied(policy, review).map(Validation::message).findFirst().orElse("")
                : "";
    }

    /** The validations that deny a request. An expression that fails throws, so that no test takes it for a denial. */
    static Stream<Validation> denied(AdmissionPolicy policy, JsonNode review) {
        List<Validation> permitted = policy.validations().stream()
                .map(one -> new Validation(AUTHORIZER.matcher(one.cel()).replaceAll("($1.size() >= 0)"), one.message()))
                .toList();
        return PolicyEvaluator.denials(
                new AdmissionPolicy(
                        policy.id(),
                        policy.stops(),
                        policy.namespaces(),
                        policy.resources(),
                        policy.when(),
                        policy.variables(),
                        permitted),
                review);
    }

    private static JsonNode tree(String yaml) {
        try {
            return yaml.isEmpty() ? NullNode.getInstance() : YAML.readTree(yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(yaml, e);
        }
    }
}
