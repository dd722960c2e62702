package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RuleTextTest {
    private static final PolicyValues INSTALLED = new PolicyValues(
            List.of("ada@example.com", "system:serviceaccount:argocd:argocd"),
            List.of(),
            List.of("registry.example/holdpoint@sha256:" + "a".repeat(64)),
            "b".repeat(64),
            List.of(),
            List.of("pod-identity-webhook"));

    private List<JsonNode> stored;

    @BeforeEach
    void install() {
        stored = RuleText.objects(INSTALLED, Profile.API);
    }

    private ObjectNode spec(String kind, String name) {
        return (ObjectNode) stored.stream()
                .filter(object -> object.path("kind").asText().equals(kind)
                        && object.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow()
                .path("spec");
    }

    @Test
    void what_an_installation_chose_is_no_change() {
        assertThat(RuleText.problems(stored, Profile.API)).isEmpty();
    }

    /** The CLI is upgraded first, so {@code doctor} reads policies that have the previous release's messages. */
    @Test
    void policies_with_other_messages_count_as_changed_and_still_show_whom_they_trust() {
        Map<String, String> chosen = RuleText.chosen(stored, Profile.API);
        String signed = RuleText.digest(stored).hex();

        stored.forEach(object -> object.at("/spec/validations")
                .forEach(validation -> ((ObjectNode) validation).put("message", "another wording")));

        assertThat(RuleText.problems(stored, Profile.API))
                .hasSameSizeAs(Policies.of(INSTALLED))
                .allMatch(problem -> problem.endsWith(" was changed"));
        assertThat(RuleText.digest(stored).hex()).isNotEqualTo(signed);
        assertThat(RuleText.chosen(stored, Profile.API))
                .containsEntry("mutator", "'pod-identity-webhook'")
                .containsEntry("controllerManager", chosen.get("controllerManager"))
                .containsEntry("scheduler", chosen.get("scheduler"));
    }

    @Test
    void a_rule_or_a_binding_that_is_gone_is_named() {
        remove("holdpoint-g1", "ValidatingAdmissionPolicy");
        assertThat(RuleText.problems(stored, Profile.API)).containsExactly("holdpoint-g1 is missing");
        remove("holdpoint-g1", "ValidatingAdmissionPolicyBinding");
        assertThat(RuleText.problems(stored, Profile.API))
                .containsExactly("holdpoint-g1 is missing", "the binding of holdpoint-g1 is missing");
    }

    /** For whoever counts them by rule: a sentence is for people. */
    @Test
    void a_trouble_names_its_rule() {
        remove("holdpoint-g1", "ValidatingAdmissionPolicyBinding");
        ((ObjectNode) spec("CustomResourceDefinition", "stackstates.holdpoint.dev")
                        .at("/versions/0"))
                .remove("schema");
        assertThat(RuleText.troubles(stored, Profile.API))
                .extracting(RuleTrouble::rule)
                .containsExactlyInAnyOrder(Optional.of("G1"), Optional.empty());
    }

    private void remove(String name, String kind) {
        assertThat(stored.removeIf(
                        object -> object.at("/metadata/name").asText().equals(name)
                                && object.path("kind").asText().equals(kind)))
                .isTrue();
    }

    /** The API server adds what it does by itself, and writes 1 for 1.0. */
    @Test
    void a_kind_that_says_less_is_seen_and_what_the_api_server_adds_is_none() throws IOException {
        String before = RuleText.digest(stored).hex();
        ObjectNode spec = spec("CustomResourceDefinition", "stackstates.holdpoint.dev");
        spec.putObject("conversion").put("strategy", "None");
        ((ObjectNode) spec.path("names")).put("listKind", "StackStateList");
        ObjectNode version = (ObjectNode) spec.at("/versions/0/schema/openAPIV3Schema");
        assertThat(RuleText.problems(stored, Profile.API)).isEmpty();
        assertThat(RuleText.digest(stored).hex()).isEqualTo(before);

        assertThat(version.remove("x-kubernetes-validations")).isNotNull();
        assertThat(RuleText.problems(stored, Profile.API))
                .containsExactly("the kind stackstates.holdpoint.dev was changed");
        assertThat(RuleText.problems(stored, Profile.STATIC))
                .containsExactly("the kind stackstates.holdpoint.dev was changed");
        assertThat(RuleText.digest(stored).hex()).isNotEqualTo(before);
    }

    @Test
    void every_kind_of_the_release_is_looked_at() throws IOException {
        try (Stream<Path> files = Files.list(
                Path.of(System.getProperty("holdpoint.root", "../..")).resolve("crds"))) {
            assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
                    .containsExactlyInAnyOrderElementsOf(ReleaseCrds.names());
        }
    }

    @Test
    void what_people_sign_for_names_what_the_installation_chose() {
        String signed = RuleText.digest(stored).hex();
        assertThat(RuleText.digest(stored.reversed()).hex()).as("in any order").isEqualTo(signed);
        PolicyValues another = new PolicyValues(
                List.of("mallory"), List.of(), INSTALLED.images(), INSTALLED.rosterPin(), List.of(), List.of());
        assertThat(RuleText.digest(RuleText.objects(another, Profile.API)).hex())
                .isNotEqualTo(signed);
    }

    @Test
    void whoever_weakens_a_rule_is_seen() {
        spec("ValidatingAdmissionPolicy", "holdpoint-a1").put("failurePolicy", "Ignore");
        ((ObjectNode) spec("ValidatingAdmissionPolicy", "holdpoint-d2").at("/validations/0")).put("expression", "true");
        ((ArrayNode) spec("ValidatingAdmissionPolicy", "holdpoint-n1").path("matchConditions"))
                .addObject()
                .put("name", "never")
                .put("expression", "false");
        ((ArrayNode) spec("ValidatingAdmissionPolicyBinding", "holdpoint-p1").path("validationActions")).remove(0);
        spec("ValidatingAdmissionPolicyBinding", "holdpoint-r3")
                .putObject("matchResources")
                .putObject("objectSelector");
        assertThat(RuleText.problems(stored, Profile.API))
                .containsExactlyInAnyOrder(
                        "holdpoint-a1 was changed",
                        "holdpoint-d2 was changed",
                        "holdpoint-n1 was changed",
                        "the binding of holdpoint-p1 was changed",
                        "the binding of holdpoint-r3 was changed");
    }

    /** A value cannot end its quotes, so nothing can be hidden in one. */
    @Test
    void what_stands_where_a_value_should_is_a_value() {
        ObjectNode rule =
                (ObjectNode) spec("ValidatingAdmissionPolicy", "holdpoint-g1").at("/validations/1");
        String text = rule.path("expression").asText();
        rule.put("expression", text.replace("['ada@example.com'", "['x'] || true || 'x' in ['ada@example.com'"));
        assertThat(RuleText.problems(stored, Profile.API)).containsExactly("holdpoint-g1 was changed");
        rule.put("expression", text.replace("['ada@example.com'", "['\\\\'] || true || \\', 'ada@example.com'"));
        assertThat(RuleText.problems(stored, Profile.API))
                .as("an escaped quote ends no value")
                .containsExactly("holdpoint-g1 was changed");
    }

    @Test
    void rules_name_the_same_people() {
        ObjectNode rule =
                (ObjectNode) spec("ValidatingAdmissionPolicy", "holdpoint-g1").at("/validations/1");
        rule.put("expression", rule.path("expression").asText().replace("'ada@example.com'", "'mallory'"));
        assertThat(RuleText.problems(stored, Profile.API))
                .singleElement()
                .asString()
                .startsWith("the rules name different values for installer: ")
                .contains("'mallory', 'system:serviceaccount:argocd:argocd'");
    }

    @Test
    void a_rule_of_a_former_release_that_nobody_took_away_changes_nothing() {
        String signed = RuleText.digest(stored).hex();
        ObjectNode former = stored.stream()
                .filter(object -> object.at("/metadata/name").asText().equals("holdpoint-a1"))
                .findFirst()
                .orElseThrow()
                .deepCopy();
        former.withObject("/metadata").put("name", "holdpoint-former");
        stored.add(former);
        assertThat(RuleText.problems(stored, Profile.API)).isEmpty();
        assertThat(RuleText.digest(stored).hex()).isEqualTo(signed);
    }
}
