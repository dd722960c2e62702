package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.init.AdoptCommand;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.RegistryServer;
import dev.holdpoint.devtools.registry.RegistrySite;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.providercache.DownloadingCache;
import dev.holdpoint.providercache.PackageServer;
import dev.holdpoint.providercache.PackageStore;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.runner.EngineRun;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades on a stack with the settings that {@code adopt} writes, through the real operator, attestor, apply gate and engines. The
 * registry is on loopback, and serves the random provider under several names and versions.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class UpgradeRoundTest {
    private static final String OLD = "1.5.7";
    private static final String NEW = "1.15.5";
    private static final String MAIN = "shop/main.tf";
    private static final String PET = "resource \"random_pet\" \"mascot\" { length = 2 }\n";
    private static final String QUEUE = "resource \"terraform_data\" \"queue\" { input = %d }\n";
    private static final String PROVIDER =
            "terraform {\n required_providers {\n random = { source = \"%s\", version = \"%s\" }\n }\n}\n" + PET;

    private static RegistryServer registry;
    private static DownloadingCache cache;
    private static PackageServer packages;
    private static ProviderDownloads downloads;

    @TempDir
    private Path folder;

    private RealEngineShop shop;
    private BaseBranchShop people;

    @BeforeAll
    static void publish(@TempDir Path shared) throws IOException {
        RegistrySite site = new RegistrySite(Files.createDirectory(shared.resolve("site")));
        for (String version : List.of(OLD, NEW)) {
            Optional<RealEngine> engine = RealEngine.ofConda(EngineName.Terraform, version);
            Assumptions.assumeTrue(engine.isPresent(), "no conda client");
            site.publish(ProgramLock.Program.TERRAFORM, version, engine.get().binary());
        }
        Cache machine = Cache.ofThisMachine();
        Path random = CondaProvider.RANDOM.install(machine, new Progress(System.out, machine));
        site.publish("hashicorp/random", "3.9.0", random);
        site.publish("acme/random", "5.40.0", random);
        site.publish("acme/random", "6.2.0", random);
        Authority authority = new Authority(shared.resolve("pki"));
        registry = new RegistryServer(site, loopback(0), authority.server("registry", List.of("127.0.0.1")));
        downloads = new ProviderDownloads();
        downloads.registry = registry.url();
        downloads.releaseMirror = registry.url();
        downloads.caBundle = Files.readString(authority.certificateFile());
        PackageStore store = new PackageStore(shared.resolve("store"), 1L << 30, InstantSource.system());
        cache = new DownloadingCache(store, DownloadingCache.Limits.USUAL, InstantSource.system());
        packages = new PackageServer(loopback(0), store);
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @AfterAll
    static void stop() throws IOException {
        if (packages != null) {
            packages.close();
            cache.close();
            registry.close();
        }
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** Installs the stack for a root module with one file, and pushes that file. */
    private void adopt(String file, String text) throws IOException {
        Path checkout = folder.resolve("checkout");
        Files.createDirectories(checkout.resolve(file).getParent());
        Files.writeString(checkout.resolve(file), text);
        Path out = folder.resolve("adopted");
        Cli run = Cli.run(
                new AdoptCommand(),
                checkout.toString(),
                "--offline",
                "--out=" + out,
                "--engine=terraform@" + OLD,
                "-o=json");
        String yaml = Files.readString(out.resolve(
                new ObjectMapper().readTree(run.output()).at("/stacks/0/file").asText()));
        StackSpec adopted = new KubernetesSerialization()
                .unmarshal(yaml, InfrastructureStack.class)
                .getSpec();
        shop = new RealEngineShop(folder, spec -> {
            spec.path = adopted.path;
            spec.engine = adopted.engine;
            spec.providers = adopted.providers;
            spec.capabilities = adopted.capabilities;
            spec.providerDownloads = downloads;
        });
        shop.packages = Optional.of(loopback(packages.port()));
        people = new BaseBranchShop(shop.world, new ShopAtWork(shop.world));
        people.push("ada", file, text);
    }

    private void ask(Map<String, String> files) {
        people.git("ada", "pull", "-q", "--ff-only", "origin", "main");
        List<FileEditSpec> edits = new ArrayList<>();
        files.forEach((path, text) -> {
            FileEditSpec edit = new FileEditSpec();
            edit.path = path;
            edit.content = text;
            edit.operation =
                    Files.exists(shop.world.clone.resolve(path)) ? EditOperation.Replace : EditOperation.Create;
            edits.add(edit);
        });
        shop.ask(spec -> spec.source.files = edits);
        shop.roles.downloadWith(cache);
        shop.roles.control();
    }

    private void planWithoutPermission(Map<String, String> files) {
        ask(files);
        assertThat(shop.status().permission).isNull();
        assertThat(shop.world.runs.sights).as(shop.status().message).containsKey(RunKind.PLAN);
        shop.plan();
    }

    /** Returns the review. */
    private String apply() throws Exception {
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        String review = shop.review();

        shop.settle();
        assertThat(shop.status().message).isEqualTo("applied and merged");
        return review;
    }

    @Test
    void a_newer_engine() throws Exception {
        String main = "terraform { required_version = \"%s\" }\n" + QUEUE;
        adopt(MAIN, main.formatted("~> 1.5.0", 0));
        planWithoutPermission(Map.of(MAIN, main.formatted("~> 1.5.0", 1)));
        apply();
        assertThat(shop.state()).contains(OLD);

        ask(Map.of(MAIN, main.formatted("~> 1.4.0", 1)));
        assertThat(shop.status().phase).isEqualTo(Phase.Refused);

        planWithoutPermission(Map.of(MAIN, main.formatted("~> 1.15.0", 1)));
        assertThat(apply()).contains("Terraform is upgraded from 1.5.7 to 1.15.5.");

        planWithoutPermission(Map.of(MAIN, main.formatted("~> 1.15.0", 2)));
        assertThat(apply()).doesNotContain("upgraded");
        assertThat(shop.state()).contains(NEW);
    }

    @Test
    void a_new_major_version_of_a_provider() throws Exception {
        adopt(MAIN, PROVIDER.formatted("acme/random", "~> 5.40"));
        planWithoutPermission(Map.of(MAIN, PROVIDER.formatted("acme/random", "~> 6.2")));
        assertThat(apply()).contains("constraint of provider `acme/random` changes", "pins `acme/random 6.2.0`");
    }

    @Test
    void a_utility_provider_is_downloaded_only_when_it_is_used() throws Exception {
        adopt(MAIN, QUEUE.formatted(1));
        planWithoutPermission(Map.of("shop/pet.tf", PET));
        assertThat(apply()).contains("now uses provider `hashicorp/random`");
        assertThat(registry.requests().toString())
                .contains("hashicorp/random")
                .doesNotContain("hashicorp/null", "hashicorp/time");
    }

    @Test
    void a_new_local_module_and_a_later_edit_of_it() throws Exception {
        adopt(MAIN, QUEUE.formatted(1));
        String module = "modules/bell/main.tf";
        ask(Map.of(module, QUEUE.formatted(1)));
        assertThat(shop.status().phase).as("nothing calls it").isEqualTo(Phase.Refused);

        planWithoutPermission(
                Map.of("shop/b.tf", "module \"b\" { source = \"../modules/bell\" }\n", module, QUEUE.formatted(1)));
        String review = apply();
        planWithoutPermission(Map.of(module, QUEUE.formatted(2)));
        assertThat(review).contains("now calls the local module `modules/bell`");
        assertThat(shop.review()).contains("module.b.terraform_data.queue").doesNotContain("now calls");
    }

    @Test
    void an_ignore_rule_beside_the_root_module() throws Exception {
        adopt("main.tf", QUEUE.formatted(5));
        planWithoutPermission(Map.of("main.tf", QUEUE.formatted(20), ".gitignore", "*.bak\n"));
        apply();
        assertThat(shop.world.git.atServer("show", "main:.gitignore")).isEqualTo("*.bak");
    }

    @Test
    void another_provider_needs_one_permission_which_the_attestor_verifies_and_records() throws Exception {
        adopt(MAIN, QUEUE.formatted(1));
        ask(Map.of("shop/pet.tf", PROVIDER.formatted("acme/random", "~> 5.40")));
        assertThat(shop.status().message).contains("shop/pet.tf:3: the provider \"acme/random\" is new");
        assertThat(shop.world.runs.sights).isEmpty();
        String tag = shop.allow(people);
        shop.plan();

        shop.world.git.atServer("tag", "-d", tag);
        shop.world.runs.sights.clear();
        shop.roles.attest();
        assertThat(shop.status().message).contains("no valid permission for the provider acme/random");
        assertThat(shop.world.runs.sights).as("the attestor's render run").isEmpty();

        people.git("ada", "push", "-q", "origin", tag);
        shop.roles.attest();
        assertThat(shop.world.runs.sights).containsKey(RunKind.RENDER);
        apply();
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo=" + shop.world.git.clone("audit"),
                "--root=" + shop.world.shop.root().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(verified.output()).contains("ada allowed the provider acme/random");

        planWithoutPermission(Map.of("shop/pet.tf", PROVIDER.formatted("acme/random", "~> 6.2")));
        apply();
        planWithoutPermission(Map.of("shop/pet.tf", "# Only the state needs the provider now.\n"));
        assertThat(shop.review()).contains("random_pet.mascot");
    }
}
