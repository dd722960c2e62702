package dev.holdpoint.admission.canary;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.ReleaseCrds;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.kubernetes.KubeFailure;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads Holdpoint's CRDs from the API server, and in the API profile also its admission policies and their bindings.
 */
public final class InstalledRules {
    private static final String PREFIX = "holdpoint-";
    private static final String STATIC = ".static.k8s.io";

    /** Read as it is: a model of ours would drop what it does not know, and with it what might weaken a kind. */
    private static final ResourceDefinitionContext DEFINITIONS = new ResourceDefinitionContext.Builder()
            .withGroup("apiextensions.k8s.io")
            .withVersion("v1")
            .withKind("CustomResourceDefinition")
            .withPlural("customresourcedefinitions")
            .withNamespaced(false)
            .build();

    private final KubernetesClient client;
    private Optional<List<ValidatingAdmissionPolicy>> listed = Optional.empty();

    public InstalledRules(KubernetesClient client) {
        this.client = client;
    }

    public List<HasMetadata> read(Profile profile) {
        List<HasMetadata> all = new ArrayList<>(KubeFailure.of("read the kinds", this::kinds));
        if (profile == Profile.API) {
            all.addAll(KubeFailure.of("read the admission rules", this::policies));
        }
        return all;
    }

    /** What is wrong with them as they stand there. */
    public List<RuleTrouble> troubles(List<HasMetadata> rules, Profile profile) {
        List<RuleTrouble> troubles = new ArrayList<>(RuleText.troubles(json(rules), profile));
        rules.stream()
                .filter(rule -> rule.getMetadata().getDeletionTimestamp() != null)
                .forEach(
                        rule -> troubles.add(
                                RuleTrouble.of(
                                        rule.getMetadata().getName(),
                                        rule.getKind() + " "
                                                + rule.getMetadata().getName()
                                                + " was deleted, and only its finalizer keeps it in force; docs/operate/two-person-operations.md says how to bring it back")));
        return troubles;
    }

    /** Rules that are objects of the API and bear names of files: with them, nobody would look for ours. */
    public List<String> pretenders() {
        return KubeFailure.of(
                "read the admission rules",
                () -> allPolicies().stream()
                        .map(rule -> rule.getMetadata().getName())
                        .filter(name -> name.endsWith(STATIC))
                        .toList());
    }

    private List<GenericKubernetesResource> kinds() {
        return ReleaseCrds.names().stream()
                .map(name -> Optional.ofNullable(client.genericKubernetesResources(DEFINITIONS)
                        .withName(name)
                        .get()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Listed once for each instance, which serves one check. */
    private List<ValidatingAdmissionPolicy> allPolicies() {
        if (listed.isEmpty()) {
            listed = Optional.of(
                    client.resources(ValidatingAdmissionPolicy.class).list().getItems());
        }
        return listed.get();
    }

    private List<HasMetadata> policies() {
        return Stream.concat(
                        allPolicies().stream(),
                        client.resources(ValidatingAdmissionPolicyBinding.class).list().getItems().stream())
                .filter(rule -> rule.getMetadata().getName().startsWith(PREFIX)
                        && !rule.getMetadata().getName().endsWith(STATIC))
                .map(HasMetadata.class::cast)
                .toList();
    }

    public List<JsonNode> json(List<HasMetadata> rules) {
        return rules.stream()
                .map(rule -> client.getKubernetesSerialization().convertValue(rule, JsonNode.class))
                .toList();
    }
}
