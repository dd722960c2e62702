package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.registry.RegistrySite;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.CacheClient;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The provider cache as a role calls it, against registries and mirrors on loopback. */
final class ProviderCacheTest {
    private static final String SOURCE = "acme/dns";
    private static final String ADDRESS = "registry.opentofu.org/" + SOURCE;
    private static final int MIB = 1 << 20;

    @TempDir
    Path folder;

    private volatile Instant now = Instant.now();
    private LoopbackRegistry registry;
    private LoopbackRegistry other;
    private ProviderDownloads settings;
    private DownloadingCache downloads;
    private CacheServer server;
    private ProviderCache cache;

    @BeforeEach
    void start() throws IOException {
        Authority authority = new Authority(folder.resolve("pki"));
        registry = new LoopbackRegistry(folder.resolve("registry"), authority);
        other = new LoopbackRegistry(folder.resolve("other"), authority);
        registry.publish(SOURCE, "1.0.0", "one");
        settings = registry.asRegistry();
        downloads = new DownloadingCache(
                new PackageStore(folder.resolve("cache"), 3 * MIB, () -> now),
                new DownloadingCache.Limits(MIB, 2 * MIB),
                () -> now);
        server = new CacheServer(0, downloads);
        cache = new CacheClient(server.port(), names -> List.of());
    }

    @AfterEach
    void stop() {
        server.close();
        downloads.close();
        registry.close();
        other.close();
    }

    private ProviderCache.Hashes fetch(String version) {
        return cache.fetch(settings, ADDRESS, version).orElseThrow();
    }

    private void refused(Class<? extends RuntimeException> as, String... words) throws IOException {
        assertThatThrownBy(() -> fetch("1.0.0")).isInstanceOf(as).hasMessageContainingAll(words);
        try (Stream<Path> left = Files.walk(folder.resolve("cache"))) {
            assertThat(left.filter(Files::isRegularFile)).isEmpty();
        }
    }

    private Path zip() {
        return registry.site.zip(SOURCE, "1.0.0");
    }

    private void redirectZipTo(String url) throws IOException {
        registry.site.write("releases/" + SOURCE + "/" + zip().getFileName() + RegistrySite.REDIRECT, url);
    }

    /** Makes the other server a mirror that has this zip. */
    private void mirror(Path zip, String hashes) throws IOException {
        other.site.write(ADDRESS + "/index.json", "{\"versions\": {\"1.0.0\": {}}}");
        other.site.write(
                ADDRESS + "/1.0.0.json",
                "{\"archives\": {\"%s\": {\"url\": \"p.zip\", \"hashes\": [%s]}}}"
                        .formatted(ProviderCache.PLATFORM, hashes));
        Files.copy(zip, other.site.folder().resolve(ADDRESS + "/p.zip"));
        settings.mirror = other.server.url();
    }

    @Test
    void a_package_is_downloaded_once_and_needs_no_registry_afterwards() {
        ProviderCache.Hashes hashes = fetch("1.0.0");
        registry.close();

        assertThat(hashes.zh()).isEqualTo("zh:" + Digest.of(zip()));
        assertThat(fetch("1.0.0")).isEqualTo(hashes);
    }

    @Test
    void a_new_release_is_seen_within_minutes() throws IOException {
        assertThat(cache.versions(settings, ADDRESS)).containsExactly("1.0.0");
        registry.publish(SOURCE, "1.1.0", "two");
        now = now.plus(Duration.ofMinutes(6));

        assertThat(cache.versions(settings, ADDRESS)).containsExactly("1.0.0", "1.1.0");
        assertThat(cache.versions(settings, "registry.opentofu.org/acme/none")).isEmpty();
        assertThat(cache.fetch(settings, ADDRESS, "9.9.9")).isEmpty();
    }

    @Test
    void a_redirect_is_followed_only_to_a_named_host() throws IOException {
        Files.copy(zip(), other.site.folder().resolve("p.zip"));
        redirectZipTo(other.server.url() + "/p.zip?signature=x");

        refused(Stalled.class, other.host(), "`providerDownloads.hosts`");
        assertThat(other.server.requests()).isEmpty();

        settings.hosts.add(other.host());
        assertThat(fetch("1.0.0").zh()).isEqualTo("zh:" + Digest.of(zip()));
    }

    @Test
    void a_provider_of_another_registry_needs_its_host_named() {
        assertThatThrownBy(() -> cache.versions(settings, other.host() + "/" + SOURCE))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining(other.host());
        assertThat(other.server.requests()).isEmpty();
    }

    @Test
    void a_redirect_away_from_https_or_in_a_circle_fails() throws IOException {
        redirectZipTo("http://" + registry.host() + "/p.zip");
        refused(Stalled.class, "not https");

        redirectZipTo(zip().getFileName().toString());
        refused(Unavailable.class, "redirects more than 5 times");
    }

    @Test
    void a_package_that_differs_from_its_checksum_is_discarded_and_tried_again() throws IOException {
        byte[] published = Files.readAllBytes(zip());
        registry.publish(SOURCE, "1.0.1", "another program");
        Files.copy(registry.site.zip(SOURCE, "1.0.1"), zip(), StandardCopyOption.REPLACE_EXISTING);
        refused(Unavailable.class, "does not match its published checksum");

        Files.write(zip(), published);
        assertThat(fetch("1.0.0").zh()).isEqualTo("zh:" + Digest.of(zip()));
    }

    @Test
    void the_registrys_checksum_must_be_in_the_publishers_list() throws IOException {
        registry.site.write(
                "releases/acme/dns/terraform-provider-dns_1.0.0_SHA256SUMS",
                "0".repeat(64) + "  " + zip().getFileName() + "\n");

        refused(Unavailable.class, "not in the publisher's SHA256SUMS");
    }

    @ParameterizedTest
    @CsvSource({"<html>, is not JSON", "[], not a JSON object", "{}, has no `shasum`", "'', not a JSON object"})
    void a_broken_answer_is_named(String answer, String problem) throws IOException {
        Files.writeString(registry.site.download(SOURCE, "1.0.0"), answer);

        refused(Unavailable.class, registry.host(), problem);
    }

    @Test
    void an_untrusted_or_unreadable_certificate_points_to_the_setting() throws IOException {
        settings.caBundle = null;
        refused(Unavailable.class, "TLS handshake", "caBundle");

        settings.caBundle = "ca.crt";
        refused(Stalled.class, "contains no PEM certificate");
    }

    @Test
    void a_zip_beyond_the_limit_is_refused() throws IOException {
        Files.write(zip(), new byte[MIB + 1]);

        refused(Stalled.class, "limit of 1 MiB");
    }

    @ParameterizedTest
    @CsvSource({"../outside, 1, plain relative path", "/outside, 1, plain relative path", "big, 3000000, limit of 2 MiB"
    })
    void a_zip_that_leaves_its_folder_or_swells_is_refused(String name, int size, String problem) throws IOException {
        Path zip = folder.resolve("bad.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry(name));
            out.write(new byte[size]);
        }
        mirror(zip, "\"zh:" + Digest.of(zip) + "\"");
        settings.registry = null;

        refused(Stalled.class, problem);
    }

    @Test
    void with_a_registry_a_mirrors_own_hashes_do_not_count() throws IOException {
        registry.publish(SOURCE, "1.0.1", "another program");
        Path swapped = registry.site.zip(SOURCE, "1.0.1");
        mirror(swapped, "\"zh:" + Digest.of(swapped) + "\"");
        refused(Unavailable.class, other.host(), "does not match its published checksum");

        Files.copy(zip(), other.site.folder().resolve(ADDRESS + "/p.zip"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(fetch("1.0.0").zh()).isEqualTo("zh:" + Digest.of(zip()));
        assertThat(registry.server.requests()).noneMatch(path -> path.endsWith(".zip"));
    }

    @Test
    void a_mirror_alone_must_list_hashes() throws IOException {
        mirror(zip(), "");
        settings.registry = null;

        refused(Stalled.class, "lists no hashes");
    }

    @Test
    void one_stacks_registry_does_not_answer_for_another_stack() throws IOException {
        other.publish(SOURCE, "1.0.0", "another program");

        assertThat(cache.fetch(other.asRegistry(), ADDRESS, "1.0.0")
                        .orElseThrow()
                        .h1())
                .isNotEqualTo(fetch("1.0.0").h1());
    }

    @Test
    void a_full_cache_evicts_the_least_recently_used_and_downloads_it_again() throws IOException {
        for (String version : List.of("2.0.0", "2.0.1", "2.0.2")) {
            registry.publish(SOURCE, version, version.repeat(MIB / 4));
        }
        ProviderCache.Hashes evicted = fetch("2.0.0");
        fetch("2.0.1");
        assertThatThrownBy(() -> fetch("2.0.2")).hasMessageContaining("full of packages in use");

        now = now.plus(Duration.ofMinutes(3));
        fetch("2.0.1");
        fetch("2.0.2");
        now = now.plus(Duration.ofMinutes(3));

        assertThat(fetch("2.0.0")).isEqualTo(evicted);
        assertThat(registry.server.requests())
                .filteredOn(path -> path.startsWith("/assets/") && path.matches(".*_2\\.0\\.[01]_.*"))
                .extracting(path -> path.split("_", -1)[1])
                .containsExactly("2.0.0", "2.0.1", "2.0.0");
    }
}
