package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.e2e.git.ModuleServer;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.providercache.ModuleCache;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloaded modules through the real operator, attestor, apply gate and engine. The registry and the Git server are on loopback. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ModuleRoundTest {
    private static final String LABEL = "acme/label/aws";
    private static final String TOKEN = "s3cr3t-t0ken";
    private static final String SOURCE = "capability-module-source";

    /** A read of a computed path, which is a capability. */
    private static final String READ =
            "locals {\n  name = \"main.tf\"\n  text = fileexists(uuidv5(\"url\", local.name))\n}\n";

    private final List<ModuleCache> caches = new ArrayList<>();
    private final RoleCache operator = new RoleCache();
    private final RoleCache attestor = new RoleCache();
    private ModuleServer server;
    private RealEngineShop shop;
    private BaseBranchShop people;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        server = new ModuleServer(folder.resolve("modules"), new Authority(folder.resolve("pki")));
        server.release("net", "v1", "main.tf", resource("first"));
        shop = new RealEngineShop(folder, spec -> {
            spec.capabilities = new CapabilitiesSpec();
            spec.moduleDownloads = server.settings();
            spec.sharedPaths = List.of("vendor");
        });
        shop.world.operatorModules = Optional.of(operator);
        shop.world.attestorModules = Optional.of(attestor);
        people = new BaseBranchShop(shop.world, new ShopAtWork(shop.world));
        emptyCaches();
    }

    @AfterEach
    void close() {
        caches.forEach(ModuleCache::close);
        shop.close();
        server.close();
    }

    private static String resource(String input) {
        return "resource \"terraform_data\" \"x\" { input = \"" + input + "\" }\n";
    }

    private static String call(String name, String source, String version) {
        return "module \"" + name + "\" {\n  source = \"" + source + "\"\n"
                + (version.isEmpty() ? "" : "  version = \"" + version + "\"\n") + "}\n";
    }

    private String net(String ref) {
        return call("net", server.source("net", ref), "");
    }

    /** One role's cache, which asks the servers again only after the test has emptied it. */
    private final class RoleCache implements ModuleDownloader {
        private ModuleCache cache;

        @Override
        public ModulePackage download(StackSpec stack, ModuleRequest request, Optional<ModulePin> recorded) {
            return cache.download(stack, request, recorded);
        }

        @Override
        public Optional<List<TreeEntry>> cached(Sha256 digest) {
            return cache.cached(digest);
        }

        void empty() {
            cache = new ModuleCache(
                    any -> List.of(new ModuleLogin(server.url(""), "bot", TOKEN)),
                    StaticScan.json(),
                    InstantSource.fixed(Instant.EPOCH),
                    Duration.ofMinutes(2));
            caches.add(cache);
        }
    }

    private void emptyCaches() {
        operator.empty();
        attestor.empty();
    }

    /** Opens a change that writes one file, on roles that have downloaded nothing yet. */
    private void ask(String name, String text) {
        emptyCaches();
        shop.world.runs.sights.clear();
        people.git("ada", "pull", "-q", "--ff-only", "origin", "main");
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/" + name;
        edit.operation =
                Files.exists(shop.world.clone.resolve(edit.path)) ? EditOperation.Replace : EditOperation.Create;
        edit.content = text;
        shop.ask(spec -> spec.source.files = List.of(edit));
        shop.roles.control();
    }

    private void assertHeld(String... words) {
        assertThat(shop.status().permission).as(shop.status().message).isNotNull();
        assertThat(shop.status().permission.allowedBy).isNull();
        assertThat(shop.status().permission.capabilities.stream()
                        .map(it -> it.rule + " " + it.saw)
                        .collect(Collectors.joining("\n")))
                .contains(words);
        assertThat(shop.world.runs.sights).doesNotContainKey(RunKind.PLAN);
    }

    private void assertPlanning() {
        assertThat(shop.status().permission).as(shop.status().message).isNull();
        assertThat(shop.world.runs.sights).as(shop.status().message).containsKey(RunKind.PLAN);
    }

    private void allow() {
        shop.allow(people);
    }

    private void apply() throws Exception {
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();
        assertThat(shop.status().message).isEqualTo("applied and merged");
    }

    private void planned(String main) {
        ask("main.tf", main);
        assertHeld(SOURCE);
        allow();
        shop.plan();
    }

    private void approve() {
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
        shop.roles.attest();
    }

    /** Replaces the stored modules by what this shell command makes of them. */
    private void editStore(String command) {
        people.git("ada", "fetch", "-q", "origin", RefNames.MODULE_DOWNLOADS);
        people.git("ada", "checkout", "-q", "FETCH_HEAD");
        Processes.must(shop.world.clone, "sh", "-c", command);
        shop.world.commit("ada", "Edit");
        people.git("ada", "push", "-q", "origin", "HEAD:" + RefNames.MODULE_DOWNLOADS);
        people.git("ada", "checkout", "-q", "-");
    }

    @Test
    void a_new_source_needs_a_person_and_another_release_of_it_does_not() throws Exception {
        server.release(
                "label", "v1", "main.tf", resource("label-one") + READ + call("inner", server.source("net", "v1"), ""));
        server.publish(LABEL, "1.0.0", server.source("label", "v1"));
        server.protect("/", TOKEN);
        ask("main.tf", net("v1") + call("label", LABEL, "~> 1.0"));
        assertHeld(SOURCE, LABEL, server.url("/net"), "capability-file-read");
        assertThat(shop.world.git.atServer("for-each-ref", "refs/heads/modules"))
                .as("copies before the permission")
                .isEmpty();

        allow();
        shop.plan();
        assertThat(shop.review()).contains("Adds a call of the module", "label-one");
        shop.roles.attest();
        apply();
        assertThat(shop.state()).contains("first", "label-one", "module.label.module.inner");

        server.release("net", "v2", "main.tf", resource("second"));
        server.release(
                "label", "v2", "main.tf", resource("label-two") + READ + call("inner", server.source("net", "v1"), ""));
        server.publish(LABEL, "1.1.0", server.source("label", "v2"));
        ask("main.tf", net("v2") + call("label", LABEL, "~> 1.0"));
        assertPlanning();
        shop.plan();
        assertThat(shop.review()).contains("v1 becomes v2", "1.0.0 becomes 1.1.0");
        apply();
        assertThat(shop.state()).contains("second", "label-two");
        assertThat(shop.world.git.atServer("log", "--all", "-p") + shop.state()).doesNotContain(TOKEN);
    }

    @Test
    void an_agent_gets_no_new_module_code_planned_without_a_person() throws Exception {
        planned(net("v1"));
        apply();

        String commit = server.release("net", "v2", "main.tf", resource("second"));
        ask("main.tf", net("main"));
        assertHeld(SOURCE, "the branch");
        ask("main.tf", net(commit));
        assertHeld(SOURCE, "the commit " + commit);
        server.release("fork", "v1", "main.tf", resource("first"));
        ask("main.tf", call("net", server.source("fork", "v1"), ""));
        assertHeld(SOURCE, "/fork");

        server.release("net", "v3", "main.tf", resource("first") + call("inner", server.source("fork", "v1"), ""));
        ask("main.tf", net("v3"));
        assertHeld(SOURCE, "/fork");
        server.release("net", "v4", "main.tf", resource("first") + READ);
        ask("main.tf", net("v4"));
        assertHeld("capability-file-read");

        server.release("net", "v1", "main.tf", resource("first") + READ);
        ask("other.tf", "locals {}\n");
        assertHeld("capability-file-read");

        editStore("for f in */main.tf; do echo '" + READ + "' >>$f; done");
        ask("other.tf", "locals {}\n");
        assertHeld("no copy of the module");
        shop.world.git.atServer("update-ref", "-d", RefNames.MODULE_DOWNLOADS);
        ask("main.tf", net("v4"));
        assertHeld("no copy of the module");
    }

    @Test
    void before_the_first_apply_only_a_full_commit_or_an_exact_version_counts_as_reviewed() throws IOException {
        String commit = server.release("net", "v1", "main.tf", resource("first") + READ);
        server.publish(LABEL, "1.0.0", server.source("net", "v1"));
        String exact = net(commit) + call("label", LABEL, "1.0.0");
        String reviewed = people.push("ben", "shop/main.tf", exact);
        people.signStack(stack -> stack.capabilities.baseline = reviewed);
        ask("other.tf", "locals {}\n");
        assertPlanning();

        String movable = people.push("ben", "shop/main.tf", net("v1") + call("label", LABEL, "~> 1.0"));
        people.signStack(stack -> stack.capabilities.baseline = movable);
        ask("main.tf", exact);
        assertHeld("no copy of the module " + server.url("/net v1"), "no copy of the module " + LABEL);
    }

    @Test
    void a_module_that_only_the_base_branch_calls_is_not_downloaded() throws IOException {
        server.release("payroll", "v1", "main.tf", resource("confidential"));
        people.push("ben", "shop/main.tf", call("net", server.source("payroll", "v1"), ""));

        ask("main.tf", resource("plain"));

        assertPlanning();
        assertThat(server.requests).isEmpty();
    }

    @Test
    void a_tag_that_moves_starts_a_new_round_and_the_attestor_sees_it_itself() throws Exception {
        planned(net("v1"));
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        String first = shop.status().branch.changeCommit;
        server.release("net", "v1", "main.tf", resource("moved"));

        attestor.empty();
        approve();
        shop.roles.control();
        assertThat(shop.status().phase)
                .as("the operator still has the old content")
                .isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().round).isEqualTo(1);

        operator.empty();
        shop.world.runs.sights.clear();
        assertThat(new ChangeBranch(
                                new IntakeEdits(),
                                OperatorSignatures::good,
                                shop.world.ports().rounds())
                        .of(context())
                        .source()
                        .toString())
                .contains("net v1 has other content now");
        shop.roles.control();
        assertThat(shop.status().round).isEqualTo(2);
        assertHeld(SOURCE);
        assertThat(shop.status().permission.commit).isNotEqualTo(first);

        allow();
        shop.plan();
        apply();
        assertThat(shop.state()).contains("moved");
    }

    private static String manifest(Map<String, byte[]> files) {
        return ((Tree.Reading.Sound) Tree.read(files.entrySet().stream()
                        .map(it -> new TreeEntry(it.getKey(), TreeEntry.REGULAR, it.getValue()))
                        .toList()))
                .tree()
                .digest()
                .hex();
    }

    private ChangeContext context() {
        return ((ChangeContextLoader.Found.Set)
                        new ChangeContextLoader(shop.world.ports().with(operator)).of(shop.roles.change()))
                .context();
    }

    @Test
    void the_apply_pod_accepts_only_the_pinned_files_and_needs_no_module_server() throws IOException {
        planned(net("v1"));
        AtomicReference<RunApi.Delivery> rendering = new AtomicReference<>();
        shop.roles.render(given -> {
            rendering.set(shop.product(RunKind.RENDER, given));
            return rendering.get();
        });
        RunApi.Delivery.Rendered rendered = (RunApi.Delivery.Rendered) rendering.get();
        approve();
        server.release("net", "v1", "main.tf", resource("moved"));
        server.requests.clear();
        emptyCaches();
        shop.roles.name(ShopAtWork.POD);
        assertThat(shop.status().phase).isEqualTo(Phase.Approved);
        RunApi.Assignment honest = shop.roles.assignment();
        String module = honest.files().keySet().stream()
                .filter(it -> it.matches("shop/.holdpoint/modules/net.*/main.tf"))
                .findFirst()
                .orElseThrow();
        assertThat(honest.files().get(module)).asString(StandardCharsets.UTF_8).isEqualTo(resource("first"));
        assertThat(server.requests).isEmpty();

        Map<String, byte[]> files = new TreeMap<>(honest.files());
        files.put(module, resource("moved").getBytes(StandardCharsets.UTF_8));
        RunApi.Assignment forged = new RunApi.Assignment(
                honest.engine(),
                honest.engineVersion(),
                honest.engineSha256(),
                honest.stackPath(),
                files,
                manifest(files),
                honest.lockFile(),
                honest.state(),
                honest.plan(),
                honest.limitSeconds(),
                honest.environment(),
                honest.reader());
        Ports ports =
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore());
        assertThat(shop.roles.gate(ports, forged, () -> {}).open(rendered.json()))
                .asString()
                .contains("Stop", "differ from those in Git");

        editStore("sed -i s/first/moved/ */main.tf");
        assertThat(shop.roles.gate(ports, forged, () -> {}).open(rendered.json()))
                .asString()
                .contains("Stop", "with its pinned content");
    }

    @Test
    void a_failed_download_names_the_call_or_the_platform_and_the_change_can_be_withdrawn() {
        ask("main.tf", net("v9"));
        assertThat(shop.status().phase).isEqualTo(Phase.Refused);
        assertThat(shop.status().findings)
                .singleElement()
                .extracting(it -> it.rule + " " + it.address + " " + it.saw)
                .asString()
                .contains("module-download shop/main.tf:1", "no tag or branch v9");

        server.protect("/", "another");
        ask("main.tf", net("v1"));
        assertThat(shop.status().message).contains("HTTP 401").doesNotContain(TOKEN);
        assertThat(shop.status().nextActor).isEqualTo("platform");
        shop.roles.withdraw();
        shop.roles.control();
        assertThat(shop.status().phase).isEqualTo(Phase.Withdrawn);
    }

    @Test
    void a_git_submodule_is_read_at_its_commit_and_another_commit_needs_a_person() throws Exception {
        Files.createDirectories(shop.world.clone.resolve("vendor/net"));
        people.git(
                "ben",
                "update-index",
                "--add",
                "--cacheinfo",
                "160000," + server.git("net", "rev-parse", "HEAD") + ",vendor/net");
        people.commit(
                "ben",
                ".gitmodules",
                "[submodule \"net\"]\n\tpath = vendor/net\n\turl = " + server.url("/net.git") + "\n",
                "Add a submodule");
        people.push();
        planned(call("net", "../vendor/net", ""));
        apply();
        assertThat(shop.state()).contains("first");

        ask("other.tf", "locals {}\n");
        assertPlanning();

        String second = server.release("net", "v2", "main.tf", resource("second"));
        people.git("ben", "update-index", "--cacheinfo", "160000," + second + ",vendor/net");
        people.git("carl", "commit", "-q", "-m", "Move the submodule");
        people.git("ben", "push", "-q", "origin", "HEAD:refs/heads/agents/bump");
        shop.world.runs.sights.clear();
        shop.ask(spec -> {
            spec.source.git = new GitSource();
            spec.source.git.ref = "refs/heads/agents/bump";
        });
        shop.roles.control();
        assertHeld(SOURCE, "the commit " + second + " of the Git submodule");
        allow();
        shop.plan();
        apply();
        assertThat(shop.state()).contains("second");
        assertThat(shop.world.git.atServer("ls-tree", "main", "vendor/net")).contains(second);
    }
}
