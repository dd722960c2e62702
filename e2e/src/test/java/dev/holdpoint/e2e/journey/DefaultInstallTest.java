package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What {@code init} and {@code install} leave behind, and what a second {@code install} does. */
@Order(1)
class DefaultInstallTest extends OnSharedInstallation {
    private static final String INSTALL = "holdpoint install ~/holdpoint";

    @Test
    void the_shared_bot_account_is_a_step_before_production() throws IOException {
        assertThat(installation.installOutput())
                .contains("Holdpoint is ready.")
                .doesNotContain("warn ChangeRepository");
        assertThat(ada.type("holdpoint doctor"))
                .containsSubsequence(
                        "Before production:",
                        "todo ChangeRepository infra, operator account: the account can push to holdpoint-ledger",
                        "Nothing is broken.");
        assertThat(ada.attempt("holdpoint doctor --strict").exit()).isEqualTo(6);
    }

    @Test
    void no_key_is_left_behind() throws IOException {
        try (Stream<Path> local = Files.walk(ada.home().resolve(".local"));
                Stream<Path> settings = Files.walk(ada.home().resolve("holdpoint"))) {
            assertThat(Stream.concat(local, settings)
                            .filter(Files::isRegularFile)
                            .filter(file -> {
                                String text = TextFile.readIfThere(file).orElseThrow();
                                return text.contains("PRIVATE KEY")
                                        || text.contains("kind: Secret")
                                        || text.contains(gitea.token("operator"));
                            })
                            .map(file -> file.getFileName().toString()))
                    .containsExactly("states.key");
        }
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(ada.home().resolve("agent.kubeconfig"))))
                .isEqualTo("rw-------");
        assertThat(ada.home().resolve("agent.kubeconfig"))
                .content()
                .contains("token")
                .doesNotContain("client-key");
    }

    private String generations() {
        return admin.run(
                "get",
                "deployments,validatingadmissionpolicies,infrastructurestacks,approverrosters",
                "-A",
                "-o",
                "jsonpath={range .items[*]}{.metadata.uid}:{.metadata.generation} {end}");
    }

    @Test
    void a_second_install_changes_nothing() {
        String before = generations();
        assertThat(ada.type(INSTALL)).contains("0 settings applied").doesNotContain("Secrets created");
        assertThat(generations()).isEqualTo(before);
    }

    @Test
    void install_refuses_what_would_stop_stacks() throws IOException {
        String before = generations();
        refused(
                "settings/20-repository.yaml",
                text -> text.replaceFirst("baseBranch: \"?main\"?", "baseBranch: other"),
                4,
                "20-repository.yaml");
        refused("values.yaml", text -> text + "joiners: [somebody]\n", 4, "--change-policies");
        refused(
                "values.yaml",
                text -> text.replace(site.image(), "other@sha256:" + "1".repeat(64)),
                2,
                "formerImages: [\"" + site.image());
        assertThat(generations()).isEqualTo(before);
    }

    private void refused(String name, UnaryOperator<String> edit, int exit, String message) throws IOException {
        Path file = ada.home().resolve("holdpoint").resolve(name);
        String text = Files.readString(file);
        Files.writeString(file, edit.apply(text));
        Command.Result result = ada.attempt(INSTALL);
        Files.writeString(file, text);
        assertThat(result.output()).contains(message);
        assertThat(result.exit()).isEqualTo(exit);
    }
}
