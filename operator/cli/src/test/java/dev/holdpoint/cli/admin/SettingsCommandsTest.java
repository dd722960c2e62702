package dev.holdpoint.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsSigner;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SettingsCommandsTest {
    @TempDir
    Path folder;

    private Shop shop;
    private Path file;

    @BeforeEach
    void found() throws IOException {
        shop = new Shop(Files.createDirectory(folder.resolve("keys")));
        file = folder.resolve("settings.yaml");
        Files.writeString(
                file,
                "# who may decide\n" + Serialization.asYaml(shop.roster(1)) + "---\n# where\n"
                        + Serialization.asYaml(shop.repository(1, "attestor")) + "---\n"
                        + Serialization.asYaml(shop.policy(1)));
    }

    private Cli sign(String person, String... more) {
        return Cli.run(
                new SettingsSignCommand(),
                concat(
                        List.of(
                                "-f",
                                file.toString(),
                                "--key",
                                shop.keyFile(person).toString()),
                        more));
    }

    private Cli verify(String... more) {
        return Cli.run(new SettingsVerifyCommand(), concat(List.of("-f", file.toString()), more));
    }

    private static String[] concat(List<String> first, String... more) {
        List<String> all = new java.util.ArrayList<>(first);
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    private List<SettingsDocument> documents() throws IOException {
        try {
            return SettingsFile.read("x", Files.readString(file)).stream()
                    .map(new CanonicalSettings()::document)
                    .toList();
        } catch (SettingsFile.Unreadable e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void two_people_sign_a_file_in_turn_and_it_is_in_force() throws IOException {
        assertThat(verify().exit()).isEqualTo(Exit.REFUSED);
        assertThat(verify().output()).contains("2 more signatures are needed, by any of ada, ben");
        assertThat(sign("ada", "--as", "ada").exit()).isEqualTo(Exit.DONE);
        assertThat(verify().output()).contains("1 more signature is needed, by any of ben");
        Cli second = sign("ben");
        assertThat(second.output()).contains("signed ApproverRoster people version 1, fingerprint " + shop.root());
        assertThat(Files.readString(file)).contains("# who may decide", "# where");
        Cli verified = verify("--root", shop.root().hex());
        assertThat(verified.output())
                .contains("ChangePolicy default version 1")
                .contains("in force: signed by ada, ben")
                .doesNotContain("not in force");
        assertThat(verified.exit()).isEqualTo(Exit.DONE);
        assertThat(verify("--root", "0".repeat(64)).exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void a_time_is_signed_in_utc_and_written_back_for_kubectl() throws IOException {
        Files.writeString(file, Serialization.asYaml(shop.roster(1)) + """
                ---
                apiVersion: holdpoint.dev/v1alpha1
                kind: ChangePolicy
                metadata: {name: default}
                spec:
                  version: 1
                  standing:
                  - until: 2027-02-28T01:00:00+01:00 # end of the quarter
                    name: more-tasks
                    types: [aws_ecs_service]
                    effects: [Create]
                    atMost: 1
                    uses: 1
                  freezes:
                  - {from: 2027-11-25 00:00 UTC, until: !!timestamp 2027-11-30t00:00:00.25-05:00, reason: sale}
                  windows:
                  - {from: 9:00, until: 4:30 pm, zone: Europe/Berlin}
                """);

        assertThat(sign("ada").output()).contains("2027-02-28T00:00:00Z");
        assertThat(sign("ben").exit()).isEqualTo(Exit.DONE);

        assertThat(Files.readString(file))
                .contains(
                        "until: \"2027-02-28T00:00:00Z\" # end of the quarter",
                        "{from: \"2027-11-25T00:00:00Z\", until: \"2027-11-30T05:00:00Z\", reason: sale}",
                        "{from: \"09:00\", until: \"16:30\", zone: Europe/Berlin}");
        assertThat(verify().exit()).isEqualTo(Exit.DONE);
    }

    @Test
    void a_time_without_a_zone_is_not_signed() throws IOException {
        String text = """
                apiVersion: holdpoint.dev/v1alpha1
                kind: DeletionGuard
                metadata: {name: orders}
                spec:
                  lifts:
                  - {address: aws_db_instance.orders, until: 2027-02-28 18:00}
                """;
        Files.writeString(file, text);

        Cli signed = sign("ada");

        assertThat(signed.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(signed.output()).contains("line 6: spec.lifts[0].until", "2027-02-28T18:00Z for UTC");
        assertThat(file).hasContent(text);
    }

    @Test
    void ssh_keygen_itself_accepts_what_was_put_in() throws IOException {
        sign("ada");
        Path allowed = Files.writeString(
                folder.resolve("allowed"), "ada " + shop.key("ada").key().line() + "\n");
        for (SettingsDocument document : documents()) {
            Path signature = Files.writeString(
                    folder.resolve("signature"), document.signatures().getFirst());
            String said = Processes.must(
                    folder,
                    document.canonical(),
                    "ssh-keygen",
                    "-Y",
                    "verify",
                    "-n",
                    "holdpoint-settings",
                    "-I",
                    "ada",
                    "-f",
                    allowed.toString(),
                    "-s",
                    signature.toString());
            assertThat(said).contains("Good \"holdpoint-settings\" signature for ada");
        }
    }

    @Test
    void a_list_saved_by_powershell_is_signed_in_place() throws IOException {
        String items = Stream.of(shop.roster(1), shop.policy(1))
                .map(object -> "- "
                        + Serialization.asYaml(object)
                                .replace("---\n", "")
                                .indent(2)
                                .stripLeading())
                .collect(Collectors.joining());
        String list = "\uFEFF# 🔒 who may decide\napiVersion: v1\nkind: List\nitems:\n" + items;
        Files.writeString(file, list.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);

        assertThat(sign("ada").exit()).isEqualTo(Exit.DONE);
        assertThat(sign("ben").exit()).isEqualTo(Exit.DONE);

        assertThat(verify("--root", shop.root().hex()).exit()).isEqualTo(Exit.DONE);
        assertThat(Files.readString(file)).startsWith("# 🔒 who may decide\r\n").doesNotContainPattern("[^\r]\n");
    }

    @Test
    void signing_twice_changes_nothing() throws IOException {
        sign("ada");
        String once = Files.readString(file);
        assertThat(sign("ada").output()).contains("was signed by");
        assertThat(Files.readString(file)).isEqualTo(once);
    }

    @Test
    void an_edit_after_signing_takes_it_out_of_force() throws IOException {
        sign("ada");
        sign("ben");
        Files.writeString(file, Files.readString(file).replace("roundHours: 24", "roundHours: 25"));
        Cli cli = verify();
        assertThat(cli.exit()).isEqualTo(Exit.REFUSED);
        assertThat(cli.output()).contains("signature 1 does not count");
    }

    @Test
    void a_later_roster_is_judged_under_the_one_in_force() throws IOException {
        Path before = folder.resolve("before.yaml");
        Files.writeString(before, Serialization.asYaml(shop.roster(1)));
        Files.writeString(file, Serialization.asYaml(shop.roster(2)));
        sign("ada");
        assertThat(verify("--roster", before.toString()).output()).contains("1 more signature is needed");
        sign("ben");
        assertThat(verify("--roster", before.toString()).exit()).isEqualTo(Exit.DONE);
    }

    @Test
    void somebody_else_s_key_and_a_key_that_cannot_sign_are_bad_input() throws IOException {
        String untouched = Files.readString(file);
        assertThat(sign("ben", "--as", "ada").exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(Cli.run(new SettingsSignCommand(), "-f", file.toString(), "--key", folder + "/none")
                        .exit())
                .isEqualTo(Exit.BAD_INPUT);
        assertThat(Files.readString(file)).isEqualTo(untouched);
        assertThat(Cli.run(new SettingsVerifyCommand(), "-f", folder + "/none").exit())
                .isEqualTo(Exit.BAD_INPUT);
        Files.write(file, "kind: [".getBytes(StandardCharsets.UTF_8));
        assertThat(verify().exit()).isEqualTo(Exit.BAD_INPUT);
    }

    /** Exit 6 and no trace: it is no bug, and trying again does not help. */
    @Test
    void a_machine_without_openssh_is_its_administrators_matter() {
        SettingsSignCommand sign =
                new SettingsSignCommand(folder.resolve("ssh-keygen").toString());
        new CommandLine(sign)
                .parseArgs("-f", file.toString(), "--key", shop.keyFile("ada").toString());

        assertThatThrownBy(sign::call).isInstanceOf(Stalled.class).hasMessageContaining("install OpenSSH");
    }

    @Test
    void a_signer_reads_a_summary_first_and_nothing_that_they_signed_before() {
        assertThat(sign("ada").output())
                .containsSubsequence(
                        "To sign: ApproverRoster", "To sign: ChangePolicy", "people[ada]", "roundHours: 24");
        assertThat(sign("ada").output()).doesNotContain("To sign", "roundHours");
    }

    @Test
    void an_edit_during_signing_is_neither_signed_nor_overwritten() throws IOException {
        List<SettingsBuffer> shown = SettingsBuffer.readAll(file);
        String other = Files.readString(file).replace("roundHours: 24", "roundHours: 25");
        Files.writeString(file, other);
        assertThatThrownBy(() -> new SettingsSigner(shop.keyFile("ada")).signAndSave(shown, any -> {}))
                .hasMessageContaining("edited meanwhile");
        assertThat(file).hasContent(other);
    }
}
