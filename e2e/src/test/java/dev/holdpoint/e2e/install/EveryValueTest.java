package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.install.PoliciesCommand;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.install.ChartCases.Case;
import dev.holdpoint.e2e.install.ChartCases.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart, turns each value of {@link ChartCases} on, and turns it off again, all on one API server. */
class EveryValueTest {
    private static final String REQUIRED = "{image: %s, rosterPin: %s, installers: [holdpoint-installer]}"
            .formatted(ChartPodValuesTest.IMAGE, "b".repeat(64));

    @TempDir
    private Path folder;

    private ChartRelease release;

    @AfterEach
    void stop() {
        if (release != null) {
            release.close();
        }
    }

    @Test
    void every_value_has_a_case() throws IOException {
        Set<String> values = new TreeSet<>();
        collect("", Mappers.YAML.readTree(ChartTest.CHART.resolve("values.yaml").toFile()), "", values);
        collect(
                "",
                Mappers.JSON.readTree(
                        ChartTest.CHART.resolve("values.schema.json").toFile()),
                "/properties",
                values);

        // A value that has values below it is a section.
        assertThat(values)
                .filteredOn(value -> values.stream().noneMatch(other -> other.startsWith(value + ".")))
                .as("values that need a case in ChartCases")
                .containsExactlyInAnyOrderElementsOf(
                        ChartCases.all().stream().map(Case::value).toList());
    }

    /** @param children the pointer from a node to the mapping of the values below it */
    private static void collect(String prefix, JsonNode node, String children, Set<String> values) {
        node.at(children).properties().forEach(field -> {
            String value = prefix + field.getKey();
            values.add(value);
            // The keys of these two are Kubernetes' own.
            if (!value.endsWith(".labels") && !value.equals("runs.affinity")) {
                collect(value + ".", field.getValue(), children, values);
            }
        });
    }

    @TestFactory
    Stream<DynamicNode> each_value_has_its_effect_and_its_pods_are_admitted() throws IOException {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        release = new ChartRelease(BareCluster.start(), folder);
        release.prepare();
        return Stream.of(
                refusals("before the first installation"),
                revision("the defaults", List.of()),
                revision("the first upgrade", cases(Upgrade.FIRST)),
                revision("the second upgrade", cases(Upgrade.SECOND)),
                revision("the defaults again", List.of()),
                refusals("before an upgrade"),
                dynamicTest("install finds a variable that the new policies deny", this::deniedVariable),
                dynamicTest(
                        "install warns of a misspelt key",
                        () -> assertThat(release.check(values("poling: {seconds: 5}")))
                                .singleElement()
                                .asString()
                                .contains("poling", "did you mean polling?")));
    }

    private static List<Case> cases(Upgrade upgrade) {
        return ChartCases.all().stream()
                .filter(one -> one.upgrades().contains(upgrade))
                .toList();
    }

    private DynamicNode revision(String name, List<Case> set) {
        List<String> on = set.stream().map(Case::value).toList();
        List<DynamicTest> tests = new ArrayList<>();
        tests.add(dynamicTest("is installed, and its pods are admitted", () -> {
            ObjectNode values = values("{}");
            for (Case one : set) {
                String pointer = "/" + one.value().replace('.', '/');
                int last = pointer.lastIndexOf('/');
                values.withObject(pointer.substring(0, last))
                        .set(pointer.substring(last + 1), Mappers.YAML.readTree(one.yaml()));
            }
            release.install(values);
        }));
        tests.add(dynamicTest("has the policies that `holdpoint policies` prints for its values", this::samePolicies));
        for (Case one : ChartCases.all()) {
            boolean isOn = on.contains(one.value());
            tests.add(dynamicTest(one.value() + (isOn ? " is on" : " is off"), () -> {
                assumeTrue(release.pod("apply") != null, "the installation above failed");
                ChartRelease.eventually(() -> assertThat(one.observe().apply(release))
                        .isNotEmpty()
                        .allSatisfy(seen -> {
                            if (isOn) {
                                assertThat(seen).as(one.value()).contains(one.effect());
                            } else {
                                assertThat(seen).as(one.value()).doesNotContain(one.effect());
                            }
                        }));
            }));
        }
        return dynamicContainer(name, tests);
    }

    private static ObjectNode values(String more) throws IOException {
        return ((ObjectNode) Mappers.YAML.readTree(REQUIRED)).setAll((ObjectNode) Mappers.YAML.readTree(more));
    }

    /** In the static profile the stored policies of the previous revision stand in for the API server's files. */
    private void samePolicies() throws IOException {
        Cli printed = Cli.run(new PoliciesCommand(), "--profile=API", "--values=" + release.valuesFile());
        assertThat(printed.exit()).as(printed.output()).isZero();
        List<JsonNode> stored = new ArrayList<>();
        for (String kind : List.of("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")) {
            String plural = kind.endsWith("y") ? "validatingadmissionpolicies" : "validatingadmissionpolicybindings";
            release.stored("/apis/admissionregistration.k8s.io/v1/" + plural)
                    .path("items")
                    .forEach(item -> stored.add(((ObjectNode) item).put("kind", kind)));
        }

        Map<String, JsonNode> expected = ChartTest.objects(printed.output());
        assertThat(stored).hasSameSizeAs(expected.values());
        for (JsonNode one : stored) {
            String name =
                    one.path("kind").asText() + " /" + one.at("/metadata/name").asText();
            // The chart writes an empty list as a list of one empty name.
            assertThat(spec(one)).as(name).isEqualTo(spec(expected.get(name)));
        }
    }

    private static JsonNode spec(JsonNode object) throws IOException {
        return Mappers.JSON.readTree(object.path("spec").toString().replace("['']", "[]"));
    }

    private DynamicNode refusals(String when) {
        return dynamicContainer(
                "install refuses " + when,
                Stream.of(
                        refusal("priorityClassName: missing", "priorityClassName is missing", "no such PriorityClass"),
                        refusal("affinity: {nodeAfinity: {}}", "the operator", "nodeAfinity"),
                        refusal(
                                "tolerations: [{key: a, operator: exists}]",
                                "the operator",
                                "spec.tolerations[0].operator"),
                        refusal(
                                "runs: {priorityClassName: missing}",
                                "runs.priorityClassName is missing",
                                "no such PriorityClass"),
                        refusal("runs: {tolerations: [{value: a}]}", "pods of runs", "spec.tolerations[0].operator")));
    }

    private DynamicTest refusal(String yaml, String... words) {
        return dynamicTest(
                yaml,
                () -> assertThatThrownBy(() -> release.check(values(yaml)))
                        .isInstanceOf(UserError.class)
                        .hasMessageContainingAll(words));
    }

    /** In 0.6.0, R4 did not know the variable of this value. */
    private void deniedVariable() throws IOException {
        Path policy = release.chart().resolve("templates/holdpoint-r4.yaml");
        Files.writeString(policy, Files.readString(policy).replace("'HOLDPOINT_POLL_SECONDS', ", ""));

        assertThatThrownBy(() -> release.check(values("polling: {seconds: 5}")))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "would deny the pods of the operator", "holdpoint/R4", "environment variables");
    }
}
