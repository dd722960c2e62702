package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.TerragruntSpec;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.registry.RegistrySite;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.CacheClient;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import dev.holdpoint.review.derive.StackPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Engines and Terragrunt, from a server on loopback that is laid out like their release sites. */
final class ReleaseDownloadTest {
    @TempDir
    Path folder;

    private final StackSpec stack = new StackSpec();
    private LoopbackRegistry releases;
    private DownloadingCache downloads;
    private CacheServer server;
    private ProviderCache cache;
    private Path terraform;

    @BeforeEach
    void start() throws IOException {
        releases = new LoopbackRegistry(folder.resolve("releases"), new Authority(folder.resolve("pki")));
        terraform = publish(Program.TERRAFORM, "1.9.8", "terraform");
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.Terraform;
        stack.engine.version = "1.9.8";
        stack.providerDownloads = releases.asRegistry();
        stack.providerDownloads.registry = null;
        stack.providerDownloads.releaseMirror = releases.server.url();
        Clock clock = Clock.systemUTC();
        downloads = new DownloadingCache(
                new PackageStore(folder.resolve("cache"), 1 << 20, clock), DownloadingCache.Limits.USUAL, clock);
        server = new CacheServer(0, downloads);
        cache = new CacheClient(server.port(), names -> List.of());
    }

    @AfterEach
    void stop() {
        server.close();
        downloads.close();
        releases.close();
    }

    private Path publish(Program program, String version, String content) throws IOException {
        return releases.site.publish(program, version, Files.writeString(folder.resolve("binary"), content));
    }

    private ProgramLock resolve() {
        return StackPrograms.resolve(stack, cache);
    }

    private void refused(Class<? extends RuntimeException> as, String... words) {
        assertThatThrownBy(this::resolve).isInstanceOf(as).hasMessageContainingAll(words);
    }

    private static ProgramLock.Pin pin(Program program, String version, String content) {
        return new ProgramLock.Pin(program, version, PackageHash.ofOneFile(program.fileName(), Digest.of(content)));
    }

    @Test
    void terraform_is_downloaded_once_and_pinned_by_its_binary() {
        assertThat(resolve().pins()).containsExactly(pin(Program.TERRAFORM, "1.9.8", "terraform"));
        resolve();

        assertThat(releases.server.requests())
                .hasSize(3)
                .startsWith(
                        "/terraform/1.9.8/terraform_1.9.8_SHA256SUMS",
                        "/terraform/1.9.8/terraform_1.9.8_" + ProviderCache.PLATFORM + ".zip");
    }

    @Test
    void opentofu_and_terragrunt_come_from_their_github_releases() throws IOException {
        publish(Program.TOFU, "1.9.8", "tofu");
        publish(Program.TERRAGRUNT, "1.0.6", "terragrunt");
        stack.engine.name = EngineName.OpenTofu;
        stack.terragrunt = new TerragruntSpec();
        stack.terragrunt.version = "1.0.6";

        assertThat(resolve().pins())
                .containsExactly(pin(Program.TOFU, "1.9.8", "tofu"), pin(Program.TERRAGRUNT, "1.0.6", "terragrunt"));
        assertThat(releases.server.requests())
                .contains(
                        "/opentofu/opentofu/releases/download/v1.9.8/tofu_1.9.8_SHA256SUMS",
                        "/gruntwork-io/terragrunt/releases/download/v1.0.6/SHA256SUMS",
                        "/gruntwork-io/terragrunt/releases/download/v1.0.6/terragrunt_" + ProviderCache.PLATFORM);
    }

    @Test
    void a_version_that_does_not_exist_or_lacks_this_platform_is_for_an_administrator() throws IOException {
        stack.engine.version = "1.9.99";
        refused(Stalled.class, "terraform 1.9.99 is not published", "`engine.version`");

        releases.site.write(
                "terraform/1.9.99/terraform_1.9.99_SHA256SUMS",
                "0".repeat(64) + "  terraform_1.9.99_solaris_amd64.zip\r\n");
        refused(Stalled.class, "is not published for " + ProviderCache.PLATFORM);
    }

    @Test
    void a_download_that_differs_from_its_checksum_is_discarded() throws IOException {
        Files.copy(publish(Program.TERRAFORM, "1.9.7", "another"), terraform, StandardCopyOption.REPLACE_EXISTING);

        refused(Unavailable.class, "terraform 1.9.8", "does not match its published checksum");
        assertThat(folder.resolve("cache/packages")).isEmptyDirectory();
    }

    @Test
    void a_login_page_is_not_taken_for_a_missing_release() throws IOException {
        releases.site.write("terraform/1.9.8/terraform_1.9.8_SHA256SUMS", "<html>Sign in</html>");

        refused(Unavailable.class, releases.host(), "is not a list of checksums");
    }

    @Test
    void a_release_without_its_binary_is_refused() throws IOException {
        Files.copy(publish(Program.TOFU, "1.9.8", "tofu"), terraform, StandardCopyOption.REPLACE_EXISTING);
        releases.site.write(
                "terraform/1.9.8/terraform_1.9.8_SHA256SUMS", Digest.of(terraform) + " *" + terraform.getFileName());

        refused(Stalled.class, "contains no file named terraform");
    }

    @Test
    void a_redirect_needs_its_host_named() throws IOException {
        try (LoopbackRegistry other =
                new LoopbackRegistry(folder.resolve("other"), new Authority(folder.resolve("pki")))) {
            releases.site.write(
                    "terraform/1.9.8/" + terraform.getFileName() + RegistrySite.REDIRECT,
                    other.server.url() + "/terraform.zip");

            refused(Stalled.class, other.host(), "`providerDownloads.hosts`");
            assertThat(other.server.requests()).isEmpty();
        }
    }

    @Test
    void the_stack_can_pin_the_binary() {
        stack.engine.sha256 = Digest.of("terraform");
        assertThat(resolve().pins()).hasSize(1);

        stack.engine.sha256 = Digest.of("another");
        refused(Stalled.class, "`engine.sha256`");
    }

    @Test
    void a_plan_must_pin_exactly_what_this_role_downloaded() {
        ProgramLock published = resolve();
        assertThat(StackPrograms.verify(stack, cache, published.text())).isEqualTo(published);

        String other = new ProgramLock(List.of(pin(Program.TERRAFORM, "1.9.8", "another"))).text();
        for (String lock : List.of("", other, published.text() + other)) {
            assertThatThrownBy(() -> StackPrograms.verify(stack, cache, lock))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining(published.pins().getFirst().h1());
        }
    }

    @Test
    void terragrunt_needs_downloads() {
        stack.providerDownloads = null;
        stack.terragrunt = new TerragruntSpec();

        refused(Stalled.class, "Terragrunt", "`providerDownloads`");
    }
}
