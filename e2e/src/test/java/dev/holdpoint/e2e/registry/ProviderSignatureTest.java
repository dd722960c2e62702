package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.e2e.registry.LoopbackRegistry.Signing;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.providercache.CacheClient;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import dev.holdpoint.review.derive.ProviderResolver;
import dev.holdpoint.review.derive.PublishedProviders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures of providers, from a role's resolver to a registry on loopback. */
final class ProviderSignatureTest {
    private static final String SOURCE = "hashicorp/random";
    private static final String ADDRESS = "registry.opentofu.org/" + SOURCE;

    private final StackSpec stack = PublishedProviders.stack();
    private final List<CommittedLock.Entry> reviewed = new ArrayList<>();
    private LoopbackRegistry registry;
    private DownloadingCache downloads;
    private CacheServer server;
    private ProviderCache cache;
    private String zh;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        registry = new LoopbackRegistry(folder.resolve("registry"), new Authority(folder.resolve("pki")));
        registry.publish(SOURCE, "1.0.0", "one");
        zh = "zh:" + Digest.of(registry.site.zip(SOURCE, "1.0.0"));
        stack.providerDownloads = registry.asRegistry();
        downloads = new DownloadingCache(
                new PackageStore(folder.resolve("cache"), 1 << 20, Clock.systemUTC()),
                DownloadingCache.Limits.USUAL,
                Clock.systemUTC());
        server = new CacheServer(0, downloads);
        cache = new CacheClient(server.port(), names -> List.of());
    }

    @AfterEach
    void stop() {
        server.close();
        downloads.close();
        registry.close();
    }

    private ProviderResolver resolver() {
        return new ProviderResolver("shop", stack, cache, () -> reviewed);
    }

    /** The change's own lock file always has the package's hash. */
    private ProviderLock resolve() {
        return resolver()
                .resolve(
                        PublishedProviders.tree(Map.of(
                                "live/main.tf",
                                "provider \"random\" {}",
                                PublishedProviders.LOCK,
                                PublishedProviders.lockFile(ADDRESS, "1.0.0", zh))),
                        Optional.empty());
    }

    private void refused(String problem) {
        assertThatThrownBy(this::resolve)
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("hashicorp/random", problem);
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_KEY, made by the unknown key",
        "OTHER_FILE, does not match the file",
        "NO_SIGNATURE, has no signature"
    })
    void a_package_without_a_valid_signature_is_not_downloaded(Signing signing, String problem) throws IOException {
        registry.resign(SOURCE, "1.0.0", signing);

        refused(problem);
        assertThat(registry.server.requests()).noneMatch(path -> path.endsWith(".zip"));
    }

    @Test
    void a_mirror_with_a_registry_needs_the_signature_and_a_mirror_alone_does_not() throws IOException {
        registry.resign(SOURCE, "1.0.0", Signing.UNKNOWN_KEY);
        registry.site.write(
                ADDRESS + "/1.0.0.json",
                "{\"archives\": {\"%s\": {\"url\": \"/%s\", \"hashes\": [\"%s\"]}}}"
                        .formatted(
                                ProviderCache.PLATFORM,
                                registry.site.folder().relativize(registry.site.zip(SOURCE, "1.0.0")),
                                zh));
        stack.providerDownloads.mirror = registry.server.url();
        refused("unknown key");

        stack.providerDownloads.registry = null;
        assertThat(resolve().entries()).hasSize(1);
    }

    @Test
    void a_pinned_hash_replaces_the_signature_for_its_own_stack_only() throws IOException {
        registry.resign(SOURCE, "1.0.0", Signing.NO_SIGNATURE);
        ProviderSpec provider = stack.providers.get(1);
        provider.version = "1.0.0";
        provider.h1 = PackageHash.ofOneFile("terraform-provider-random", Digest.of("one"));
        resolver().verify(resolve());
        assertThat(registry.server.requests()).noneMatch(path -> path.endsWith(".sig"));

        provider.h1 = PackageHash.ofOneFile("terraform-provider-random", Digest.of("two"));
        refused("correct `h1`");
        provider.h1 = null;
        refused("has no signature");
    }

    @Test
    void a_package_that_a_reviewed_commit_locked_keeps_planning_and_applying() throws IOException {
        registry.resign(SOURCE, "1.0.0", Signing.UNKNOWN_KEY);
        reviewed.add(new CommittedLock.Entry(ADDRESS, "0.9.0", List.of(zh), 1));
        reviewed.add(new CommittedLock.Entry("registry.opentofu.org/acme/other", "1.0.0", List.of(zh), 1));
        reviewed.add(new CommittedLock.Entry(ADDRESS, "1.0.0", List.of("zh:" + "0".repeat(64)), 1));
        refused("unknown key");

        // Terraform wrote this entry, and both registries link to the publisher's zip.
        reviewed.add(new CommittedLock.Entry("registry.terraform.io/" + SOURCE, "1.0.0", List.of(zh), 1));
        // No plan used it while OpenTofu's own entry was there.
        refused("unknown key");

        reviewed.removeIf(entry -> entry.address().equals(ADDRESS));
        ProviderLock lock = resolve();
        resolver().verify(lock);

        reviewed.clear();
        assertThatThrownBy(() -> resolver().verify(lock)).hasMessageContaining("unknown key");
    }
}
