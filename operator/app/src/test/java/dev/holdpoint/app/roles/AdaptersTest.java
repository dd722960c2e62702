package dev.holdpoint.app.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.app.runs.NoRuns;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Secret is for one URL; a spec that anybody may edit must not send it to another. */
class AdaptersTest {
    private static final String OURS = "https://git.shop.example/infra.git";

    @TempDir
    private Path folder;

    private final KubeServer kube = new KubeServer();
    private Path secret;

    @BeforeEach
    void mount() throws IOException {
        secret = Files.createDirectory(folder.resolve("secret"));
        Files.writeString(secret.resolve("url"), OURS + "\n");
        Files.writeString(secret.resolve("username"), "operator\n");
        Files.writeString(secret.resolve("password"), "hunter2\n");
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private RoleCredentials credentials() {
        return RoleCredentials.ofAttestor(secret, SecretDecryption.none());
    }

    private Ports ports() {
        return new Adapters(
                        kube.client(),
                        Sha256.of(new byte[0]),
                        new Adapters.Git(credentials(), folder.resolve("git"), Duration.ZERO),
                        Cipher.NONE,
                        new PlanShare(1L << 20))
                .parts(new NoRuns())
                .ports();
    }

    private static ChangeRepository repository(String url) {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = url;
        return repository;
    }

    @Test
    void the_credential_is_read_with_the_url_that_it_is_for() {
        assertThat(credentials().login(repository(OURS))).isEqualTo(new GitLogin(OURS, "operator", "hunter2"));
    }

    @Test
    void the_repository_of_that_url_is_opened() {
        assertThat(ports().repositories().apply(repository(OURS))).isNotNull();
    }

    @Test
    void a_repository_at_another_url_is_not_opened_whoever_edited_the_spec() {
        for (String other : new String[] {
            "https://evil.example/infra.git",
            OURS + "/",
            "https://git.shop.example/infra.git.evil",
            "http://git.shop.example/infra.git"
        }) {
            assertThatThrownBy(() -> ports().repositories().apply(repository(other)))
                    .as(other)
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining(OURS)
                    .hasMessageContaining("infra")
                    .message()
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void nor_is_its_ledger_read() {
        assertThatThrownBy(() -> ports().ledgers().apply(repository("https://evil.example/infra.git")))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("another URL");
    }

    @Test
    void a_secret_that_names_no_url_is_no_credential() throws IOException {
        Files.delete(secret.resolve("url"));

        assertThatThrownBy(() -> credentials().login(repository(OURS)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("url")
                .message()
                .doesNotContain("hunter2");
    }
}
