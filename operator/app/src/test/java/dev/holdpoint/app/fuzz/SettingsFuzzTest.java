package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.admin.SettingsVerifyCommand;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.testing.Tries;
import dev.holdpoint.testing.WorkLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Our own kinds as files, written by people in a hurry and by people who want something. */
class SettingsFuzzTest {
    private static final String HEAD = "apiVersion: holdpoint.dev/v1alpha1\nkind: %s\nmetadata: {name: a}\nspec:\n";

    private static final String POLICY = HEAD.formatted("ChangePolicy") + """
              version: 1
              tiers: [{tier: Normal, approvals: 1, signedTags: 0, touch: Required}]
              massDestroy: {count: 3, percent: 10}
              catalog: [{type: x_y, address: 'a.*', holds: Data, protections: [a, b.c]}]
              windows: [{days: [Monday, Tuesday], from: '09:00', until: '16:00', zone: Europe/Berlin}]
              freezes: [{from: '2026-12-24T00:00:00Z', until: '2027-01-02T00:00:00Z', reason: the sale}]
              rules: [{name: a, types: ['x_*'], when: resource.after.x == 1, outcome: Ask, tier: High, message: m, remedy: r}]
              roundHours: 5
            """;

    private static final String CHANGE = HEAD.formatted("InfrastructureChange") + """
              title: More memory
              reasoning: It is slow.
              requester: an-agent
              stacks: [shop]
              intent: {kind: Change, effects: [{effect: Update, type: terraform_data, atMost: 3}]}
            """;

    private static final String GUARD = HEAD.formatted("DeletionGuard") + """
              version: 1
              stack: shop
              addresses: [aws_db_instance.main]
              types: [aws_db_*]
              holds: [Data, Secrets]
              lifts: [{address: aws_db_instance.main, until: '2026-12-20T18:00:00Z'}]
              reason: it stays
            """;

    /** The option of {@code check} that takes it, and the document. */
    private static final List<Map.Entry<String, String>> DOCUMENTS = List.of(
            Map.entry("--policy", POLICY),
            Map.entry("--change", CHANGE),
            Map.entry("--guard", GUARD),
            Map.entry("--stack", demo("40-stack.yaml")),
            Map.entry("--roster", demo("10-roster.yaml")));

    private static final String PLAN = Path.of(
                    System.getProperty("holdpoint.root"),
                    "operator/lib-review/src/test/resources/plans/one-update.json")
            .toString();

    /** One of the demo's documents, with keys whose other halves nobody has. */
    private static String demo(String name) {
        try {
            return Files.readString(Path.of(
                            System.getProperty("holdpoint.root"), "devtools/src/main/resources/demo/settings", name))
                    .replace(
                            "${ada}",
                            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIENSLrKKB6SVZUMf+bX6lHIYJ3NtpR7ZvGIrOh+4zw0C")
                    .replace(
                            "${ben}",
                            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINKPkmYEOhuK90iyQTDC7MOUROS2dEiFIBHw4XWXz6BB")
                    .replace(
                            "${cleo}",
                            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB8WnIntWbmTuvuq36TdXoZjKgDITmQsfikR1UU4+eFO")
                    .replace("${engineName}", "OpenTofu")
                    .replace("${engineVersion}", "1.11.4")
                    .replace("${engineImage}", "engine@sha256:" + "a".repeat(64))
                    .replace("${engineSha256}", "a".repeat(64))
                    .replace("${added}", "2026-11-20T12:00:00Z");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void play(long seed) {
        Random random = new Random(seed);
        Map.Entry<String, String> document = DOCUMENTS.get(random.nextInt(DOCUMENTS.size()));
        try {
            String spoiled = random.nextBoolean()
                    ? Spoiled.text(document.getValue(), random)
                    : Spoiled.tree(
                            new ObjectMapper().writeValueAsString(new YAMLMapper().readTree(document.getValue())),
                            random);
            everyDoor(document.getKey(), spoiled);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whoever reads it says what is wrong with it, or goes by it. */
    private static void everyDoor(String option, String text) throws IOException {
        Path file = Files.createTempFile("spoiled", ".yaml");
        Path roster = Files.writeString(Files.createTempFile("roster", ".yaml"), demo("10-roster.yaml"));
        try {
            Files.write(file, text.getBytes(StandardCharsets.UTF_8));
            Cli verified = WorkLimit.within(
                    () -> Cli.run(new SettingsVerifyCommand(), "-f", file.toString(), "--roster", roster.toString()));
            assertThat(verified.exit()).as(text + "\n" + verified.output()).isIn(0, 2, 4);
            if (!option.equals("--roster")) {
                Cli checked = WorkLimit.within(() -> Cli.run(new CheckCommand(), PLAN, option, file.toString()));
                assertThat(checked.exit()).as(text + "\n" + checked.output()).isIn(0, 2, 3, 4);
                if (checked.exit() != Exit.BAD_INPUT) {
                    assertThat(CrdOracle.objections(new YAMLMapper().readTree(text)))
                            .as("a verdict by what no cluster would take:\n" + text)
                            .isEmpty();
                }
            }
        } finally {
            Files.delete(file);
            Files.delete(roster);
        }
    }

    @Property(tries = 150, seed = "20261220", shrinking = ShrinkingMode.OFF)
    void a_spoiled_document_breaks_no_command(@ForAll long seed) {
        Tries.named(seed, SettingsFuzzTest::play);
    }

    @Test
    @Tag("long")
    void nor_do_thousands_of_others() {
        Tries.more(20_000, SettingsFuzzTest::play);
    }

    /** Found by the mutations above: the API server refuses these, and a file had nobody who did. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--policy | ChangePolicy | tiers: [null] | spec.tiers[0] is empty",
                "--policy | ChangePolicy | catalog: [{type: x}, {holds: Data, protections: [a, null]}] | spec.catalog[0].holds is missing",
                "--policy | ChangePolicy | catalog: [{holds: Data, protections: [a, null]}] | spec.catalog[0].protections[1] is empty",
                "--guard | DeletionGuard | addresses: [null] | spec.addresses[0] is empty",
                "--change | InfrastructureChange | intent: {effects: [{atMost: 1}]} | spec.intent.effects[0].effect is missing",
            })
    void an_item_that_is_not_whole_is_named(String option, String kind, String field, String said, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), HEAD.formatted(kind) + "  " + field + "\n");
        Cli check = Cli.run(new CheckCommand(), PLAN, option, file.toString());
        assertThat(check.exit()).isEqualTo(2);
        assertThat(check.output()).contains(said);
    }

    /** They are sound before something happens to them, or the mutations would try one error again and again. */
    @Test
    void each_document_is_read_as_it_is(@TempDir Path folder) throws IOException {
        Path roster = Files.writeString(folder.resolve("roster.yaml"), demo("10-roster.yaml"));
        for (Map.Entry<String, String> document : DOCUMENTS) {
            Path file = Files.writeString(folder.resolve("a.yaml"), document.getValue());
            if (!document.getKey().equals("--change")) {
                Cli verify = Cli.run(new SettingsVerifyCommand(), "-f", file.toString(), "--roster", roster.toString());
                assertThat(verify.exit()).as(verify.output()).isIn(0, 4);
            }
            if (!document.getKey().equals("--roster")) {
                Cli check = Cli.run(new CheckCommand(), PLAN, document.getKey(), file.toString());
                assertThat(check.exit()).as(check.output()).isIn(3, 4);
            }
        }
    }

    /** What has no canonical form has no signature. */
    @Test
    void half_a_character_is_bad_input(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), GUARD.replace("it stays", "\"\\uD800\""));
        Path roster = Files.writeString(folder.resolve("roster.yaml"), demo("10-roster.yaml"));
        Cli verify = Cli.run(new SettingsVerifyCommand(), "-f", file.toString(), "--roster", roster.toString());
        assertThat(verify.exit()).isEqualTo(2);
        assertThat(verify.output()).contains("something that cannot be signed: half a character");
    }
}
