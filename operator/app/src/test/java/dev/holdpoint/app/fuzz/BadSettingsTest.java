package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.check.CheckCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What no cluster would take gives no verdict in {@code check}: with {@code approvals: -1} nobody was asked. */
@Tag("slow")
class BadSettingsTest {
    private static final Map<String, String> OPTIONS =
            Map.of("ChangePolicy", "--policy", "DeletionGuard", "--guard", "InfrastructureStack", "--stack");

    /** Kind, spec, and what is said of it. */
    private static final String BAD = """
        ChangePolicy | tiers: [{tier: Normal, approvals: -1}] | spec.tiers[0].approvals: expected at least 0, found -1
        ChangePolicy | tiers: [{tier: Normal, approvals: 0.9}] | spec.tiers[0].approvals: expected a whole number
        ChangePolicy | tiers: [{tier: '0', approvals: 1}] | spec.tiers[0].tier: expected one of
        ChangePolicy | massDestroy: {percent: 5000} | spec.massDestroy.percent: expected at most 100, found 5000
        ChangePolicy | freezes: [{from: '2027-01-02T00:00:00Z', until: '2026-12-24T00:00:00Z', reason: a}] | a freeze must end after it begins
        ChangePolicy | windows: [{days: [Monday], from: '09:00', until: '16:00', zone: Europe/Nowhere}] | this time zone is unknown
        ChangePolicy | standing: [STANDING, STANDING] | two auto-approval rules have the same name
        ChangePolicy | standing: [{name: a, types: [x_y], effects: [Update], UNTIL}] | needs attributes with the effect Update
        ChangePolicy | standing: [{name: a, types: ['x_*'], effects: [Create], UNTIL}] | cannot use wildcards in types
        ChangePolicy | standing: [{name: a, types: [x_y], effects: [Create], until: '2020-01-01T00:00:00Z', uses: 1, atMost: 1}] | an auto-approval rule's until must be a valid time
        DeletionGuard | reason: a | a guard must say which resources it covers
        DeletionGuard | types: [] | spec.types: expected at least 1 items, found 0
        DeletionGuard | types: [x], stack: A_B | spec.stack: expected a text that matches
        DeletionGuard | types: [x], lifts: [{address: x.a, until: '2020-01-01T00:00:00Z'}] | a lift's until must be a valid time
        DeletionGuard | types: [x], lifts: [{address: x.a, until: '2027-01-01T00:00:00Z', backup: {BACKUP}}] | a backup cannot be restored before it was taken
        InfrastructureStack | engine: {name: Terraform} | any other engine needs version
        InfrastructureStack | engine: {name: Terraform, version: 1.9.8, upgrades: Allow, sha256: DIGEST} | sha256 pins one release
        InfrastructureStack | moduleDownloads: {hosts: [git.example]} | moduleDownloads needs capabilities
        InfrastructureStack | observe: {backend: s3, config: [{name: bucket, value: a}]} | observe needs capabilities
        InfrastructureStack | stage: Production, disposable: {until: '2027-01-01'} | a production stack cannot be disposable
        InfrastructureStack | stage: Development, disposable: {until: '2020-01-01'} | disposable.until must be a valid date
        InfrastructureStack | stage: Development, disposable: {until: '2027-02-31'} | spec.disposable.until: this date does not exist
        """.replace("STANDING", "{name: a, types: [x_y], effects: [Create], UNTIL}")
            .replace("DIGEST", "a".repeat(64))
            .replace("UNTIL", "until: '2027-01-01T00:00:00Z', uses: 1, atMost: 1")
            .replace("BACKUP", "copy: nightly, taken: '2026-12-02T00:00:00Z', restored: '2026-12-01T00:00:00Z'");

    private static final String PLAN = Path.of(
                    System.getProperty("holdpoint.root"),
                    "operator/lib-review/src/test/resources/plans/one-update.json")
            .toString();

    @TempDir
    Path folder;

    static Stream<String[]> bad() {
        return BAD.lines().map(line -> line.split(" \\| ", 3));
    }

    private static String document(String kind, String spec) {
        return "apiVersion: holdpoint.dev/v1alpha1\nkind: %s\nmetadata: {name: a}\nspec: {%s}\n".formatted(kind, spec);
    }

    private Cli check(String kind, String text) throws IOException {
        return Cli.run(
                new CheckCommand(),
                PLAN,
                OPTIONS.get(kind),
                Files.writeString(folder.resolve("a.yaml"), text).toString());
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("bad")
    void it_is_bad_input_that_names_file_and_field(String kind, String spec, String said) throws IOException {
        Cli check = check(kind, document(kind, spec));
        assertThat(check.output()).contains("a.yaml: line 4: spec", said);
        assertThat(check.exit()).isEqualTo(Exit.BAD_INPUT);
    }

    /** So each rule that is written once more in Java has been broken in both languages. */
    @Test
    void no_rule_of_a_crd_is_left_out_above() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String[] row : bad().toList()) {
            List<String> objections = CrdOracle.objections(new YAMLMapper().readTree(document(row[0], row[1])));
            assertThat(objections).as(row[1]).isNotEmpty();
            broken.addAll(objections);
        }
        for (String kind : OPTIONS.keySet()) {
            List<JsonNode> places = new ArrayList<>(List.of(CrdOracle.spec(kind)));
            for (int i = 0; i < places.size(); i++) {
                places.get(i).forEach(places::add);
            }
            assertThat(broken)
                    .containsAll(places.stream()
                            .flatMap(CrdOracle::rules)
                            .map(rule -> rule.get("message").asText())
                            .toList());
        }
    }

    @Test
    void two_stacks_in_one_file_are_told_so() throws IOException {
        String one = document("InfrastructureStack", "version: 1");
        assertThat(check("InfrastructureStack", one + "---\n" + one).output())
                .contains("contains 2 objects of kind InfrastructureStack");
    }
}
