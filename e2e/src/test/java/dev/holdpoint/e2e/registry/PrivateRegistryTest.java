package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.registry.RegistrySite;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.providercache.CacheClient;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Registries and mirrors that need a token, as a role calls them through its cache. */
final class PrivateRegistryTest {
    private static final String SOURCE = "acme/dns";
    private static final String ADDRESS = "registry.opentofu.org/" + SOURCE;
    private static final String TOKEN = "s3cr3t-t0ken";

    @TempDir
    Path folder;

    private volatile String token = TOKEN;
    private LoopbackRegistry registry;
    private LoopbackRegistry storage;
    private ProviderDownloads settings;
    private DownloadingCache downloads;
    private CacheServer server;
    private ProviderCache cache;
    private Path zip;

    @BeforeEach
    void start() throws IOException {
        Authority authority = new Authority(folder.resolve("pki"));
        registry = new LoopbackRegistry(folder.resolve("registry"), authority);
        storage = new LoopbackRegistry(folder.resolve("storage"), authority);
        registry.publish(SOURCE, "1.0.0", "one");
        zip = registry.site.zip(SOURCE, "1.0.0");
        Files.copy(zip, storage.site.folder().resolve("p.zip"));
        for (String path : List.of("/v1/", "/releases/", "/mirror/", "/terraform/")) {
            registry.server.protect(path, TOKEN);
        }
        settings = registry.asRegistry();
        settings.hosts.add(storage.host());
        settings.credentials = List.of("acme");
        downloads = new DownloadingCache(
                new PackageStore(folder.resolve("cache"), 1 << 20, Clock.systemUTC()),
                DownloadingCache.Limits.USUAL,
                Clock.systemUTC());
        server = new CacheServer(0, downloads);
        cache = new CacheClient(server.port(), names -> List.of(new ModuleLogin(registry.server.url(), "", token)));
    }

    @AfterEach
    void stop() {
        server.close();
        downloads.close();
        registry.close();
        storage.close();
    }

    private void downloads() {
        assertThat(cache.versions(settings, ADDRESS)).containsExactly("1.0.0");
        assertThat(cache.fetch(settings, ADDRESS, "1.0.0").orElseThrow().zh()).isEqualTo("zh:" + Digest.of(zip));
    }

    private void refused(String... words) {
        assertThatThrownBy(() -> cache.fetch(settings, ADDRESS, "1.0.0"))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContaining(token);
    }

    @Test
    void a_registrys_token_follows_no_redirect_to_another_host() throws IOException {
        registry.site.write(
                "releases/acme/dns/" + zip.getFileName() + RegistrySite.REDIRECT, storage.server.url() + "/p.zip");

        downloads();
        assertThat(storage.server.requests()).containsExactly("/p.zip");
        assertThat(storage.server.signedIn()).isEmpty();
    }

    @Test
    void it_follows_none_on_its_own_host_either() {
        registry.server.protect("/assets/", TOKEN);

        refused("HTTP 401 for /assets/", "after a redirect");
        assertThat(registry.server.signedIn()).noneMatch(path -> path.startsWith("/assets/"));
    }

    @Test
    void a_mirrors_token_follows_no_link_to_another_host() throws IOException {
        registry.site.write("mirror/" + ADDRESS + "/index.json", "{\"versions\": {\"1.0.0\": {}}}");
        registry.site.write(
                "mirror/" + ADDRESS + "/1.0.0.json",
                "{\"archives\": {\"%s\": {\"url\": \"%s/p.zip\", \"hashes\": [\"zh:%s\"]}}}"
                        .formatted(ProviderCache.PLATFORM, storage.server.url(), Digest.of(zip)));
        settings.registry = null;
        settings.mirror = registry.server.url() + "/mirror";

        downloads();
        assertThat(storage.server.requests()).containsExactly("/p.zip");
        assertThat(storage.server.signedIn()).isEmpty();
    }

    @Test
    void a_release_mirror_gets_the_token() throws IOException {
        registry.site.publish(Program.TERRAFORM, "1.9.8", zip);
        settings.releaseMirror = registry.server.url();

        assertThat(cache.fetch(settings, "terraform", "1.9.8")).isPresent();
    }

    @Test
    void a_rejected_token_is_not_shown_and_its_replacement_works_at_once() {
        token = "expired-t0ken";
        refused("HTTP 401", "renew the token for " + registry.server.url());

        token = TOKEN;
        downloads();
    }

    @Test
    void a_stack_that_names_no_credential_gets_nothing_from_the_cache() {
        downloads();
        settings.credentials = null;

        refused("HTTP 401", "`providerDownloads.credentials`");
        assertThatThrownBy(() -> cache.versions(settings, ADDRESS)).isInstanceOf(Stalled.class);
    }
}
