package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.PermitsSpec;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.MemoryGate;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** One change after another through the real controller, attestor, sidecar, gate and engine, in process. */
final class RealEngineShop implements AutoCloseable {
    final ShopWorld world;
    ShopAtWork roles;

    /** How the attestor of the next change looks up recovery points. */
    RecoveryPointLookups recoveryPoints = RecoveryPointLookups.none(ShopWorld.CLOCK);

    private final Path folder;
    private int changes;

    /** The engine that the stack names, if it is not the usual one. */
    Optional<RealEngine> otherEngine = Optional.empty();

    /** The providers that runs get. */
    Optional<Path> mirror = Optional.empty();

    /** The provider cache that runs copy downloads from. */
    Optional<InetSocketAddress> packages = Optional.empty();

    /** Where each kind of run stores its log. */
    Function<RunKind, RunLogs.LogSink> output = kind -> RunLogs.LogSink.NONE;

    /** The pod that was started last. */
    PlayedPod lastPod;

    RealEngineShop(Path folder) throws IOException {
        this(folder, spec -> {});
    }

    /** @param edit edits the stack before it is signed */
    RealEngineShop(Path folder, Consumer<StackSpec> edit) throws IOException {
        this(folder, edit, (shop, settings) -> {
            if (settings instanceof ApproverRoster roster) {
                letCarlOwnTheAgent(roster.getSpec());
            }
        });
    }

    /** @param others edits the roster, the repository and the policy before they are signed */
    RealEngineShop(Path folder, Consumer<StackSpec> edit, BiConsumer<Shop, HasMetadata> others) throws IOException {
        this.folder = folder;
        String engine = PlayedPod.engineDigest().hex();
        GitShop git = new GitShop(Files.createDirectory(folder.resolve("world")));
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().engine.sha256 = engine;
                stack.getSpec().permits = new PermitsSpec();
                stack.getSpec().permits.provisioners = Permission.Ask;
                edit.accept(stack.getSpec());
            } else {
                others.accept(git.shop, settings);
            }
        };
        world = new ShopWorld(git);
    }

    /** Provisioners need two approvals, and the agent's owner gives none. */
    private static void letCarlOwnTheAgent(RosterSpec roster) {
        PersonSpec carl = new PersonSpec();
        carl.name = "carl";
        carl.emails = List.of("carl@shop.example");
        ForgeAccountSpec account = new ForgeAccountSpec();
        account.forge = "git.shop.example";
        account.id = 3L;
        carl.forgeAccounts = List.of(account);
        roster.people = Stream.concat(roster.people.stream(), Stream.of(carl)).toList();
        roster.agents.forEach(agent -> agent.owners = List.of(carl.name));
    }

    /** Creates the next change. */
    void ask(Consumer<ChangeSpec> what) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("change-" + ++changes);
        change.getMetadata().setUid(UUID.randomUUID().toString());
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "A change";
        change.getSpec().reasoning = "A test needs it.";
        change.getSpec().stacks = List.of(Shop.STACK);
        change.getSpec().requester = Shop.AGENT;
        what.accept(change.getSpec());
        world.install(change);
        // Scripted runs have the same Job names for every change, and roles remember Jobs by name.
        roles = new ShopAtWork(world, world.now, recoveryPoints);
        roles.follow(change);
    }

    static Consumer<ChangeSpec> newFile(String text) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/more.tf";
        edit.operation = EditOperation.Create;
        edit.content = text;
        return spec -> spec.source.files = List.of(edit);
    }

    void plan() {
        roles.plan(given -> product(RunKind.PLAN, given), given -> product(RunKind.RENDER, given));
    }

    /** Ada allows the commit that waits for permission. Returns the name of her tag. */
    String allow(BaseBranchShop people) {
        String commit = status().permission.commit;
        String tag = RefNames.branch(ChangeIds.of(roles.change())) + "/allow/" + commit.substring(0, 12) + "/ada";
        people.git("ada", "fetch", "-q", "origin", "refs/" + RefNames.branch(ChangeIds.of(roles.change())));
        people.git(
                "ada",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + world.shop.keyFile("ada"),
                "tag",
                "-s",
                "-m",
                "allow",
                tag,
                commit);
        people.git("ada", "push", "-q", "origin", tag);
        return tag;
    }

    /** Approves the plan and starts its apply; the result is the wrapper's exit code. */
    Future<Integer> startApply() throws IOException {
        assertThat(status().phase).as(status().message).isEqualTo(Phase.AwaitingApproval);
        roles.render(given -> product(RunKind.RENDER, given));
        roles.vote("ada", 1, "approve");
        roles.vote("ben", 1, "approve");
        roles.attest();
        roles.name(ShopAtWork.POD);
        return runApply();
    }

    /** Starts the apply pod that the ledger names. */
    Future<Integer> runApply() throws IOException {
        PlayedPod pod = pod(RunKind.APPLY, roles.assignment())
                .sidecar(given -> roles.gate(
                        roles.with(world.ports().plans(), world.ports().stateStore()), given, () -> {}));
        FutureTask<Integer> apply = new FutureTask<>(() -> {
            try (pod) {
                assertThat(pod.render()).as(pod::log).isEqualTo(EngineRun.DONE);
                return pod.wrapper();
            }
        });
        Thread.ofVirtual().start(apply);
        return apply;
    }

    /** The apply pod is gone, and the roles merge, record and clean up. */
    void settle() {
        world.runs.pods.clear();
        world.runs.sights.clear();
        for (int i = 0; i < 2; i++) {
            roles.control();
            roles.attest();
        }
        roles.control();
    }

    ChangeStatus status() {
        return roles.change().getStatus();
    }

    String review() {
        return world.git.atServer(
                "show", status().plan.head + ":" + ChangeIds.of(roles.change()).folder() + "REVIEW.md");
    }

    String state() {
        return new String(
                world.ports().stateStore().bytes(roles.state().current().orElseThrow()), StandardCharsets.UTF_8);
    }

    Delivery product(RunKind kind, Assignment given) {
        try (PlayedPod pod = pod(kind, given).sidecar()) {
            pod.wrapper();
            return pod.product();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Plan and apply work below the same absolute folder, each on empty volumes. */
    private PlayedPod pod(RunKind kind, Assignment given) throws IOException {
        Path root = folder.resolve("pod");
        if (Files.exists(root)) {
            Files.move(root, folder.resolve("ended-" + System.nanoTime()));
        }
        PlayedPod pod = new PlayedPod(root, kind, given, new MemoryGate());
        pod.packages = packages;
        pod.output = output.apply(kind);
        lastPod = pod;
        if (otherEngine.isPresent()) {
            pod.engineIs(otherEngine.get());
        }
        if (mirror.isPresent()) {
            Files.createSymbolicLink(pod.paths.providers(), mirror.get());
        }
        return pod;
    }

    @Override
    public void close() {
        world.close();
    }
}
