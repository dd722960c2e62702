package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts how often each command of a real engine reads a provider's package, from the kernel's count of bytes read. */
@ParameterizedClass
@MethodSource("engines")
class ProviderHashingTest {

    private static final Map<String, byte[]> FILES = PlayedPod.stack("resource \"random_pet\" \"name\" {}");

    private static Path provider;
    private static String h1;

    @Parameter
    RealEngine engine;

    @TempDir
    Path folder;

    private enum From {
        CACHE,
        IMAGE
    }

    static List<RealEngine> engines() throws IOException {
        return ProviderRunTest.engines();
    }

    @BeforeAll
    static void install() throws IOException {
        Assumptions.assumeTrue(Conda.find(System.getenv()).isPresent(), "no conda client");
        Cache cache = Cache.ofThisMachine();
        provider = CondaProvider.RANDOM.install(cache, new Progress(System.out, cache));
        h1 = PackageHash.of(provider);
    }

    @Test
    void the_engine_never_hashes_a_package_that_the_sidecar_has_checked() throws Exception {
        apply(plan(From.CACHE), From.CACHE);

        assertThat(hashes()).containsExactly("init 0", "plan 0", "show 0", "init 0", "apply 0");
    }

    @Test
    void the_engine_hashes_a_package_from_an_image_once_before_it_starts_it() throws Exception {
        apply(plan(From.IMAGE), From.IMAGE);

        assertThat(hashes()).containsExactly("init 0", "plan 1", "show 1", "init 0", "apply 1");
    }

    /** Such a plan has the hash in its own copy of the lock, as one of a package from an image has. */
    @Test
    void a_plan_of_an_earlier_release_is_still_applied() throws Exception {
        apply(plan(From.IMAGE), From.CACHE);

        assertThat(hashes()).endsWith("apply 1");
    }

    private Delivery.Plan plan(From from) throws Exception {
        try (PlayedPod pod = pod(RunKind.PLAN, Optional.empty(), from)) {
            assertThat(pod.sidecar().wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            Delivery.Plan plan = (Delivery.Plan) pod.product();
            assertThat(plan.lockFile()).isEqualTo(lock());
            return plan;
        }
    }

    private void apply(Delivery.Plan plan, From from) throws Exception {
        try (PlayedPod pod = pod(RunKind.APPLY, Optional.of(plan.plan()), from)) {
            assertThat(pod.sidecar().render()).as(pod::log).isEqualTo(EngineRun.DONE);
            assertThat(pod.wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            assertThat(pod.gate.newest()).asString().contains("random_pet");
        }
    }

    private String address() {
        return (engine.name() == EngineName.Terraform ? "registry.terraform.io" : "registry.opentofu.org")
                + "/hashicorp/random";
    }

    private String lock() {
        return new ProviderLock(List.of(new ProviderLock.Entry(address(), CondaProvider.RANDOM.version(), h1))).text();
    }

    private PlayedPod pod(RunKind kind, Optional<byte[]> plan, From from) throws IOException {
        Path root = folder.resolve("pod");
        FileTree.delete(root);
        PlayedPod pod =
                new PlayedPod(root, kind, engine.assignment(FILES, lock(), Optional.empty(), plan), new MemoryGate());
        Path place = switch (from) {
            case CACHE -> pod.paths.downloads().resolve(PackageHash.folderName(h1));
            case IMAGE ->
                pod.paths
                        .providers()
                        .resolve(Path.of(address(), CondaProvider.RANDOM.version(), ProviderCache.PLATFORM));
        };
        Files.createDirectories(place.getParent());
        Processes.must(folder, "cp", "-R", provider.toString(), place.toString());
        return pod.engineIs("""
                '%s' "$@" || exit
                echo "$1 $(sed -n 's/rchar: //p' /proc/$$/io)" >> '%s'
                """.formatted(engine.binary(), folder.resolve("reads")));
    }

    /** Each command, and how many times the package's size it has read. */
    private List<String> hashes() throws IOException {
        long size =
                Stream.of(provider.toFile().listFiles()).mapToLong(File::length).sum();
        return Files.readAllLines(folder.resolve("reads")).stream()
                .map(line -> line.split(" ", -1))
                .map(words -> words[0] + " " + Long.parseLong(words[1]) / size)
                .toList();
    }
}
