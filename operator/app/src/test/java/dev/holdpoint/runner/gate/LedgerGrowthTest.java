package dev.holdpoint.runner.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.LargeLedger;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply pod's work does not grow with the number of changes that were applied before. */
@Tag("slow")
@Tag("release")
class LedgerGrowthTest {

    private static final String OTHER = "other";

    /** @param signatures of entries; the pod checks none without reading its file */
    private record Cost(long entries, int signatures, long objects) {}

    @Test
    void signature_checks_and_fetched_objects_are_the_same_after_four_times_as_many_entries(@TempDir Path folder)
            throws IOException {
        Cost young = apply(Files.createDirectory(folder.resolve("young")), 140);
        Cost old = apply(Files.createDirectory(folder.resolve("old")), 140 + 4 * 129);

        assertThat(old.entries()).isGreaterThan(4 * young.entries());
        assertThat(old.signatures()).isPositive().isEqualTo(young.signatures());
        assertThat(old.objects()).isPositive().isEqualTo(young.objects());
    }

    private static Cost apply(Path folder, int entries) {
        try (ShopWorld world = new ShopWorld(folder)) {
            InfrastructureStack other = world.shop.stack(1);
            other.getMetadata().setName(OTHER);
            other.getSpec().path = OTHER;
            History before = world.git.append(world.shop.settings(other, "ada", "ben"));
            new LargeLedger(before, world.shop.key("attestor"), Map.of("ada", world.shop.key("ada")))
                    .withOpen(ShopWorld.UID)
                    .append(world.git.server, List.of(OTHER), entries, true);
            ShopAtWork shop = new ShopAtWork(world);
            shop.approve();
            shop.name(ShopAtWork.POD);
            Path objects = folder.resolve("pod");
            try (JGitRepository source = new JGitRepository(
                    objects,
                    GitShop.originOf(world.clone),
                    RefScope.of("main", new ChangeId("agents", "more-memory")))) {
                AtomicInteger signatures = new AtomicInteger();
                Repository repository = counting(source, signatures);
                LedgerReader ledger = new GitLedgerReader(
                        repository,
                        world.shop.root(),
                        Optional.of(world.shop.key("attestor").key()));
                Ports pod = shop.pod(repository, ledger, world.ports().stateStore());

                assertThat(shop.open(pod, shop.assignment(), () -> {})).isInstanceOf(ApplyGate.Opening.Go.class);
                return new Cost(
                        ledger.read(Optional.empty()).number(),
                        signatures.get(),
                        count(objects) + count(objects.resolve("ledger")));
            }
        }
    }

    private static long count(Path copy) {
        return Processes.must(copy, "git", "cat-file", "--batch-all-objects", "--batch-check")
                .lines()
                .count();
    }

    private static Repository counting(Repository source, AtomicInteger signatures) {
        return (Repository) Proxy.newProxyInstance(
                Repository.class.getClassLoader(), new Class<?>[] {Repository.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("files") && arguments[1] instanceof Collection<?> paths) {
                        signatures.addAndGet((int) paths.stream()
                                .filter(path -> path.toString().endsWith(".sig"))
                                .count());
                    }
                    return method.getName().equals("ledger")
                            ? counting(source.ledger(), signatures)
                            : method.invoke(source, arguments);
                });
    }
}
