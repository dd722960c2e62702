package dev.holdpoint.cli.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code InitPoliciesTest} evaluates the policies that these files give. */
final class WriteBackFilesTest {
    private Path module;
    private AwsAccounts accounts;

    @BeforeEach
    void a_module_of_the_first_release(@TempDir Path folder) throws IOException {
        module = folder;
        for (String name : List.of("attestor.tf", "denied.tf", "stack-web.deny.tf")) {
            try (InputStream text = getClass().getResourceAsStream("/released-roles/" + name)) {
                Files.writeString(
                        module.resolve(name),
                        new String(text.readAllBytes(), StandardCharsets.UTF_8).replace("\n", "\r\n"));
            }
        }
        Files.writeString(module.resolve("stack-web.tf"), "");
        Files.writeString(
                Files.createDirectory(module.resolve("denied")).resolve("web.json"),
                "{\"object\":\"arn:aws:s3:::states/web\"}\n");
        accounts = AwsAccounts.of(List.of(new AwsModule(module)));
    }

    private static S3Backend backend(String key) {
        return new S3Backend(
                Map.of("bucket", "states", "key", key, "region", "eu-west-1"), "default", Optional.empty());
    }

    private static Map<String, S3Backend> states(int count) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(i -> "s" + i, i -> backend("x".repeat(70) + i)));
    }

    private Map<Path, String> denials(Map<String, S3Backend> states) {
        return WriteBackFiles.denials(accounts, AwsModule::stacks, states);
    }

    @Test
    void a_state_that_is_denied_already_changes_nothing() {
        assertThat(denials(Map.of("web", backend("web")))).isEmpty();
    }

    @Test
    void released_code_is_replaced_and_earlier_states_keep_their_policy() {
        Map<Path, String> files = denials(states(100));

        assertThat(files)
                .containsKeys(module.resolve("denied.tf"), module.resolve("stack-web.deny.tf"))
                .doesNotContainKey(module.resolve("denied/web.json"));
        assertThat(WriteBackFiles.grants(accounts, states(1))).containsKey(module.resolve("attestor.tf"));
    }

    @Test
    void edited_code_is_kept_for_as_long_as_it_works() throws IOException {
        Files.writeString(module.resolve("denied.tf"), "# Ours", StandardOpenOption.APPEND);

        assertThat(denials(states(3))).doesNotContainKey(module.resolve("denied.tf"));
        assertThatThrownBy(() -> denials(states(100)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("denied.tf has your edits");
    }

    @Test
    void too_many_states_are_refused_with_the_limit() {
        assertThatThrownBy(() -> denials(states(700)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("10 managed policies");
        assertThatThrownBy(() -> WriteBackFiles.grants(accounts, states(400)))
                .hasMessageContaining("10 managed policies");
    }

    @Test
    void a_broken_file_is_named() throws IOException {
        Files.writeString(module.resolve("denied/web.json"), "<<<<<<< HEAD");

        assertThatThrownBy(() -> denials(states(1)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("web.json");
    }
}
