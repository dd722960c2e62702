package dev.holdpoint.attestor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.attestor.copies.CopyDependencies;
import dev.holdpoint.attestor.copies.CopySchedule;
import dev.holdpoint.attestor.copies.StateCopier;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.KubeStoredStates;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyManifest;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.MemoryCopyStore;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attestor's copies, hold and drills, with real settings, ledger and state storage. */
@Tag("slow")
class StateCopiesTest {
    private static final String STATE =
            "{\"version\":4,\"serial\":7,\"lineage\":\"shop\",\"outputs\":{\"password\":\"hunter2\"},\"resources\":[]}";

    @TempDir
    private Path folder;

    private final MemoryCopyStore store = new MemoryCopyStore();
    private ShopWorld world;
    private Cipher cipher;
    private CopyArchive archive;
    private CopySchedule schedule;
    private StateCopyHold hold;

    @BeforeEach
    void configure() throws Exception {
        world = new ShopWorld(folder);
        String pem = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getEncoder()
                        .encodeToString(KeyPairGenerator.getInstance("X25519")
                                .generateKeyPair()
                                .getPrivate()
                                .getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        cipher = HybridCipher.of(pem, PrivateKeys.publicKeys(pem).getFirst());
        ChangeRepository repository = world.shop.repository(2, "attestor");
        repository.getSpec().stateCopies = new StateCopiesSpec();
        repository.getSpec().stateCopies.bucket = "copies";
        repository.getSpec().stateCopies.region = "us-east-1";
        world.git.append(world.shop.settings(repository, "ada", "ben"));
        ChangeRepository stored = world.repository();
        stored.setSpec(world.shop.signed(repository, "ada", "ben").getSpec());
        world.kube.client().resource(stored).update();
        restart();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void restart() {
        CopyDependencies parts = new CopyDependencies(
                any -> store,
                new KubeStoredStates(world.kube.client()),
                new KubeStateVersions(world.kube.client(), cipher),
                new CopyArchive.Keys(cipher, world.shop.key("attestor")));
        StateCopier copier = new StateCopier(
                Optional.of(parts), world.kube.client(), world.ports().clock());
        archive = parts.archive(world.repository());
        schedule = new CopySchedule(
                Lister.uncached(world.kube.client()),
                world.ports().settingsVerifier(),
                world.ports().ledgers(),
                world.ports().clock(),
                world.ports().steady(),
                copier,
                Runnable::run);
        hold = new StateCopyHold(
                copier, Runnable::run, world.ports().clock(), world.ports().steady());
    }

    private void after(Duration time) {
        world.now = world.now.plus(time);
        schedule.run();
    }

    private Condition condition(String type) {
        InfrastructureStack stack = world.ports().settings().stack(Shop.STACK).orElseThrow();
        return CopyHealth.condition(stack, type).orElseThrow();
    }

    private CopyManifest newest() {
        return archive.newest(Shop.STACK, "shop").orElseThrow();
    }

    private String restored() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        archive.fetch(newest(), cipher).writeTo(out);
        return out.toString(UTF_8);
    }

    private AttestorObservation.Rendered observed() {
        return Observers.rendered(world, world.change(Phase.AwaitingApproval));
    }

    @Test
    void an_approved_plan_gets_no_order_from_an_attestor_that_cannot_copy() {
        ShopAtWork work = new ShopAtWork(world);
        work.approve();

        assertThat(work.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(world.context(work.change()).history().lastOrder(Shop.STACK)).isZero();
        assertThat(work.change().getStatus().message).contains("not applied until the state is copied");
    }

    @Test
    void no_apply_starts_while_the_store_is_down_even_without_a_state() {
        AttestorObservation.Rendered seen = observed();
        assertThat(hold.check(seen)).isEmpty();

        store.setDown(true);
        world.now = world.now.plusSeconds(30);
        Outcome outcome = hold.check(seen).orElseThrow();
        assertThat(outcome.trouble().orElseThrow()).contains("does not answer");
        assertThat(outcome.until()).isPresent();

        store.setDown(false);
        assertThat(hold.check(seen)).isEmpty();
        store.withoutObjectLock();
        world.now = world.now.plusSeconds(30);
        assertThat(hold.check(seen).orElseThrow().until()).isEmpty();
    }

    @Test
    void an_answer_of_the_store_is_reused_until_it_has_allowed_one_order() {
        AttestorObservation.Rendered seen = observed();
        assertThat(hold.check(seen)).isEmpty();
        store.setDown(true);
        assertThat(hold.check(seen)).as("while a later hold waits").isEmpty();

        hold.withEvidence(seen, (PlanApproved) world.shop.approved(1, 1, "ada"));
        assertThat(hold.check(seen)).as("for the next order").isPresent();
    }

    @Test
    void a_failed_copy_after_an_apply_blocks_the_next_apply() throws Exception {
        world.stored(STATE);
        store.failPuts(key -> true);
        schedule.run();
        AttestorObservation.Rendered seen = observed();

        assertThat(condition(CopyHealth.COPIED).getStatus()).isEqualTo("False");
        assertThat(hold.check(seen)).isPresent();

        store.failPuts(key -> false);
        assertThat(hold.check(seen)).isEmpty();
        assertThat(restored()).isEqualTo(STATE);
    }

    @Test
    void an_attestor_that_ends_between_apply_and_copy_loses_nothing() throws Exception {
        schedule.run();
        world.stored(STATE);
        store.failPuts(key -> key.endsWith(".manifest"));
        schedule.run();
        assertThat(archive.copies(Shop.STACK)).isEmpty();

        store.failPuts(key -> false);
        restart();
        after(Duration.ofSeconds(1));

        assertThat(restored()).isEqualTo(STATE);
        assertThat(Cipher.isEncrypted(store.open(newest().objectKey(), newest().objectVersion())
                        .orElseThrow()
                        .readAllBytes()))
                .isTrue();
        new SettingsReporter(world.kube.client(), Lister.uncached(world.kube.client()), world.ports()).report();
        assertThat(condition(CopyHealth.COPIED).getStatus()).isEqualTo("True");
        assertThat(condition(CopyHealth.DRILL).getStatus()).isEqualTo("True");
    }

    @Test
    void a_drill_notices_a_deleted_or_damaged_copy_and_replaces_it() throws Exception {
        world.stored(STATE);
        schedule.run();
        List<Consumer<CopyManifest>> harms = List.of(
                copy -> store.damage(copy.objectKey()),
                copy -> store.addDeleteMarker(copy.objectKey()),
                copy -> store.addDeleteMarker(copy.key()),
                copy -> store.destroy(copy.objectKey()::equals),
                copy -> store.destroy(any -> true));
        for (Consumer<CopyManifest> harm : harms) {
            harm.accept(newest());
            after(Duration.ofDays(1));
            restart();
            after(Duration.ofMinutes(1));

            assertThat(condition(CopyHealth.DRILL).getStatus()).isEqualTo("False");
            assertThat(condition(CopyHealth.DRILL).getReason()).isEqualTo(CopyHealth.REPLACED);
            assertThat(restored()).isEqualTo(STATE);

            after(Duration.ofDays(1));
            assertThat(condition(CopyHealth.DRILL).getStatus()).isEqualTo("True");
        }
    }

    @Test
    void an_idle_stack_costs_no_requests_and_keeps_a_locked_copy() {
        world.stored(STATE);
        schedule.run();
        int requests = store.requests();
        after(Duration.ofHours(1));
        assertThat(store.requests()).isEqualTo(requests);

        after(Duration.ofDays(15));
        assertThat(archive.lockedUntil(newest())).contains(world.now.plus(Duration.ofDays(30)));
    }

    @Test
    void unsigned_settings_get_no_copy() {
        world.stored(STATE);
        ChangeRepository edited = world.repository();
        edited.getSpec().stateCopies.bucket = "elsewhere";
        world.kube.client().resource(edited).update();
        schedule.run();

        assertThat(store.requests()).isZero();
        assertThat(condition(CopyHealth.COPIED).getMessage()).contains("not in force");
    }

    @Test
    void nothing_is_copied_without_a_state_key() {
        world.stored(STATE);
        cipher = Cipher.NONE;
        restart();

        assertThat(hold.check(observed()).orElseThrow().trouble().orElseThrow()).contains("no state key");
        assertThat(store.list("")).isEmpty();
    }
}
