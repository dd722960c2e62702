package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.PackageFiles;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.GuardLifts;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.review.derive.StackSecretValues;
import dev.holdpoint.review.derive.StackVariables;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.text.RosterNames;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.MemorySecrets;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A stack in {@code stacks/shop} whose settings, Secrets and files go through a real engine and the real derivation. */
final class PlayedStack {
    private static final String UID = "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61";

    final MemorySecrets secrets = new MemorySecrets();
    final StackSpec spec;
    Optional<Path> mirror = Optional.empty();
    UpstreamStates upstreams = UpstreamStates.NONE;
    ModulePackage.Supply downloads = ModulePackage.Supply.NONE;

    private final Path folder;
    private final RealEngine engine;
    private final Shop shop;
    private final InfrastructureStack stack;
    private final Map<String, byte[]> files = new TreeMap<>();
    private Optional<byte[]> state = Optional.empty();
    private Optional<Tree> base = Optional.empty();

    PlayedStack(Path folder, RealEngine engine, Shop shop) {
        this.folder = folder;
        this.engine = engine;
        this.shop = shop;
        stack = shop.stack(1);
        stack.getMetadata().setUid(UID);
        spec = stack.getSpec();
        spec.path = "stacks/shop";
        spec.engine.name = engine.name();
        spec.engine.version = engine.version();
    }

    PlayedStack file(String path, String text) {
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Makes the current files the base of later changes. */
    void commit() {
        base = Optional.of(tree());
    }

    /** What a plan run hands over. */
    Delivery planned() throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.PLAN, assignment(RunKind.PLAN, Optional.empty()))) {
            pod.sidecar().wrapper();
            return pod.product();
        }
    }

    byte[] plan() throws IOException, InterruptedException {
        Delivery product = planned();
        assertThat(product).isInstanceOf(Delivery.Plan.class);
        return ((Delivery.Plan) product).plan();
    }

    /** Renders a stored plan and derives what reviewers see. */
    Preview preview(byte[] plan) throws IOException, InterruptedException {
        byte[] planFile = PlanBundle.read(plan).orElseThrow().planFile();
        try (PlayedPod pod =
                pod(RunKind.RENDER, engine.assignment(Map.of(), lock(), Optional.empty(), Optional.of(planFile)))) {
            assertThat(pod.sidecar().wrapper()).as(pod::log).isEqualTo(EngineRun.DONE);
            return new RoundDerivation(
                            new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules()),
                            StaticScan::of)
                    .derive(sources(plan, ((Delivery.Rendered) pod.product()).json()));
        }
    }

    ApplyOutcome apply(byte[] plan) throws IOException, InterruptedException {
        try (PlayedPod pod = pod(RunKind.APPLY, assignment(RunKind.APPLY, Optional.of(plan)))) {
            assertThat(pod.sidecar().render()).as(pod::log).isEqualTo(EngineRun.DONE);
            pod.wrapper();
            if (!pod.gate.stored.isEmpty()) {
                state = Optional.of(pod.gate.newest());
            }
            assertThat(pod.gate.outcomes).as(pod::log).hasSize(1);
            return pod.gate.outcomes.getFirst();
        }
    }

    String state() {
        return new String(state.orElseThrow(), StandardCharsets.UTF_8);
    }

    private Assignment assignment(RunKind kind, Optional<byte[]> plan) {
        Map<String, byte[]> given = new HashMap<>();
        StackVariables.tree(tree(), spec).files().forEach((path, bytes) -> given.put(path.text(), bytes));
        return engine.assignment(given, lock(), state, plan)
                .in(CloudEnvironment.of(Shop.STACK, kind, spec))
                .with(StackVariables.inputs(spec, StackSecretValues.read(secrets, Shop.STACK, spec, kind))
                        .withUpstreams(kind == RunKind.PLAN ? upstreams : UpstreamStates.NONE));
    }

    private String lock() {
        return StackLock.of(Shop.STACK, spec).text();
    }

    private Tree tree() {
        List<TreeEntry> entries = files.entrySet().stream()
                .map(file -> new TreeEntry(file.getKey(), TreeEntry.REGULAR, file.getValue()))
                .toList();
        return spec.terragrunt == null
                ? sound(Tree.read(entries))
                : sound(StaticScan.whole(
                        sound(StaticScan.inputs(PackageFiles.listing(entries), spec)
                                .tree()),
                        spec,
                        any -> List.of(),
                        downloads));
    }

    private static Tree sound(Tree.Reading reading) {
        assertThat(reading).isInstanceOf(Tree.Reading.Sound.class);
        return ((Tree.Reading.Sound) reading).tree();
    }

    private RoundSources sources(byte[] planFile, byte[] json) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("a-change");
        change.getMetadata().setUid(UID);
        change.getMetadata().setCreationTimestamp(Shop.NOW.toString());
        change.setSpec(new ChangeSpec());
        change.getSpec().source = new ChangeSource();
        change.getSpec().title = "A change";
        change.getSpec().reasoning = "A test needs it.";
        change.getSpec().requester = Shop.AGENT;
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.getMetadata().setCreationTimestamp(Shop.NOW.toString());
        plan.setSpec(new PlanSpec());
        plan.getSpec().round = 1;
        SettingsInForce settings = new SettingsInForce(
                stack,
                shop.repository(1, "attestor"),
                List.of(shop.policy(1)),
                List.of(),
                new CanonicalSettings().roster(shop.roster(1)).orThrow(),
                Sha256.of(new byte[0]));
        return new RoundSources(
                change,
                settings,
                new GuardLifts(Map.of()),
                EarlierOrders.UNKNOWN,
                List.of(),
                List.of(),
                RosterNames.of(settings.roster(), change.getSpec().askedBy()),
                plan,
                planFile,
                json,
                tree(),
                Optional.of(base.orElseGet(this::tree)),
                Shop.PREVIEW,
                shop.changeCommit,
                state,
                state.isPresent(),
                List.of(),
                Optional.empty());
    }

    /** Plan and apply work below the same absolute folder, each on empty volumes. */
    private PlayedPod pod(RunKind kind, Assignment assignment) throws IOException {
        Path root = folder.resolve("pod");
        if (Files.exists(root)) {
            Files.move(root, folder.resolve("ended-" + System.nanoTime()));
        }
        PlayedPod pod = new PlayedPod(root, kind, assignment, new MemoryGate()).engineIs(engine);
        if (mirror.isPresent()) {
            Files.createSymbolicLink(pod.paths.providers(), mirror.get());
        }
        return pod;
    }
}
