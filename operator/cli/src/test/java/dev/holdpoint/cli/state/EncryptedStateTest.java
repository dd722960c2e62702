package dev.holdpoint.cli.state;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.controller.housekeeping.OutputPublisher;
import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code state pull} and {@code output} in an installation that encrypts its states. */
@Tag("slow")
final class EncryptedStateTest {
    @TempDir
    Path folder;

    private ShopWorld world;
    private StateStore stateStore;
    private StateCli cli;
    private String statesKey;
    private String pipelineKey;
    private String pipelinePublicKey;

    @BeforeEach
    void open() throws IOException, NoSuchAlgorithmException {
        world = new ShopWorld(Files.createDirectory(folder.resolve("world")));
        stateStore = new KubeStateStore(
                world.kube.client(), ShopWorld.CLOCK, HybridCipher.of(CipherKeys.OPENSSL, CipherKeys.PUBLIC));
        cli = StateCli.on(world.kube, folder);
        statesKey =
                Files.writeString(folder.resolve("states"), CipherKeys.OPENSSL).toString();
        byte[] der = KeyPairGenerator.getInstance("X25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String pem = "-----BEGIN PRIVATE KEY-----\r\n" + Base64.getEncoder().encodeToString(der)
                + "\r\n-----END PRIVATE KEY-----\r\n";
        pipelineKey = Files.writeString(folder.resolve("pipeline"), pem, UTF_16).toString();
        pipelinePublicKey = PrivateKeys.publicKeys(pem).getFirst();
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_key_comes_from_a_file_or_from_the_operators_secret() {
        store(12, StateFileTest.STATE);

        StateCli.Result without = cli.state("pull", Shop.STACK);
        assertThat(without.exit()).isEqualTo(Exit.REFUSED);
        assertThat(without.stdout()).isEmpty();
        assertThat(without.messages()).contains("--key FILE");

        assertThat(cli.state("pull", Shop.STACK, "--key", statesKey).text()).isEqualTo(StateFileTest.STATE);

        world.install(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("holdpoint-system")
                .withName("operator-signing")
                .endMetadata()
                .addToData("states", Base64.getEncoder().encodeToString(CipherKeys.OPENSSL.getBytes(UTF_8)))
                .build());
        assertThat(cli.state("pull", Shop.STACK).text()).isEqualTo(StateFileTest.STATE);
        assertThat(cli.output(Shop.STACK).text())
                .contains("password = <sensitive>", "url = \"https://grüße.example\"")
                .doesNotContain("hunter2");
    }

    @Test
    void a_signed_reader_gets_the_current_outputs_and_not_the_state() {
        store(12, StateFileTest.STATE);
        readBy(true);
        publish();

        assertThat(pipelineOutput().text()).isEqualTo("hunter2");
        assertThat(cli.state("pull", Shop.STACK, "--key", pipelineKey).exit()).isEqualTo(Exit.REFUSED);

        store(13, StateFileTest.STATE.replace("12", "13").replace("hunter2", "rotated"));
        assertThat(pipelineOutput().exit()).as("never the former value").isEqualTo(Exit.REFUSED);
        publish();
        assertThat(pipelineOutput().text()).isEqualTo("rotated");
    }

    @Test
    void a_reader_that_nobody_signed_for_gets_nothing() {
        store(12, StateFileTest.STATE);
        readBy(false);
        publish();

        assertThat(pipelineOutput().exit()).isEqualTo(Exit.REFUSED);
        assertThat(pipelineOutput().messages()).contains(pipelinePublicKey, "spec.outputReaders");
    }

    @Test
    void mistakes_are_named_and_print_no_data() {
        assertBadInput(cli.state("pull", Shop.STACK), "has no state yet");
        store(12, StateFileTest.STATE);
        assertBadInput(cli.state("pull", "shop-dev"), "there is no stack shop-dev");
        assertBadInput(cli.state("pull", "../x"), "not a stack name");
        assertBadInput(cli.state("pull", Shop.STACK, "--context", "prod"), "no context prod");
        assertBadInput(
                cli.state("pull", Shop.STACK, "--key", cli.kubeconfig().toString()), "not an X25519 private key");
        assertBadInput(cli.output(Shop.STACK, "uri", "--key", statesKey), "it has password, url, zones");
        assertBadInput(cli.output(Shop.STACK, "-raw", "zones", "--key", statesKey), "use -json");
        assertBadInput(cli.output(Shop.STACK, "-raw"), "-raw needs the name");
    }

    private static void assertBadInput(StateCli.Result result, String why) {
        assertThat(result.messages()).contains(why);
        assertThat(result.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(result.stdout()).isEmpty();
    }

    private StateCli.Result pipelineOutput() {
        return cli.output(Shop.STACK, "-raw", "password", "--key", pipelineKey, "--wait", "0");
    }

    private void readBy(boolean signed) {
        InfrastructureStack stack = world.shop.signed(world.shop.stack(2), "ada", "ben");
        stack.getSpec().outputReaders = List.of(pipelinePublicKey);
        world.kube
                .client()
                .resource(signed ? world.shop.signed(stack, "ada", "ben") : stack)
                .update();
    }

    private void publish() {
        new OutputPublisher(
                        Lister.uncached(world.kube.client()),
                        new ShopAtWork(world).with(world.ports().plans(), stateStore))
                .publish();
    }

    private void store(long serial, String state) {
        StackState held = stateStore
                .claim(stateStore.find(Shop.STACK).orElseThrow(), new StateStore.Claim("a-pod", serial, "agents/one"))
                .orElseThrow();
        StateStore.NewState next = new StateStore.NewState(state.getBytes(UTF_8), "a-lineage", serial, true);
        stateStore.release(stateStore.write(held, "a-pod", next).orElseThrow(), "a-pod", false);
    }
}
