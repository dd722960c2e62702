package dev.holdpoint.cli.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever has the backup and the key has the state, without any cluster. */
@Tag("slow")
class StateOpenCommandTest {
    private final KubeServer kube = new KubeServer();

    @TempDir
    Path folder;

    private Path key;
    private String state;

    @BeforeEach
    void write() throws IOException {
        key = Files.writeString(folder.resolve("states"), CipherKeys.OPENSSL);
        byte[] noise = new byte[1 << 20];
        new Random(7).nextBytes(noise);
        state = "{\"lineage\": \"l\", \"outputs\": \"" + Base64.getEncoder().encodeToString(noise) + "\"}";
    }

    @AfterEach
    void close() {
        kube.close();
    }

    /** As custody stores it, in several Secrets, and as kubectl prints them: by their names. */
    private Path stored(Cipher cipher) throws IOException {
        StackState shop = new StackState();
        shop.getMetadata().setNamespace("holdpoint-state");
        shop.getMetadata().setName("shop");
        shop.setSpec(new StackStateSpec());
        shop.getSpec().stack = "shop";
        shop.setStatus(new StackStateStatus());
        shop.getStatus().fence = 1L;
        shop.getStatus().lock = new LockStatus();
        shop.getStatus().lock.holder = "a-pod";
        shop.getStatus().lock.fence = 1L;
        shop.getStatus().lock.order = 1L;
        StackState held = kube.client().resource(shop).create();
        List<String> names = new KubeStateStore(kube.client(), Clock.systemUTC(), cipher)
                .write(held, "a-pod", new StateStore.NewState(state.getBytes(StandardCharsets.UTF_8), "l", 1, true))
                .orElseThrow()
                .getStatus()
                .current
                .secrets;
        assertThat(names).hasSizeGreaterThan(1);
        List<Secret> secrets = names.stream()
                .sorted()
                .map(name -> kube.client()
                        .secrets()
                        .inNamespace("holdpoint-state")
                        .withName(name)
                        .get())
                .toList();
        return Files.writeString(
                folder.resolve("secrets.json"), Serialization.asJson(Map.of("kind", "List", "items", secrets)));
    }

    private static Cli run(Object... words) {
        return Cli.run(
                new StateOpenCommand(),
                List.of(words).stream().map(Object::toString).toArray(String[]::new));
    }

    @Test
    void a_closed_state_is_printed_with_its_key() throws IOException {
        Path secrets = stored(HybridCipher.toward(CipherKeys.PUBLIC));
        Cli said = run("--key", key, secrets);
        assertThat(said.output().strip()).isEqualTo(state);
        assertThat(said.exit()).isZero();
    }

    @Test
    void one_that_was_stored_as_it_is_needs_none() throws IOException {
        assertThat(run(stored(Cipher.NONE)).output().strip()).isEqualTo(state);
    }

    @Test
    void what_is_no_state_is_bad_input() throws IOException {
        String part = "{\"metadata\": {\"name\": \"state-shop-x-%d\"}, \"data\": {\"bytes\": \"AAAA\"}}";
        for (String wrong : new String[] {
            "",
            "{}",
            "{\"items\": []}",
            part.formatted(0),
            part.formatted(1),
            "{\"items\": [" + part.formatted(0) + "," + part.formatted(0) + "]}"
        }) {
            Path other = Files.writeString(folder.resolve("other.json"), wrong);
            Cli said = run(other);
            assertThat(said.output()).as(wrong).contains("other.json");
            assertThat(said.exit()).as(wrong).isEqualTo(2);
        }
        Cli said = run("--key", folder.resolve("none"), stored(Cipher.NONE));
        assertThat(said.output()).contains("cannot read the key");
        assertThat(said.exit()).isEqualTo(2);
    }
}
