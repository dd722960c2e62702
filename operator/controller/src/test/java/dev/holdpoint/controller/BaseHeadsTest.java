package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaseHeadsTest {
    private final AtomicInteger fetches = new AtomicInteger();
    private final AtomicBoolean down = new AtomicBoolean();

    @TempDir
    private Path folder;

    private ShopWorld world;
    private Repository git;
    private InfrastructureChange template;
    private Ports ports;
    private BaseHeads heads;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        template = world.change(Phase.Planning);
        git = world.rolesRepository(() -> 0, () -> {}).keepingRefsFor(Duration.ofSeconds(5));
        Repository counting = (Repository) Proxy.newProxyInstance(
                Repository.class.getClassLoader(), new Class<?>[] {Repository.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("fetch")) {
                        fetches.incrementAndGet();
                        if (down.get()) {
                            throw new Unavailable("Git does not answer");
                        }
                    }
                    return method.getName().equals("refresh")
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(git, arguments);
                });
        Ports shop = world.ports();
        LedgerReader ledger = new GitLedgerReader(
                git, world.shop.root(), Optional.of(world.shop.key("attestor").key()));
        ports = new Ports(
                shop.settings(),
                shop.settingsVerifier(),
                any -> counting,
                any -> ledger,
                shop.plans(),
                shop.grants(),
                shop.runs(),
                shop.stateStore(),
                shop.rounds(),
                shop.clock(),
                shop.steady(),
                shop.admissionHealth(),
                shop.secrets(),
                shop.modules());
        heads = new BaseHeads(world.changes());
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<InfrastructureChange> arrive(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> {
                    InfrastructureChange change = new InfrastructureChange();
                    change.getMetadata().setNamespace("agents");
                    change.getMetadata().setName(prefix + "-" + number);
                    change.setSpec(template.getSpec());
                    return world.kube.client().resource(change).create();
                })
                .toList();
    }

    private Optional<String> main() {
        return Optional.of(world.git.atServer("rev-parse", "main"));
    }

    @Test
    void forty_new_changes_share_one_fetch() {
        List<InfrastructureChange> burst = arrive("burst", 40);

        try (ExecutorService workers = Executors.newFixedThreadPool(4)) {
            var reads = burst.stream()
                    .map(change -> CompletableFuture.supplyAsync(() -> heads.of(change, ports), workers))
                    .toList();
            assertThat(reads.stream().map(CompletableFuture::join)).containsOnly(main());
        }
        assertThat(fetches).hasValue(1);
    }

    @Test
    void a_change_that_arrives_after_the_fetch_gets_the_commit_that_was_pushed_before_it() {
        Optional<String> before = heads.of(arrive("first", 1).getFirst(), ports);
        Processes.must(world.clone, "sh", "-c", "echo more >>other/README");
        world.commit("ada", "More");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");

        assertThat(heads.of(arrive("second", 1).getFirst(), ports))
                .isEqualTo(main())
                .isNotEqualTo(before);
        assertThat(fetches).hasValue(2);
    }

    @Test
    void a_burst_waits_once_for_a_failing_fetch_and_gets_no_older_head() {
        git.fetch();
        down.set(true);

        assertThat(arrive("burst", 3).stream().map(change -> heads.of(change, ports)))
                .containsOnly(Optional.empty());
        assertThat(fetches).hasValue(1);

        down.set(false);
        assertThat(heads.of(arrive("later", 1).getFirst(), ports)).isEqualTo(main());
    }
}
