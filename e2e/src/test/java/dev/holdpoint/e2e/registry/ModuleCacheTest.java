package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.e2e.git.ModuleServer;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.providercache.ModuleCache;
import dev.holdpoint.review.scan.StaticScan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Module downloads as a role makes them, against registries and Git servers on loopback. */
final class ModuleCacheTest {
    private static final String NET = "acme/net/aws";
    private static final String TOKEN = "s3cr3t-t0ken";
    private static final String ONE = "locals { a = 1 }\n";
    private static final String TWO = "locals { a = 2 }\n";

    private final List<ModuleLogin> logins = new ArrayList<>();
    private final StackSpec stack = new StackSpec();
    private volatile Instant now = Instant.EPOCH;
    private ModuleServer server;
    private ModuleServer other;
    private ModuleCache cache;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Authority authority = new Authority(folder.resolve("pki"));
        server = new ModuleServer(folder.resolve("server"), authority);
        other = new ModuleServer(folder.resolve("other"), authority);
        stack.moduleDownloads = server.settings();
        cache = new ModuleCache(
                settings -> settings.credentials == null ? List.of() : logins,
                StaticScan.json(),
                () -> now,
                Duration.ofMinutes(2));
    }

    @AfterEach
    void stop() {
        cache.close();
        server.close();
        other.close();
    }

    private ModulePackage get(String source) {
        return get(source, "");
    }

    private ModulePackage get(String source, String version) {
        return cache.download(stack, new ModuleRequest(source, version), Optional.empty());
    }

    private static Map<String, String> files(ModulePackage module) {
        return module.files().stream()
                .collect(Collectors.toMap(TreeEntry::rawPath, it -> new String(it.content(), StandardCharsets.UTF_8)));
    }

    private void refused(String source, String... words) {
        assertThatThrownBy(() -> get(source)).isInstanceOf(ModuleRefused.class).hasMessageContainingAll(words);
    }

    private void signIn(String prefix) {
        logins.add(new ModuleLogin(server.url(prefix), "bot", TOKEN));
        stack.moduleDownloads.credentials = List.of("acme");
    }

    private void addSubmodule(String repository, String url, String commit) throws IOException {
        server.release(repository, "v0", "main.tf", "module \"lib\" { source = \"./lib\" }\n");
        server.git(repository, "update-index", "--add", "--cacheinfo", "160000," + commit + ",lib");
        server.release(
                repository, "v1", ".gitmodules", "[submodule \"lib\"]\r\n\tpath = lib\r\n\turl = " + url + "\r\n");
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** One file with this text, followed by this many MiB of zeros. */
    private static byte[] tar(String name, String text, int mebibytes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(text.length() + ((long) mebibytes << 20));
            tar.putArchiveEntry(entry);
            tar.write(text.getBytes(StandardCharsets.UTF_8));
            tar.write(new byte[mebibytes << 20]);
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }

    @Test
    void a_git_ref_is_a_tag_a_branch_or_a_commit() throws IOException {
        String first = server.release("net", "v1", "main.tf", ONE);
        server.release("net", "v2", "main.tf", TWO);

        assertThat(List.of("v1", "main", "", first, first.substring(0, 8)))
                .map(ref -> get(server.source("net", ref)))
                .map(it -> it.pin().kind() + " " + it.pin().isExact() + " "
                        + files(it).get("main.tf"))
                .containsExactly(
                        "RELEASE false " + ONE,
                        "BRANCH false " + TWO,
                        "BRANCH false " + TWO,
                        "COMMIT true " + ONE,
                        "COMMIT false " + ONE);
        refused(server.source("net", "v3"), "has no tag or branch v3");
        refused(server.source("net", "1".repeat(40)), "has no commit");
        refused(server.source("typo", "v1"), "HTTP 404");
    }

    @Test
    void a_module_brings_what_it_reaches_and_no_examples() throws IOException {
        server.release(
                "net",
                "v1",
                "modules/a/main.tf",
                "module \"b\" { source = \"../b\" }\nlocals { t = file(\"${path.module}/../../templates/t.txt\") }\n",
                "modules/b/main.tf",
                ONE,
                "modules/unused/main.tf",
                ONE,
                "templates/t.txt",
                "t",
                "LICENSE",
                "free",
                "modules/a/examples/large.bin",
                "x".repeat(Tree.MAX_FILE + 1));

        assertThat(files(get("git::" + server.url("/net.git//modules/a?ref=v1"))))
                .containsOnlyKeys("modules/a/main.tf", "modules/b/main.tf", "templates/t.txt", "LICENSE");
        refused("git::" + server.url("/net.git//templates?ref=v1"), "no configuration in");
    }

    @Test
    void a_registry_gives_the_newest_release_that_fits_and_a_change_keeps_its_own() throws IOException {
        server.release("net", "v1", "main.tf", ONE);
        server.publish(NET, "1.9.0", server.source("net", "v1"));
        ModulePin pinned = get(NET, "~> 1.2").pin();
        for (String version : List.of("v1.10.0", "1.11.0-rc1", "2.0.0")) {
            server.publish(NET, version, server.source("net", "v1"));
        }
        now = now.plus(ModuleCache.FRESH);

        assertThat(get(NET, "~> 1.2").pin().version()).isEqualTo("v1.10.0");
        assertThat(cache.download(stack, pinned.request(), Optional.of(pinned)).pin())
                .isEqualTo(pinned);
        assertThat(get(server.host() + "/" + NET, "1.11.0-rc1").pin().isExact()).isTrue();
        assertThat(get(NET).pin().version()).isEqualTo("2.0.0");
        assertThatThrownBy(() -> get(NET, "> 2"))
                .isInstanceOf(ModuleRefused.class)
                .hasMessageContaining("no release");
    }

    @Test
    void a_registry_may_name_an_archive_in_the_header_or_in_json() throws IOException {
        server.serve("/net.tgz", tar("acme-net-1/main.tf", ONE, 0));
        server.serve("/file", zip(Map.of("main.tf", ONE)));
        server.publish(NET, "1.0.0", "/net.tgz//*?archive=tar.gz");
        server.publish(NET, "2.0.0", "");
        server.serve(
                "/v1/modules/" + NET + "/2.0.0/download",
                "{\"location\": \"/file?token=abc&archive=zip\"}".getBytes(StandardCharsets.UTF_8));

        assertThat(files(get(NET, "1.0.0"))).isEqualTo(files(get(NET, "2.0.0"))).isEqualTo(Map.of("main.tf", ONE));
    }

    @Test
    void a_moved_tag_is_seen_within_minutes_and_verified_content_outlasts_an_outage() throws IOException {
        server.release("net", "v1", "main.tf", ONE);
        ModulePin first = get(server.source("net", "v1")).pin();
        server.release("net", "v1", "main.tf", TWO);
        assertThat(get(server.source("net", "v1")).pin()).isEqualTo(first);

        now = now.plus(ModuleCache.FRESH);
        ModulePin second = get(server.source("net", "v1")).pin();
        assertThat(second.digest()).isNotEqualTo(first.digest());

        server.answer("/net.git/info/refs", 503, "Retry-After", "1");
        now = now.plus(ModuleCache.FRESH);
        assertThat(cache.download(stack, second.request(), Optional.of(second)).pin())
                .isEqualTo(second);
        assertThatThrownBy(() -> get(server.source("net", "v1")))
                .isInstanceOf(Unavailable.class)
                .hasMessageContaining("503");
    }

    @Test
    void no_source_header_redirect_or_submodule_reaches_a_host_that_is_not_allowed() throws IOException {
        String commit = other.release("net", "v1", "main.tf", ONE);
        server.publish(NET, "1.0.0", other.source("net", "v1"));
        server.answer("/vanity", 200, "X-Terraform-Get", other.source("net", "v1"));
        server.answer("/net.zip", 302, "Location", other.url("/net.zip"));
        other.serve("/net.zip", zip(Map.of("main.tf", ONE)));
        server.answer(
                "/renamed.git/info/refs", 301, "Location", other.url("/net.git/info/refs?service=git-upload-pack"));
        addSubmodule("outer", other.url("/net.git"), commit);
        List<String> sources = List.of(
                other.source("net", "v1"),
                NET,
                server.url("/vanity"),
                server.url("/net.zip"),
                server.source("renamed", "v1"),
                server.source("outer", "v1"));

        sources.forEach(source -> refused(source, other.host(), "does not allow"));
        refused(other.host() + "/" + NET, other.host(), "does not allow");
        assertThat(other.requests).isEmpty();

        stack.moduleDownloads.hosts = List.of(other.host());
        assertThat(sources).allSatisfy(source -> assertThat(files(get(source))).containsValue(ONE));
    }

    @Test
    void a_server_cannot_name_a_local_path_or_plain_http() {
        for (String source :
                List.of("file:///modules/net", "git::/modules/net", "http://" + server.host() + "/net.zip")) {
            server.publish(NET, "1.0.0", source);
            now = now.plus(ModuleCache.FRESH);
            refused(NET, "the server names another source");
        }
    }

    @Test
    void packages_past_a_limit_are_refused() throws IOException {
        server.release("large", "v1", "main.tf", "#".repeat(Tree.MAX_FILE + 1));
        refused(server.source("large", "v1"), "main.tf");
        server.serve("/large.tgz", tar("main.tf", ONE, 5));
        refused(server.url("/large.tgz"), "main.tf");
        server.serve(
                "/many.zip",
                zip(IntStream.rangeClosed(0, Tree.MAX_FILES)
                        .boxed()
                        .collect(Collectors.toMap(i -> i + ".tf", i -> ""))));
        refused(server.url("/many.zip"), "more than 10000 files");
        String full = "0".repeat(Tree.MAX_FILE);
        server.serve(
                "/bomb.zip", zip(IntStream.range(0, 17).boxed().collect(Collectors.toMap(i -> i + ".txt", i -> full))));
        refused(server.url("/bomb.zip"), "64 MiB");
        server.serve("/v1/modules/" + NET + "/versions", new byte[5 << 20]);
        refused(NET, "limit of 4 MiB");
        server.serve("/escape.zip", zip(Map.of("main.tf", ONE, "../main.tf", TWO)));
        refused(server.url("/escape.zip"), "not a plain relative path");
        server.serve("/page.zip", "<html>".getBytes(StandardCharsets.UTF_8));
        refused(server.url("/page.zip"), "not a valid zip");
        server.answer("/loop", 200, "X-Terraform-Get", "/loop");
        refused(server.url("/loop"), "more than 20 other sources");
    }

    @Test
    void a_token_goes_only_below_its_prefix_and_only_for_stacks_that_name_it() throws IOException {
        server.release("team/net", "v1", "main.tf", ONE);
        server.release("team-b/net", "v1", "main.tf", ONE);
        server.protect("/team/", TOKEN);
        server.answer("/team/net.zip", 302, "Location", other.url("/team/net.zip"));
        other.serve("/team/net.zip", zip(Map.of("main.tf", ONE)));
        stack.moduleDownloads.hosts = List.of(other.host());
        signIn("/team");

        for (String source : List.of(
                server.source("team/net", "v1"), server.source("team-b/net", "v1"), server.url("/team/net.zip"))) {
            assertThat(files(get(source))).containsValue(ONE);
        }
        refused(server.source("team/../team-b/net", "v1"), "dot segment");
        assertThat(server.requests)
                .allSatisfy(it -> assertThat(it.contains(TOKEN)).as(it).isEqualTo(it.startsWith("/team/")));
        assertThat(other.requests).containsExactly("/team/net.zip");

        stack.moduleDownloads.credentials = null;
        assertThatThrownBy(() -> get(server.source("team/net", "v1")))
                .as("another stack gets nothing from the cache")
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("HTTP 401", "add a credential");
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_401", "GIT_ERROR"})
    void a_throttled_download_is_an_outage_that_is_retried_after_minutes_or_with_a_token(ModuleServer.Throttle throttle)
            throws IOException {
        String source = server.source("net", server.release("net", "v1", "main.tf", ONE));
        server.throttle = throttle;

        for (int seconds : List.of(0, 120)) {
            now = now.plusSeconds(seconds);
            assertThatThrownBy(() -> get(source))
                    .isInstanceOf(Unavailable.class)
                    .hasMessageContainingAll("limits anonymous downloads", "modules.md#throttled-downloads");
            assertThat(server.requests).as("no retry and no full fetch").containsOnlyOnce("/net.git/info/refs");
        }

        signIn("");
        assertThat(files(get(source))).containsValue(ONE);

        stack.moduleDownloads.credentials = null;
        server.throttle = ModuleServer.Throttle.NONE;
        now = now.plusSeconds(120);
        assertThat(files(get(source))).containsValue(ONE);
    }

    @Test
    void a_private_registry_gets_a_bearer_token_and_no_message_shows_a_token() throws IOException {
        server.serve("/v1/net.zip", zip(Map.of("main.tf", ONE)));
        server.publish(NET, "1.0.0", "/v1/net.zip");
        server.publish(NET, "2.0.0", "/v1/gone.zip?token=" + TOKEN);
        server.protect("/v1/", TOKEN);
        server.protect("/net.git/", "another");
        signIn("");

        assertThat(files(get(NET, "1.0.0"))).containsValue(ONE);
        assertThat(server.requests).contains("/v1/net.zip Bearer " + TOKEN);
        assertThat(List.of(NET, server.source("net", "v1")))
                .allSatisfy(source -> assertThatThrownBy(() -> get(source))
                        .hasMessageContaining("answered with HTTP 40")
                        .hasMessageNotContaining(TOKEN)
                        .hasNoCause());
    }

    @Test
    void a_submodule_of_a_package_gets_no_credential() throws IOException {
        addSubmodule("outer", "../private.git", server.release("private", "v1", "main.tf", ONE));
        server.protect("/private.git/", TOKEN);
        signIn("");

        refused(server.source("outer", "v1"), "at lib in its package", "without credentials");
        assertThat(server.requests)
                .contains("/private.git/info/refs")
                .noneMatch(it -> it.startsWith("/private.git/") && it.contains(TOKEN));
    }

    @Test
    void a_submodule_of_the_repository_keeps_its_tests_and_examples() throws IOException {
        String commit = server.release(
                "config", "v1", "test/a.json", "{}", "wrappers/main.tf", ONE, ".hidden/a", "", ".github/a.yml", "");

        assertThat(files(get("submodule::" + server.url("/config.git?ref=" + commit))))
                .containsOnlyKeys("test/a.json", "wrappers/main.tf", ".hidden/a");
    }
}
