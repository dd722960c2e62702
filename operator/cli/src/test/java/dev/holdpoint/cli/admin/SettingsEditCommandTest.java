package dev.holdpoint.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.settings.SettingsDraft;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.edit.DocumentSignatures;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("release")
class SettingsEditCommandTest {
    private static final String POLICY = """
            # Reviewed every quarter.
            apiVersion: holdpoint.dev/v1alpha1
            kind: ChangePolicy
            metadata: {name: default}
            spec:
              # Raised with each edit.
              version: 9 # nine
              roundHours: 24
            """;
    private static final String LONGER = "sed -i 's/roundHours: 24/roundHours: 48/'";

    @TempDir
    private Path folder;

    private Shop shop;
    private Path roster;
    private Path policy;

    @BeforeEach
    void signedSettings() throws IOException {
        shop = new Shop(Files.createDirectory(folder.resolve("keys")));
        Path settings =
                Files.createDirectories(folder.resolve("settings/my policies")).getParent();
        roster = Files.writeString(settings.resolve("roster.yaml"), Serialization.asYaml(shop.roster(1)));
        Files.writeString(settings.resolve("values.yaml"), "not: [settings");
        policy = Files.writeString(settings.resolve("my policies/it's $(default).yaml"), POLICY);
        for (String person : List.of("ada", "ben")) {
            sign(roster, person);
            sign(policy, person);
        }
        Files.copy(
                shop.keyFile("ada"),
                Files.createDirectory(folder.resolve(".ssh")).resolve("id_ed25519"));
    }

    private void sign(Path file, String person) {
        assertThat(Cli.run(
                                new SettingsSignCommand(),
                                "-f",
                                file.toString(),
                                "--key",
                                shop.keyFile(person).toString())
                        .exit())
                .isZero();
    }

    private Cli edit(Path file, String editor, String... more) {
        return Cli.run(
                new SettingsEditCommand(Map.of("HOME", folder.toString(), "EDITOR", editor)),
                Stream.concat(Stream.of("-f", file.toString()), Stream.of(more)).toArray(String[]::new));
    }

    private Cli edited(Path file, String... more) {
        return edit(
                file,
                "false",
                Stream.concat(Stream.of("--no-edit"), Stream.of(more)).toArray(String[]::new));
    }

    private static void replace(Path file, String from, String to) throws IOException {
        assertThat(Files.readString(file)).contains(from);
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private static List<SettingsDocument> documents(Path file) throws IOException {
        return SettingsDraft.documents(Files.readString(file));
    }

    private static void has(SettingsDocument document, long version, int signatures) {
        assertThat(document.id().version()).isEqualTo(version);
        assertThat(document.signatures()).hasSize(signatures);
        assertThat(DocumentSignatures.valid(document)).hasSize(signatures);
    }

    private void commit() {
        Processes.must(
                folder.resolve("settings"),
                "sh",
                "-c",
                "git init -q . && git add -A && git -c user.name=x -c user.email=x@shop.example commit -qm settings");
    }

    @Test
    void an_edit_gets_the_next_version_and_the_callers_signature_and_a_second_signer_completes_it() throws IOException {
        Cli edit = edit(policy, LONGER);

        assertThat(edit.output())
                .contains(
                        "ChangePolicy default is now version 10",
                        "1 more signature is needed, by any of ben",
                        "it'\\''s $(default).yaml'\n");
        assertThat(edit.exit()).isZero();
        has(documents(policy).getFirst(), 10, 1);
        assertThat(Files.readString(policy))
                .contains(
                        "# Reviewed every quarter.",
                        "  # Raised with each edit.\n  version: 10 # nine\n  roundHours: 48\n");
        sign(policy, "ben");
        assertThat(Cli.run(new SettingsVerifyCommand(), "-f", policy.toString(), "--roster", roster.toString())
                        .exit())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void an_editor_that_changes_nothing_or_fails_signs_nothing(String editor) throws IOException {
        replace(policy, "roundHours: 24", "roundHours: 1");
        String before = Files.readString(policy);

        Cli edit = edit(policy, editor);

        assertThat(edit.output()).contains("nothing was signed");
        assertThat(edit.exit()).isEqualTo(editor.equals("true") ? Exit.DONE : Exit.BAD_INPUT);
        assertThat(policy).hasContent(before);
    }

    @Test
    void only_the_changed_document_of_a_file_gets_a_new_version() throws IOException {
        Files.writeString(
                policy,
                Serialization.asYaml(shop.signed(shop.stack(1), "ada", "ben")) + "---\n" + Files.readString(policy));

        edit(policy, LONGER);

        has(documents(policy).getFirst(), 1, 2);
        has(documents(policy).getLast(), 10, 1);
    }

    @Test
    void a_changed_comment_keeps_version_and_signatures() throws IOException {
        assertThat(edit(policy, "sed -i s/quarter/year/").output()).contains("No signature is missing");
        has(documents(policy).getFirst(), 9, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void a_file_that_was_edited_on_windows_is_raised_once(String charset) throws IOException {
        String text = "\uFEFF"
                + Files.readString(policy)
                        .replace("roundHours: 24", "roundHours: 48")
                        .replace("\n", "\r\n");
        Files.writeString(policy, text, Charset.forName(charset));

        edited(policy);
        edited(policy);

        has(documents(policy).getFirst(), 10, 1);
        assertThat(Files.readString(policy)).doesNotContainPattern("[^\r]\n");
    }

    @Test
    void a_version_that_was_raised_by_hand_is_not_raised_again() throws IOException {
        edit(policy, "sed -i 's/roundHours: 24/roundHours: 48/; s/version: 9/version: 10/'");
        has(documents(policy).getFirst(), 10, 1);

        commit();
        replace(policy, "version: 10", "version: 11");
        commit();
        edited(policy);
        has(documents(policy).getFirst(), 11, 1);
    }

    @Test
    void a_signed_version_that_was_never_committed_still_counts() throws IOException {
        commit();
        edit(policy, LONGER);
        replace(policy, "roundHours: 48", "roundHours: 72");

        edited(policy);

        has(documents(policy).getFirst(), 11, 1);
    }

    @Test
    void the_version_stays_on_request_and_for_a_draft_that_nobody_signed() throws IOException {
        edit(policy, LONGER, "--keep-version");
        has(documents(policy).getFirst(), 9, 1);

        Files.writeString(policy, POLICY);
        edit(policy, LONGER);
        has(documents(policy).getFirst(), 9, 1);
    }

    @Test
    void a_mistake_stays_in_the_file_and_correcting_it_raises_the_version_once() throws IOException {
        Cli wrong = edit(policy, "sed -i s/roundHours/roundHour/");
        assertThat(wrong.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(wrong.output())
                .contains("roundHour", "The file has your edits")
                .doesNotContain("Usage");

        edit(policy, "sed -i 's/roundHour: 24/roundHours: 48/'");

        has(documents(policy).getFirst(), 10, 1);
    }

    @Test
    void a_roster_is_judged_under_its_previous_version() throws IOException {
        Cli edit = edit(roster, "sed -i s/Standard/Evaluation/");

        assertThat(edit.output())
                .contains("ApproverRoster people version 2: 1 more signature is needed, by any of ben");
        has(documents(roster).getFirst(), 2, 1);
        assertThat(edited(roster).output())
                .contains("under its previous version")
                .doesNotContain("No signature is missing");
    }

    @Test
    void somebody_who_may_not_sign_prepares_the_version_for_those_who_may() throws IOException {
        Files.delete(folder.resolve(".ssh/id_ed25519"));
        assertThat(edit(policy, LONGER).output()).contains("You have not signed", "2 more signatures are needed");

        Cli stranger = edited(policy, "--key", shop.keyFile("mallory").toString());

        assertThat(stranger.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(stranger.output()).contains("belongs to no settings signer");
        has(documents(policy).getFirst(), 10, 0);
    }

    @Test
    void a_spec_on_one_line_is_raised_and_signed() throws IOException {
        String text = POLICY.substring(0, POLICY.indexOf("spec:"))
                + "spec: {version: 9, signatures: [old], roundHours: 24}\n";
        Files.writeString(policy, text);

        assertThat(edited(policy).exit()).isZero();
        has(documents(policy).getFirst(), 10, 1);
    }

    @Test
    void a_roster_that_was_edited_outside_git_is_signed_but_not_called_complete() throws IOException {
        replace(roster, "Standard", "Evaluation");

        assertThat(edited(roster).output())
                .contains("under its previous version")
                .doesNotContain("No signature is missing");
        has(documents(roster).getFirst(), 2, 1);
    }

    @Test
    void a_document_that_somebody_else_altered_is_named_and_not_signed() throws IOException {
        InfrastructureStack altered = shop.signed(shop.stack(1), "ada", "ben");
        altered.getSpec().requesters = List.of("mallory");
        String planted = Serialization.asYaml(altered);
        Files.writeString(policy, planted + "---\n" + Files.readString(policy));

        Cli edit = edit(policy, LONGER);

        assertThat(edit.output()).contains("InfrastructureStack shop-prod version 1 has no valid signature");
        assertThat(Files.readString(policy)).startsWith(planted);
        has(documents(policy).getLast(), 10, 1);
    }

    @Test
    void a_wrong_key_leaves_the_raised_version_for_another() throws IOException {
        assertThat(edit(policy, LONGER, "--key", shop.keyFile("mallory").toString())
                        .exit())
                .isEqualTo(Exit.BAD_INPUT);
        has(documents(policy).getFirst(), 10, 0);
    }
}
