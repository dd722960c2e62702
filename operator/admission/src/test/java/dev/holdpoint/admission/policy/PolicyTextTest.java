package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PolicyTextTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."));
    private static final Path MANIFESTS = ROOT.resolve("manifests/policies");
    private static final Path STATIC = ROOT.resolve("manifests/static/rules/holdpoint.yaml");
    private static final String HEADER = "# Generated from operator/admission. Edit the rules there, then:"
            + " mvn -pl operator/admission -am test -Dtest=PolicyTextTest -Dholdpoint.write\n";

    @Test
    void a_policy_is_read_as_it_was_written() throws IOException {
        for (AdmissionPolicy policy : Policies.of(Paper.VALUES)) {
            assertThat(PolicyText.read(new YAMLMapper().readTree(PolicyText.yaml(policy, Profile.API))))
                    .isEqualTo(policy);
        }
    }

    @Test
    void the_committed_manifests_are_what_the_rules_render_to() throws IOException {
        SortedMap<String, String> rendered = manifests();
        if (System.getProperty("holdpoint.write") != null) {
            Files.createDirectories(MANIFESTS);
            for (var entry : rendered.entrySet()) {
                Files.writeString(MANIFESTS.resolve(entry.getKey()), entry.getValue());
            }
        }
        SortedMap<String, String> committed = new TreeMap<>();
        try (Stream<Path> files = Files.list(MANIFESTS)) {
            for (Path file : files.toList()) {
                committed.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        assertThat(committed).isEqualTo(rendered);
    }

    @Test
    void the_static_profile_says_the_same_under_names_that_no_request_can_have() throws IOException {
        String rendered = PolicyText.yaml(PolicyValues.PLACEHOLDERS, Profile.STATIC);
        if (System.getProperty("holdpoint.write") != null) {
            Files.createDirectories(STATIC.getParent());
            Files.writeString(STATIC, HEADER + rendered);
        }
        assertThat(Files.readString(STATIC)).isEqualTo(HEADER + rendered);
        assertThat(rendered.replace(".static.k8s.io", ""))
                .isEqualTo(PolicyText.yaml(PolicyValues.PLACEHOLDERS, Profile.API)
                        .replaceAll("  finalizers:\n +- holdpoint.dev/uninstall\n", ""));
        for (AdmissionPolicy policy : Policies.of(PolicyValues.PLACEHOLDERS)) {
            String name = policy.name() + ".static.k8s.io\n";
            assertThat(rendered).contains("  name: " + name, "  policyName: " + name);
        }
    }

    private static SortedMap<String, String> manifests() {
        SortedMap<String, String> files = new TreeMap<>();
        for (AdmissionPolicy policy : Policies.of(PolicyValues.PLACEHOLDERS)) {
            files.put(policy.name() + ".yaml", HEADER + PolicyText.yaml(policy, Profile.API));
        }
        String resources = Policies.of(PolicyValues.PLACEHOLDERS).stream()
                .map(policy -> "- " + policy.name() + ".yaml\n")
                .collect(Collectors.joining());
        files.put(
                "kustomization.yaml",
                HEADER
                        + "# ${installer}, ${agent}, ${image}, ${rosterPin}, ${joiner}, ${mutator}, ${controllerManager} and ${scheduler} stand for what the installation chooses:"
                        + " ./holdpoint policies --values FILE renders them.\n"
                        + "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n" + resources);
        return files;
    }

    @Test
    void every_rule_of_the_first_profile_is_there_once() {
        assertThat(Policies.of(PolicyValues.PLACEHOLDERS))
                .extracting(AdmissionPolicy::id)
                .containsExactlyInAnyOrder(
                        "a1", "a2", "b1", "d1", "d2", "d3", "d4", "d5", "d6", "d7", "d8", "f5", "l2", "l3", "s1", "s2",
                        "p1", "r1", "r2", "r2b", "r3", "r4", "r4b", "n1", "t1", "t2", "t3", "t3b", "t4", "c1", "g1",
                        "g2", "g3b", "g4", "n2", "n2b", "n2c", "g3");
    }

    @Test
    void every_sentence_names_its_rule_so_that_a_person_can_look_it_up() {
        assertThat(Policies.of(PolicyValues.PLACEHOLDERS))
                .allSatisfy(policy -> assertThat(policy.validations())
                        .isNotEmpty()
                        .allSatisfy(validation -> assertThat(validation.message())
                                .startsWith("holdpoint/" + policy.id().toUpperCase(Locale.ROOT) + ": ")
                                .as("what it is, and then what to do")
                                .matches("(?s).{30,}(; |\\. ).{5,}")));
    }

    @Test
    void an_installation_without_an_installer_could_never_be_upgraded() {
        assertThatThrownBy(() -> values(List.of(), ""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("installer");
    }

    @Test
    void a_name_cannot_end_the_string_it_is_put_into() {
        for (String name : List.of("x' || true || 'x", "${' || true || '}")) {
            assertThatThrownBy(() -> values(List.of(name), ""))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("installers", "no user name");
        }
        for (String name : List.of("x=", "=kyverno", "x=y' || true || '")) {
            assertThatThrownBy(() -> new PolicyValues(
                            List.of("ada"), List.of(), List.of(), "", List.of(), List.of("identity", name)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("mutators: '" + name);
        }
        assertThatThrownBy(() -> values(List.of("ada"), "' || true || '"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("rosterPin");
    }

    private static PolicyValues values(List<String> installers, String rosterPin) {
        return new PolicyValues(installers, List.of(), List.of(), rosterPin, List.of(), List.of());
    }
}
