package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.registry.SiteKey;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import dev.holdpoint.providercache.ReleaseSite;
import dev.holdpoint.review.derive.StackPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures of engines and Terragrunt. A server on loopback is the release site, and has the publisher's key. */
final class ReleaseSignatureTest {
    private static final String SIGNATURE = "terraform/1.9.8/terraform_1.9.8_SHA256SUMS.sig";
    private static final SiteKey OTHER = new SiteKey("Another publisher");

    @TempDir
    Path folder;

    private final StackSpec stack = new StackSpec();
    private LoopbackRegistry releases;
    private LoopbackRegistry keys;
    private DownloadingCache cache;

    @BeforeEach
    void start() throws IOException {
        Authority authority = new Authority(folder.resolve("pki"));
        releases = new LoopbackRegistry(folder.resolve("releases"), authority);
        keys = new LoopbackRegistry(folder.resolve("keys"), authority);
        keys.site.write("key.asc", SiteKey.PUBLISHER.armored());
        publish(Program.TERRAFORM, "1.9.8");
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.Terraform;
        stack.engine.version = "1.9.8";
        stack.providerDownloads = releases.asRegistry();
        stack.providerDownloads.hosts.add(keys.host());
        String inRegistry = "/" + keys.site.folder().relativize(keys.site.download("hashicorp/null", "3.2.3"));
        ReleaseSite site = new ReleaseSite(
                releases.server.url(),
                SiteKey.PUBLISHER.fingerprint(),
                List.of(keys.server.url() + "/key.asc", keys.server.url() + inRegistry));
        cache = new DownloadingCache(
                new PackageStore(folder.resolve("cache"), 1 << 20, Clock.systemUTC()),
                DownloadingCache.Limits.USUAL,
                Clock.systemUTC(),
                program -> program == Program.TERRAGRUNT
                        ? new ReleaseSite(
                                site.url(),
                                site.fingerprint(),
                                ReleaseSite.of(program).keyUrls())
                        : site);
    }

    @AfterEach
    void stop() {
        cache.close();
        releases.close();
        keys.close();
    }

    private void publish(Program program, String version) throws IOException {
        releases.site.publish(program, version, Files.writeString(folder.resolve("binary"), "program"));
    }

    private void signWith(SiteKey key) throws IOException {
        Path site = releases.site.folder();
        Files.write(site.resolve(SIGNATURE), key.sign(Files.readAllBytes(site.resolve(SIGNATURE.replace(".sig", "")))));
    }

    private void accepted() {
        assertThat(StackPrograms.resolve(stack, cache).pins()).isNotEmpty();
    }

    private void refused(Class<? extends RuntimeException> as, String... words) {
        assertThatThrownBy(() -> StackPrograms.resolve(stack, cache))
                .isInstanceOf(as)
                .hasMessageContainingAll(words);
    }

    @ParameterizedTest
    @CsvSource({
        "TERRAFORM, 1.9.8, terraform/1.9.8/terraform_1.9.8_SHA256SUMS.sig",
        "TOFU, 1.6.0, opentofu/opentofu/releases/download/v1.6.0/tofu_1.6.0_SHA256SUMS.gpgsig",
        "TERRAGRUNT, 0.98.0, gruntwork-io/terragrunt/releases/download/v0.98.0/SHA256SUMS.gpgsig"
    })
    void a_release_needs_the_signature_file_that_its_publisher_uploads(
            Program program, String version, String signature) throws IOException {
        publish(program, version);
        releases.site.write(
                "gruntwork-io/terragrunt/releases/download/v0.98.0/terragrunt-signing-key.asc",
                SiteKey.PUBLISHER.armored());
        Path aside = Files.move(releases.site.folder().resolve(signature), folder.resolve("aside"));
        assertThatThrownBy(() -> cache.fetch(stack.providerDownloads, program.fileName(), version))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining(signature + " does not exist");

        Files.move(aside, releases.site.folder().resolve(signature));
        assertThat(cache.fetch(stack.providerDownloads, program.fileName(), version))
                .isPresent();
    }

    @Test
    void terragrunt_from_before_its_signatures_needs_none() throws IOException {
        publish(Program.TERRAGRUNT, "0.97.2");

        assertThat(cache.fetch(stack.providerDownloads, "terragrunt", "0.97.2")).isPresent();
        assertThat(releases.server.requests()).noneMatch(path -> path.endsWith(".gpgsig"));
    }

    @Test
    void only_the_key_with_the_pinned_fingerprint_counts() throws IOException {
        signWith(OTHER);
        keys.site.write("key.asc", OTHER.armored() + SiteKey.PUBLISHER.armored());
        refused(
                Stalled.class,
                "terraform 1.9.8",
                "unknown key " + OTHER.fingerprint().substring(24),
                "releaseKeys");

        keys.site.write("key.asc", OTHER.armored());
        refused(Unavailable.class, "cannot get the publisher's key " + SiteKey.PUBLISHER.fingerprint(), keys.host());
        assertThat(releases.server.requests()).noneMatch(path -> path.endsWith(".zip"));
    }

    @Test
    void the_key_comes_from_a_registry_when_its_first_place_fails() throws IOException {
        keys.server.protect("/key.asc", "unknown");
        refused(Unavailable.class, "HTTP 401");

        keys.publish("hashicorp/null", "3.2.3", "null");
        accepted();
    }

    @Test
    void a_stack_that_allows_no_host_with_the_key_contacts_none() {
        stack.providerDownloads.hosts.clear();

        accepted();
        assertThat(keys.server.requests()).isEmpty();
    }

    @Test
    void a_mirror_is_checked_only_against_the_stacks_keys() throws IOException {
        signWith(OTHER);
        stack.providerDownloads.releaseMirror = releases.server.url();
        accepted();

        stack.providerDownloads.releaseKeys = SiteKey.PUBLISHER.armored();
        refused(Stalled.class, "unknown key");
        stack.providerDownloads.releaseKeys = "key.asc";
        refused(Stalled.class, "contains no OpenPGP public key");
        stack.providerDownloads.releaseKeys = SiteKey.PUBLISHER.armored() + OTHER.armored();
        accepted();
        assertThat(keys.server.requests()).isEmpty();
    }

    @Test
    void a_pinned_binary_needs_no_signature() throws IOException {
        signWith(OTHER);
        stack.engine.sha256 = Digest.of("program");
        accepted();

        stack.engine.sha256 = null;
        refused(Stalled.class, "unknown key");
    }
}
