package dev.holdpoint.reconcile.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The periodic tasks on informers. This API server sends no events, so the informers stay as they started. */
class InformerCacheTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private JGitRepository repository;
    private InformerCache cache;
    private SettingsRecorder recorder;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        repository = world.git.repository();
        cache = new InformerCache(world.kube.client());
        recorder = new SettingsRecorder(
                world.kube.client(),
                Optional.of(cache),
                world.ports(),
                any -> ledger(),
                new PendingSettings(new CanonicalSettings(), world.shop.root()));
    }

    @AfterEach
    void close() {
        cache.close();
        repository.close();
        world.close();
    }

    private Ledger ledger() {
        return new GitLedger(repository, world.shop.root(), world.shop.key("attestor"));
    }

    @Test
    void a_cache_that_has_not_listed_yet_does_not_answer_that_nothing_exists() {
        assertThatThrownBy(() -> cache.list(DeletionGuard.class)).isInstanceOf(Unavailable.class);
    }

    @Test
    void idle_settings_cost_no_list() {
        cache.start(() -> {});
        SettingsReporter reporter = new SettingsReporter(world.kube.client(), cache, world.ports());
        recorder.record();
        world.kube.whenAsked(requests::add);

        recorder.record();
        reporter.report();

        assertThat(requests)
                .filteredOn(request -> request.startsWith("GET"))
                .isNotEmpty()
                .allMatch(request -> request.endsWith("/leases/holdpoint-canary"));
        assertThat(world.ports().settings().stack(Shop.STACK).orElseThrow().getStatus().inForce)
                .isEqualTo(1);
        assertThat(cache.find(InfrastructureStack.class, Shop.STACK)
                        .orElseThrow()
                        .getStatus())
                .as("the informer's object is not modified")
                .isNull();
    }

    @Test
    void the_ledger_gets_what_the_api_server_has_and_not_what_the_cache_had() {
        DeletionGuard withdrawn = world.shop.signed(world.shop.guard(1, "terraform_data.old"), "ada", "ben");
        world.install(withdrawn);
        cache.start(() -> {});
        world.kube
                .client()
                .resource(world.shop.signed(world.shop.guard(2, "terraform_data.new"), "ada", "ben"))
                .update();

        recorder.record();

        assertThat(ledger().read(Optional.empty()).proven())
                .map(entry -> ((SettingsRecorded) entry.fact()).document().id().toString())
                .filteredOn(name -> name.startsWith("DeletionGuard"))
                .containsExactly("DeletionGuard shop-data version 2");
    }
}
