package dev.holdpoint.app.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.credentials.MountedSecret;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The console's flags and its Secret. No test here sends a request. */
class ConsoleCommandTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "--url=https://console.example, needs all of",
        "--oidc-group=sre, needs all of",
        "--url=https://console.example --oidc-issuer=https://id.example --oidc-client-id=a, at least one --oidc-group",
        "--port=70000, --port",
        "--credentials=no-such-folder, is not a folder"
    })
    void half_a_login_or_a_wrong_flag_starts_nothing(String flags, String message) {
        StringWriter err = new StringWriter();
        String all = "--kubeconfig=no-such-file --root=" + "a".repeat(64) + " " + flags;

        assertThat(new CommandLine(new ConsoleCommand())
                        .setErr(new PrintWriter(err, true))
                        .execute(all.split(" ")))
                .isEqualTo(2);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void the_client_secret_is_the_same_however_its_file_was_saved() throws IOException {
        Path file = folder.resolve("oidc-client-secret");
        assertThat(ConsoleCommand.clientSecret(new MountedSecret(folder))).isEmpty();
        for (var charset : java.util.List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(file, "\ufeffs3cret\r\n", charset);
            assertThat(ConsoleCommand.clientSecret(new MountedSecret(folder))).contains("s3cret");
        }
        Files.writeString(file, "\n");
        assertThatThrownBy(() -> ConsoleCommand.clientSecret(new MountedSecret(folder)))
                .isInstanceOf(Stalled.class);
    }

    @Test
    void the_credential_goes_to_no_other_url() throws IOException {
        Files.writeString(folder.resolve("url"), "https://git.example/shop.git");
        Files.writeString(folder.resolve("username"), "reader");
        Files.writeString(folder.resolve("password"), "s3cret");
        ChangeRepository other = new ChangeRepository();
        other.setSpec(new RepositorySpec());
        other.getSpec().url = "https://other.example/shop.git";

        try (var git = new ConsoleGit(Optional.of(new MountedSecret(folder)), folder, Sha256.of(new byte[0]))) {
            assertThatThrownBy(() -> git.apply(other)).hasMessageContaining("no Git credential for this repository");
        }
    }
}
