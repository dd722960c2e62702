package dev.holdpoint.e2e.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.e2e.registry.LoopbackRegistry.Signing;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageStore;
import dev.holdpoint.review.derive.ProviderResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenTofu and Holdpoint ask the same registry, and must choose the same version and compute the same hash. */
final class RegistryAgainstEngineTest {
    private static final String SOURCE = "acme/dns";

    @TempDir
    Path folder;

    private Authority authority;
    private LoopbackRegistry registry;
    private Path work;
    private final StackSpec stack = new StackSpec();

    @BeforeEach
    void start() throws IOException {
        authority = new Authority(folder.resolve("pki"));
        registry = new LoopbackRegistry(folder.resolve("registry"), authority);
        for (String version : List.of("1.2.0", "1.2.9", "1.10.0", "1.9.0", "2.0.0", "2.1.0-beta1")) {
            registry.publish(SOURCE, version, "program " + version);
        }
        work = Files.createDirectory(folder.resolve("work"));
        Files.writeString(
                folder.resolve("tofurc"),
                "host \"registry.opentofu.org\" {\n  services = { \"providers.v1\" = \"" + registry.server.url()
                        + "/v1/providers/\" }\n}\n");
        stack.engine = new EngineSpec();
        stack.engine.name = EngineName.OpenTofu;
        stack.providers = List.of(new ProviderSpec());
        stack.providers.getFirst().source = SOURCE;
        stack.providerDownloads = registry.asRegistry();
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ">= 1",
                "~> 1",
                "~> 1.2",
                "~> 1.2.0",
                "1.9",
                "> 1.2, != 1.10.0, < 2",
                "2.1.0-beta1",
                ">= 1.2.0-rc1",
                "2.1.0-beta1, >= 1.9"
            })
    void a_constraint_selects_what_the_engine_selects(String constraint) throws IOException {
        require(constraint);
        ProviderLock.Entry ours = resolved();

        tofu("init", "-no-color");

        CommittedLock.Entry theirs =
                ((CommittedLock.Read) CommittedLock.of(tree(), "")).entries().getFirst();
        assertThat(ours.address()).isEqualTo(theirs.address());
        assertThat(ours.version()).isEqualTo(theirs.version());
        assertThat(theirs.hashes()).contains(ours.h1());
    }

    @Test
    void the_engines_lock_file_keeps_a_version_that_is_not_the_newest() throws IOException {
        require("1.2.0");
        tofu("init", "-no-color");
        require(">= 1.0");

        assertThat(resolved().version()).isEqualTo("1.2.0");
    }

    @Test
    void a_mirror_that_the_engine_wrote_gives_the_same_package() throws IOException {
        require("~> 1.2");
        ProviderLock.Entry fromRegistry = resolved();
        try (LoopbackRegistry mirror = new LoopbackRegistry(folder.resolve("mirror"), authority)) {
            tofu(
                    "providers",
                    "mirror",
                    mirror.site.folder().resolve("providers").toString());
            registry.close();
            stack.providerDownloads.registry = null;
            stack.providerDownloads.mirror = mirror.server.url() + "/providers";

            assertThat(resolved()).isEqualTo(fromRegistry);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SIGNED, registry.opentofu.org, true",
        "SIGNED, registry.terraform.io, true",
        "NO_KEYS, registry.opentofu.org, true",
        "NO_KEYS, registry.terraform.io, false",
        "SECOND_KEY, registry.opentofu.org, true",
        "UNKNOWN_KEY, registry.opentofu.org, false",
        "OTHER_FILE, registry.opentofu.org, false",
        "NO_SIGNATURE, registry.opentofu.org, false"
    })
    void a_signature_is_accepted_if_the_engine_accepts_it(Signing signing, String host, boolean accepted)
            throws IOException {
        registry.resign(SOURCE, "2.0.0", signing);
        require("2.0.0");
        Files.writeString(
                work.resolve("main.tf"),
                Files.readString(work.resolve("main.tf")).replace("Acme/", host + "/acme/"));
        Files.writeString(
                folder.resolve("tofurc"),
                Files.readString(folder.resolve("tofurc")).replace("registry.opentofu.org", host));
        stack.providers.getFirst().source = host + "/" + SOURCE;

        if (accepted) {
            assertThat(resolved().version()).isEqualTo("2.0.0");
            tofu("init", "-no-color");
        } else {
            assertThatThrownBy(this::resolved).isInstanceOf(Stalled.class).hasMessageContaining("ask the publisher");
            assertThatThrownBy(() -> tofu("init", "-no-color")).hasMessageContaining("signature");
        }
    }

    private void require(String constraint) throws IOException {
        Files.writeString(work.resolve("main.tf"), """
                terraform {
                  required_providers {
                    dns = { source = "Acme/DNS", version = "%s" }
                  }
                }
                """.formatted(constraint));
    }

    private ProviderLock.Entry resolved() throws IOException {
        PackageStore store = new PackageStore(folder.resolve("cache"), 1 << 20, Clock.systemUTC());
        try (DownloadingCache cache = new DownloadingCache(store, DownloadingCache.Limits.USUAL, Clock.systemUTC())) {
            return new ProviderResolver("shop", stack, cache, List::of)
                    .resolve(tree(), Optional.empty())
                    .entries()
                    .getFirst();
        }
    }

    private Tree tree() throws IOException {
        List<TreeEntry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(work)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                entries.add(new TreeEntry(file.getFileName().toString(), TreeEntry.REGULAR, Files.readAllBytes(file)));
            }
        }
        return ((Tree.Reading.Sound) Tree.read(entries)).tree();
    }

    private void tofu(String... arguments) {
        Cache cache = Cache.ofThisMachine();
        Path tofu = new GoTools(Path.of(System.getProperty("holdpoint.root")), cache, new Progress(System.out, cache))
                .binary(GoTool.TOFU);
        Command.of(Stream.concat(Stream.of(tofu.toString()), Stream.of(arguments))
                        .toList())
                .in(work)
                .with("TF_CLI_CONFIG_FILE", folder.resolve("tofurc").toString())
                .with("SSL_CERT_FILE", authority.certificateFile().toString())
                .with("CHECKPOINT_DISABLE", "1")
                .run();
    }
}
