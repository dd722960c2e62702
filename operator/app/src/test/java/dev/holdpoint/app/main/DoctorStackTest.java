package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.controller.check.StackChecker;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunInputs;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.DriftShop;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.MemoryRunApi;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code doctor --stack} with the operator's real checker. The test plays the pod. */
@Tag("slow")
@Tag("release")
final class DoctorStackTest {
    @TempDir
    Path folder;

    private ShopWorld world;
    private RunApi desk;
    private StackChecker checker;
    private final List<RunApi.Assignment> given = new ArrayList<>();
    private Runnable registry = () -> {};

    @BeforeEach
    void installation() throws IOException {
        GitShop git = new GitShop(Files.createDirectory(folder.resolve("world")));
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                ProviderSpec provider = new ProviderSpec();
                provider.source = "hashicorp/aws";
                stack.getSpec().providers = List.of(provider);
                stack.getSpec().providerDownloads = new ProviderDownloads();
                stack.getSpec().cloud = new CloudSpec();
                stack.getSpec().cloud.tokenAudience = "sts.amazonaws.com";
                stack.getSpec().cloud.plan = List.of(role("plan-role"));
                stack.getSpec().cloud.apply = List.of(role("apply-role"));
            }
        };
        world = new ShopWorld(git);
        var client = world.kube.client();
        client.resource(new DeploymentBuilder()
                        .withNewMetadata()
                        .withNamespace(Namespaces.SYSTEM)
                        .withName("operator")
                        .endMetadata()
                        .withNewStatus()
                        .withReadyReplicas(1)
                        .endStatus()
                        .build())
                .create();
        RoleDependencies parts = new RoleDependencies(
                client,
                world.ports(),
                OperatorSignatures::good,
                Duration.ZERO,
                Runnable::run,
                Forges.NONE,
                Lister.uncached(client));
        checker = new StackChecker(
                parts,
                new Changes(client),
                new Registry(),
                "//operator:8080",
                pause -> world.now = world.now.plusSeconds(60));
        desk = checker.before(new MemoryRunApi(pod -> Optional.empty()));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void the_run_has_the_plans_identity_alone_and_its_results_are_reported_once() throws Exception {
        podReports(
                StackCheck.passed("cloud: plans sign in as plan-role\u001b"),
                StackCheck.result(CheckOutcome.Unprotected, "not enforced", "turn it on"));

        Cli said = doctor("--stack", Shop.STACK);

        assertThat(said.output())
                .contains(
                        "ok   cloud: plans sign in as plan-role\\u{1b}",
                        "todo not enforced",
                        "finds 2 versions of registry.opentofu.org/hashicorp/aws",
                        "holdpoint-runs-apply:" + Shop.STACK);
        assertThat(said.exit()).isEqualTo(Exit.DONE);
        RunApi.Assignment assignment = given.getFirst();
        assertThat(assignment.files()).containsOnlyKeys(StackCheck.AUTHORITIES_FILE);
        assertThat(assignment.environment()).containsValue("plan-role").doesNotContainValue("apply-role");
        assertThat(assignment.state()).isEmpty();
        assertThat(assignment.inputs()).isEqualTo(RunInputs.NONE);

        checker.answerRequests();
        assertThat(world.runs.started).singleElement().satisfies(run -> {
            assertThat(run.kind()).isEqualTo(RunKind.PLAN);
            assertThat(world.runs.discarded).containsExactly(run.change().uid);
        });
        assertThat(doctor("--stack", Shop.STACK, "--strict").exit()).isEqualTo(Exit.STALLED);
        assertThat(world.runs.started).hasSize(2);
    }

    @Test
    void a_silent_pod_and_an_unreachable_registry_are_broken() throws IOException {
        registry = () -> {
            throw new Unavailable("no route");
        };

        Cli said = doctor("--stack", Shop.STACK);

        assertThat(said.output())
                .contains(
                        "!!   the check run failed, as a plan would: it had no result after 5 minutes",
                        "!!   registry:",
                        "no route");
        assertThat(said.exit()).isEqualTo(Exit.STALLED);
    }

    @Test
    void a_denied_pod_is_reported_without_waiting() throws IOException {
        Optional<Runs.Unstarted> denied = Optional.of(new Runs.Unstarted("holdpoint/R2: an added container", true));
        world.runs.afterStart = () -> world.runs.sights.put(
                RunKind.PLAN,
                new Runs.Observation(
                        "plan-1",
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        world.now,
                        Optional.empty(),
                        Optional.empty(),
                        denied,
                        denied,
                        List.of("plan-1")));

        assertThat(doctor("--stack", Shop.STACK).output())
                .contains("as a plan would: holdpoint/R2: an added container");
    }

    @Test
    void an_unknown_stack_is_bad_input() throws IOException {
        assertThat(doctor("--stack", "../x").exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(doctor("--stack", "other").output()).contains("there is no stack 'other'");
        assertThat(doctor("--stack", Shop.STACK, "--workstation").exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void a_released_check_of_the_object_under_a_wrong_prefix_does_not_count() throws Exception {
        awaitWriteBack(spec -> {
            spec.workspace = "blue";
            spec.backend = Shop.backend(
                    Map.of("bucket", "states", "key", "shop", "region", "eu-west-1", "workspace_key_prefix", ""));
        });
        podReports(StackCheck.ofBackend(StackCheck.passed("denied")));
        checker.answerRequests();

        InfrastructureStack checked = stack();
        assertThat(checked.getStatus().check.stateObject).isEqualTo("s3://states/blue/shop");
        assertThat(StackCheck.backendDenied(checked, 2)).contains(true);
        checked.getStatus().check.stateObject = null;
        assertThat(StackCheck.backendDenied(checked, 2)).isEmpty();
    }

    @Test
    void a_stack_whose_write_back_waits_is_checked_once_for_each_version() throws Exception {
        awaitWriteBack(spec -> {});
        podReports(StackCheck.ofBackend(StackCheck.passed("denied")));

        checker.answerRequests();
        checker.answerRequests();

        assertThat(given)
                .singleElement()
                .satisfies(it -> assertThat(it.environment())
                        .containsEntry(StackCheck.BACKEND, "https://states.s3.eu-west-1.amazonaws.com/shop"));
        assertThat(StackCheck.backendDenied(stack(), 2)).contains(true);
        assertThat(StackCheck.backendDenied(stack(), 3)).isEmpty();
    }

    @Test
    void a_key_that_the_check_run_does_not_get_cannot_pass() throws Exception {
        awaitWriteBack(spec -> {
            SecretValue key = new SecretValue();
            key.name = "AWS_ACCESS_KEY_ID";
            key.secret = "aws";
            key.key = "id";
            spec.secrets = new StackSecrets();
            spec.secrets.planEnv = List.of(key);
        });
        podReports(StackCheck.passed("DNS"));

        checker.answerRequests();

        assertThat(given.getFirst().environment()).doesNotContainKey(StackCheck.BACKEND);
        assertThat(StackCheck.backendDenied(stack(), 2)).contains(false);
        assertThat(stack().getStatus().check.results).anyMatch(it -> it.message.contains("secrets.planEnv"));
    }

    private void awaitWriteBack(Consumer<StackSpec> edit) {
        world.signStack(spec -> {
            spec.backend = Shop.backend(Map.of("bucket", "states", "key", "shop", "region", "eu-west-1"));
            edit.accept(spec);
        });
        InfrastructureStack stack = stack();
        stack.setStatus(new SettingsStatus());
        stack.getStatus().conditions = List.of(
                new ChangeConditions.Said("BackendKept", "False", "PlanAccess", "").after(List.of(), null, world.now));
        world.kube.client().resource(stack).updateStatus();
    }

    private InfrastructureStack stack() {
        return world.ports().settings().stack(Shop.STACK).orElseThrow();
    }

    private void podReports(CheckResult... results) throws IOException {
        byte[] report = StackCheck.encode(List.of(results));
        world.runs.afterStart = () -> {
            RunApi.RunPod pod = DriftShop.pod(world.runs.started.getLast());
            given.add(desk.assignment(pod).orElseThrow());
            desk.deliver(pod, new RunApi.Delivery.Checked(report));
        };
    }

    /** The operator works when the command first reads the stack after annotating it. */
    private Cli doctor(String... words) throws IOException {
        AtomicBoolean annotated = new AtomicBoolean();
        world.kube.whenAsked(request -> {
            if (annotated.getAndSet(request.startsWith("PATCH"))) {
                try {
                    checker.answerRequests();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        });
        String kubeconfig = StateCli.on(world.kube, folder).kubeconfig().toString();
        return Cli.run(
                new DoctorCommand(),
                Stream.concat(Stream.of("--kubeconfig", kubeconfig), Stream.of(words))
                        .toArray(String[]::new));
    }

    private static CloudVariable role(String value) {
        CloudVariable variable = new CloudVariable();
        variable.name = "AWS_ROLE_ARN";
        variable.value = value;
        return variable;
    }

    private final class Registry implements ProviderCache {
        @Override
        public List<String> versions(ProviderDownloads from, String address) {
            registry.run();
            return List.of("6.0.0", "6.1.0");
        }

        @Override
        public Optional<Hashes> fetch(ProviderDownloads from, String address, String version) {
            throw new AssertionError("a check downloads nothing");
        }

        @Override
        public Optional<Hashes> fetchPinned(ProviderDownloads from, String address, String version) {
            return fetch(from, address, version);
        }

        @Override
        public void used(String stack, List<String> h1s) {
            throw new AssertionError("a check leaves the warm pool's packages alone");
        }
    }
}
