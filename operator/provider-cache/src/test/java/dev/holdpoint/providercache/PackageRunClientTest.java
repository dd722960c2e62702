package dev.holdpoint.providercache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A package's way from a role's cache into a run pod. */
class PackageRunClientTest implements RunClient {
    private static final String FROM_IMAGE = "h1:" + "A".repeat(43) + "=";

    @TempDir
    Path folder;

    private PackageStore store;
    private PackageServer server;
    private PackageRunClient line;
    private String h1;
    private Path inPod;

    @BeforeEach
    void a_cached_package() throws IOException {
        Path unpacked = Files.createDirectories(folder.resolve("unpacked/docs")).getParent();
        Files.writeString(unpacked.resolve("terraform-provider-dns"), "program".repeat(400_000));
        Files.writeString(unpacked.resolve("docs/empty file"), "");
        h1 = PackageHash.of(unpacked);
        store = new PackageStore(folder.resolve("cache"), 1 << 30, Clock.systemUTC());
        store.add(PackageHash.folderName(h1), unpacked);
        server = new PackageServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), store);
        RunPaths paths = new RunPaths(folder.resolve("pod"));
        inPod = Files.createDirectories(paths.downloads()).resolve(PackageHash.folderName(h1));
        line = new PackageRunClient(
                this, new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), paths);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        ProviderLock lock = new ProviderLock(List.of(
                new ProviderLock.Entry("example.org/acme/dns", "1.0.0", h1),
                new ProviderLock.Entry("example.org/acme/own", "1.0.0", FROM_IMAGE)));
        return Optional.of(new RunApi.Assignment(
                "OpenTofu", "", "", "", Map.of(), "", lock.text(), Optional.empty(), Optional.empty(), 60));
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        throw new AssertionError("nothing is delivered");
    }

    @Test
    void the_assignment_arrives_with_its_packages() throws IOException {
        assertThat(line.assignment()).isPresent();

        assertThat(PackageHash.of(inPod)).isEqualTo(h1);
        assertThat(inPod.resolve("terraform-provider-dns")).isExecutable();
        assertThat(inPod.getParent().toFile().list()).hasSize(1);
    }

    @Test
    void a_waiting_pod_copies_what_its_stack_used_last() throws IOException {
        store.used("shop", List.of(PackageHash.folderName(h1)));

        line.prefetch("shop");

        assertThat(PackageHash.of(inPod)).isEqualTo(h1);
    }

    @Test
    void a_prefetched_package_is_not_copied_again() throws IOException {
        store.used("shop", List.of(PackageHash.folderName(h1)));
        line.prefetch("shop");
        Files.writeString(cachedProgram(), "a second copy would fail");

        assertThat(line.assignment()).isPresent();
        assertThat(PackageHash.of(inPod)).isEqualTo(h1);
    }

    @Test
    void a_waiting_pod_drops_a_package_that_its_stack_stopped_using_and_an_assigned_one_does_not() throws IOException {
        store.used("shop", List.of(PackageHash.folderName(h1)));
        line.prefetch("shop");
        line.prefetch("a-stack-without-packages");
        assertThat(inPod.getParent()).isEmptyDirectory();

        line.prefetch("shop");
        line.assignment();
        line.prefetch("a-stack-without-packages");
        assertThat(inPod).isDirectory();
    }

    @Test
    void a_provider_that_differs_from_its_pin_never_reaches_the_engine() throws IOException {
        Files.writeString(cachedProgram(), "another program");

        assertThatThrownBy(line::assignment)
                .isInstanceOf(Unavailable.class)
                .hasMessageContainingAll("acme/dns", "does not match");
        assertThat(inPod.getParent()).isEmptyDirectory();
    }

    private Path cachedProgram() {
        return store.use(PackageHash.folderName(h1)).orElseThrow().resolve("terraform-provider-dns");
    }

    @Test
    void without_the_cache_there_is_no_assignment() throws IOException {
        server.close();

        assertThatThrownBy(line::assignment).isInstanceOf(Unavailable.class).hasMessageContaining("acme/dns");
    }

    @Test
    void nothing_but_a_hash_names_a_package() throws IOException {
        Path volume = inPod.getParent();

        new PackageClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), volume)
                .copy("../packages");

        assertThat(volume.getParent().toFile().list()).hasSize(1);
        assertThat(volume).isEmptyDirectory();
    }
}
