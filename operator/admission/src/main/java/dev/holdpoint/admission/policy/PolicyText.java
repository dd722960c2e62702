package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import dev.holdpoint.api.Holdpoint;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

/** Rules as YAML for the API server: a ValidatingAdmissionPolicy and its binding each. */
public final class PolicyText {
    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build());

    private PolicyText() {}

    /** All rules of an installation as one stream of YAML documents. */
    public static String yaml(PolicyValues values, Profile profile) {
        if (profile == Profile.STATIC && values.hardening() == Hardening.Audit) {
            throw new IllegalArgumentException(
                    "the static profile always enforces cluster hardening, because the canary cannot read its files; remove `hardening: Audit`");
        }
        return Policies.of(values).stream()
                .map(policy -> yaml(policy, profile, values.hardening()))
                .collect(Collectors.joining());
    }

    /** One policy and its bindings, with cluster hardening enforced. */
    public static String yaml(AdmissionPolicy policy, Profile profile) {
        return yaml(policy, profile, Hardening.Enforce);
    }

    /** One policy and its bindings. */
    public static String yaml(AdmissionPolicy policy, Profile profile, Hardening mode) {
        String text = write(policyObject(policy, profile));
        if (!Hardening.splits(policy.id())) {
            return text
                    + write(bindingObject(
                            policy, profile, Hardening.OPENINGS.containsKey(policy.id()) ? mode : Hardening.Enforce));
        }
        ObjectNode cluster = bindingObject(policy, profile, mode);
        cluster.withObject("/metadata").put("name", profile.name(Hardening.binding(policy.id())));
        return text
                + write(inKubeSystem(bindingObject(policy, profile, Hardening.Enforce), "NotIn"))
                + write(inKubeSystem(cluster, "In"));
    }

    /** Reads a ValidatingAdmissionPolicy of the API profile that this class wrote, as Helm renders it. */
    public static AdmissionPolicy read(JsonNode object) {
        JsonNode spec = object.path("spec");
        return new AdmissionPolicy(
                object.at("/metadata/name").asText().replaceFirst("^holdpoint-", ""),
                object.at("/metadata/annotations/holdpoint.dev~1stops").asText(),
                texts(spec.at("/matchConstraints/namespaceSelector/matchExpressions/0/values")),
                spec.at("/matchConstraints/resourceRules")
                        .valueStream()
                        .map(rule -> new Resources(
                                rule.at("/apiGroups/0").asText(),
                                texts(rule.path("resources")),
                                texts(rule.path("operations"))))
                        .toList(),
                readNamed(spec.path("matchConditions")),
                readNamed(spec.path("variables")),
                spec.path("validations")
                        .valueStream()
                        .map(one -> new Validation(
                                one.path("expression").asText(),
                                one.path("message").asText()))
                        .toList());
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static List<Named> readNamed(JsonNode list) {
        return list.valueStream()
                .map(one -> new Named(
                        one.path("name").asText(), one.path("expression").asText()))
                .toList();
    }

    private static ObjectNode inKubeSystem(ObjectNode binding, String operator) {
        ObjectNode match = binding.withObject("/spec/matchResources").put("matchPolicy", "Equivalent");
        ObjectNode expression = match.putObject("namespaceSelector")
                .putArray("matchExpressions")
                .addObject()
                .put("key", "kubernetes.io/metadata.name")
                .put("operator", operator);
        list(expression, "values", List.of(Hardening.KUBE_SYSTEM));
        match.putObject("objectSelector");
        return binding;
    }

    private static String write(ObjectNode object) {
        try {
            return YAML.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode object(String kind, AdmissionPolicy policy, Profile profile) {
        ObjectNode object = YAML.createObjectNode();
        object.put("apiVersion", "admissionregistration.k8s.io/v1").put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", profile.name(policy));
        if (profile == Profile.API) {
            // No rule may judge whoever deletes rules. One that is deleted stays in force until this is taken off: a
            // `kubectl
            // delete -f` takes nothing away.
            metadata.putArray("finalizers").add(Holdpoint.GROUP + "/uninstall");
        }
        metadata.putObject("labels").put("app.kubernetes.io/part-of", "holdpoint");
        metadata.putObject("annotations").put("holdpoint.dev/stops", policy.stops());
        return object;
    }

    private static ObjectNode policyObject(AdmissionPolicy policy, Profile profile) {
        ObjectNode object = object("ValidatingAdmissionPolicy", policy, profile);
        ObjectNode spec = object.putObject("spec").put("failurePolicy", "Fail");
        ObjectNode match = spec.putObject("matchConstraints").put("matchPolicy", "Equivalent");
        // What the API server would add by itself is said here, so that what is applied is what is stored.
        ObjectNode where = match.putObject("namespaceSelector");
        if (!policy.namespaces().isEmpty()) {
            ObjectNode named = where.putArray("matchExpressions")
                    .addObject()
                    .put("key", "kubernetes.io/metadata.name")
                    .put("operator", "In");
            list(named, "values", policy.namespaces());
        }
        match.putObject("objectSelector");
        ArrayNode rules = match.putArray("resourceRules");
        policy.resources().forEach(resources -> rule(rules.addObject(), resources));
        named(spec, "matchConditions", policy.when());
        named(spec, "variables", policy.variables());
        ArrayNode validations = spec.putArray("validations");
        for (Validation validation : policy.validations()) {
            validations
                    .addObject()
                    .put("expression", validation.cel())
                    .put("message", validation.message())
                    .put("reason", "Forbidden");
        }
        return object;
    }

    private static void rule(ObjectNode rule, Resources resources) {
        list(rule, "apiGroups", List.of(resources.group()));
        list(rule, "apiVersions", List.of("*"));
        list(rule, "operations", resources.operations());
        list(rule, "resources", resources.plurals());
        rule.put("scope", "*");
    }

    private static void list(ObjectNode parent, String name, List<String> values) {
        ArrayNode array = parent.putArray(name);
        values.forEach(array::add);
    }

    private static void named(ObjectNode spec, String field, List<Named> expressions) {
        if (expressions.isEmpty()) {
            return;
        }
        ArrayNode array = spec.putArray(field);
        for (Named named : expressions) {
            array.addObject().put("name", named.name()).put("expression", named.cel());
        }
    }

    private static ObjectNode bindingObject(AdmissionPolicy policy, Profile profile, Hardening mode) {
        ObjectNode object = object("ValidatingAdmissionPolicyBinding", policy, profile);
        ObjectNode spec = object.putObject("spec").put("policyName", profile.name(policy));
        list(spec, "validationActions", List.of(mode.action(), "Audit"));
        return object;
    }
}
