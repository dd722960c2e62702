package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.reconcile.watch.ChangePoller;
import dev.holdpoint.reconcile.watch.PollSources;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A stack that reads another's outputs, through the real operator, attestor, apply gate and engine. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class UpstreamRoundTest {
    private static final String NETWORK = "network";
    private static final String ADDRESS = "http http://127.0.0.1:1/network";
    private static final String READER = """
            data "terraform_remote_state" "network" {
              backend = "http"
              config  = { address = "http://127.0.0.1:1/network" }
            }
            resource "terraform_data" "web" { input = data.terraform_remote_state.network.outputs.subnet }
            """;

    private RealEngineShop shop;
    private long serial;
    private StackSecrets secrets;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = NETWORK;
        upstream.address = ADDRESS;
        shop = new RealEngineShop(folder, spec -> {
            spec.upstreams = List.of(upstream);
            spec.remoteStates = List.of(ADDRESS);
        });
        shop.ask(RealEngineShop.newFile(READER));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void only_changed_outputs_start_a_new_round_and_the_apply_uses_them() throws Exception {
        network(Shop.STACK);
        applyNetwork("subnet-first");
        shop.plan();
        assertThat(shop.review()).contains("subnet-first", "outputs of the stack network");

        applyNetwork("subnet-first");
        shop.roles.control();
        assertThat(shop.status().round).isEqualTo(1);

        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        applyNetwork("subnet-second");
        approve();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("the outputs of the stack network changed");

        shop.world.runs.sights.clear();
        shop.plan();
        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();
        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.state()).contains("subnet-second").doesNotContain("subnet-first");
    }

    @Test
    void the_attestor_releases_no_apply_pod_after_the_outputs_changed() {
        network(Shop.STACK);
        applyNetwork("subnet-first");
        shop.plan();
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        approve();
        assertThat(shop.status().phase).isEqualTo(Phase.Approved);

        applyNetwork("subnet-second");
        shop.roles.name(ShopAtWork.POD);

        assertThat(shop.world.context(shop.roles.change()).history().intent(Shop.STACK, shop.status().approval.order))
                .isEmpty();
        assertThat(shop.status().message).contains("the outputs of the stack network changed");
    }

    @Test
    void an_outside_write_of_the_upstream_starts_a_round_that_names_it_and_can_be_applied() throws Exception {
        network(Shop.STACK);
        applyNetwork("subnet-first");
        shop.plan();
        assertThat(shop.review()).doesNotContain("outside-write");
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));

        shop.world.git.append(new BackendRecorded(
                NETWORK,
                "s3://states/network",
                List.of(),
                BackendMode.FOREIGN_WRITE,
                Optional.of(Sha256.of(new byte[1]))));
        approve();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("the state of the stack network was written outside Holdpoint");

        shop.world.runs.sights.clear();
        shop.plan();
        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.review()).contains("may use outdated outputs of the stack network");
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
    }

    @Test
    void an_upstream_must_exist_and_sign_for_its_consumer() {
        assertThat(problem()).contains("there is no such InfrastructureStack");

        network("another");
        assertThat(problem()).contains("network does not list it in `outputConsumers`");

        InfrastructureStack edited =
                shop.world.ports().settings().stack(NETWORK).orElseThrow();
        edited.getSpec().outputConsumers = List.of(Shop.STACK);
        shop.world.kube.client().resource(edited).update();
        assertThat(problem()).contains("InfrastructureStack network is not in force");
    }

    @Test
    void no_plan_run_starts_until_the_upstream_consents() {
        network("another");
        shop.roles.control();
        assertThat(shop.status().message).contains("network does not list it in `outputConsumers`");
        assertThat(shop.world.runs.started).isEmpty();
    }

    @Test
    void a_secret_that_the_upstream_passes_on_as_a_plain_output_is_masked() {
        network(Shop.STACK, "vault");
        shop.world.neighbour("vault");
        store("vault", "{\"password\": {\"value\": \"Pa55word\", \"type\": \"string\", \"sensitive\": true}}");
        applyNetwork("admin:Pa55word@subnet");

        shop.plan();

        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.review()).contains("terraform_data.web").doesNotContain("Pa55word");
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        approve();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
    }

    @Test
    void a_secret_variable_in_an_unmarked_output_of_an_imported_state_is_masked() {
        secrets = new StackSecrets();
        secrets.variables = List.of(shop.world.secrets.put("phrase", "quince-otter"));
        network(Shop.STACK);
        applyNetwork("with quince-otter");

        shop.plan();

        assertThat(shop.review()).contains("terraform_data.web").doesNotContain("quince");
        shop.roles.render(given -> shop.product(RunKind.RENDER, given));
        approve();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
    }

    @Test
    void the_failure_of_a_plan_run_does_not_quote_a_sensitive_output() {
        network(Shop.STACK);
        store(NETWORK, "{\"subnet\": {\"value\": \"Pa55word\", \"type\": \"string\", \"sensitive\": true}}");
        shop.roles.control();
        RunApi desk = shop.roles.controller().desk();
        RunApi.RunPod pod = planPod();
        assertThat(desk.assignment(pod)).isPresent();

        desk.deliver(
                pod,
                new Delivery.Rejected(List.of(
                        new Diagnostic("error", "The plan wrote a file", "shop/Pa55word.tf", 0, "It is refused."))));
        shop.roles.control();

        assertThat(Serialization.asJson(shop.status()))
                .contains("The plan wrote a file")
                .doesNotContain("Pa55word");
    }

    private RunApi.RunPod planPod() {
        return new RunApi.RunPod(
                RunKind.PLAN,
                "runs",
                "pod",
                "uid",
                "plan-1",
                shop.roles.change().getMetadata().getUid(),
                1);
    }

    @Test
    void the_error_names_an_upstream_without_a_state() {
        network(Shop.STACK);
        shop.roles.control();
        RunApi.RunPod pod = planPod();
        Delivery failure = shop.product(
                RunKind.PLAN, shop.roles.controller().desk().assignment(pod).orElseThrow());

        Delivery explained = new UpstreamOutputs(shop.world.ports())
                .explained(shop.world.context(shop.roles.change()), (Delivery.Unplanned) failure);

        assertThat(explained.toString()).contains("no state yet: network. Import or apply");
    }

    @Test
    void a_new_state_of_the_upstream_wakes_the_changes_of_its_reader() {
        network(Shop.STACK);
        ChangePoller.Eyes eyes = new PollSources(
                        shop.world.kube.client(), Lister.uncached(shop.world.kube.client()), () -> {})
                .of(shop.world.ports().repositories(), shop.roles.controller().reconciler());
        assertThat(eyes.settings().get()).isNotEmpty();
        String before = eyes.states().get().get(Shop.STACK);

        applyNetwork("subnet-first");

        assertThat(eyes.states().get().get(Shop.STACK)).isNotEqualTo(before);
    }

    private String problem() {
        return new UpstreamOutputs(shop.world.ports())
                .problem(shop.world.context(shop.roles.change()))
                .orElseThrow();
    }

    private void approve() {
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
        shop.roles.attest();
    }

    private void network(String consumer, String... sources) {
        shop.world.neighbour(NETWORK);
        InfrastructureStack stack = shop.world.ports().settings().stack(NETWORK).orElseThrow();
        stack.getSpec().path = NETWORK;
        stack.getSpec().secrets = secrets;
        stack.getSpec().upstreams = Stream.of(sources)
                .map(source -> {
                    UpstreamSpec upstream = new UpstreamSpec();
                    upstream.stack = source;
                    return upstream;
                })
                .toList();
        stack.getSpec().outputConsumers = List.of(consumer);
        shop.world
                .kube
                .client()
                .resource(shop.world.shop.signed(stack, "ada", "ben"))
                .update();
    }

    private void applyNetwork(String subnet) {
        store(NETWORK, "{\"subnet\": {\"value\": \"" + subnet + "\", \"type\": \"string\"}}");
    }

    /** Stores the next state of a stack, as its apply run does. */
    private void store(String stack, String outputs) {
        byte[] state = """
                {"version": 4, "serial": %d, "lineage": "%s", "resources": [], "outputs": %s}
                """.formatted(++serial, stack, outputs).getBytes(StandardCharsets.UTF_8);
        StateStore store = shop.world.ports().stateStore();
        StackState locked = store.claim(
                        store.find(stack).orElseThrow(), new StateStore.Claim("pod", serial, "agents/" + stack))
                .orElseThrow();
        store.release(
                store.write(locked, "pod", new StateStore.NewState(state, stack, serial, false))
                        .orElseThrow(),
                "pod",
                false);
    }
}
