package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.testing.MemorySecrets;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An observing stack plans against its team's backend, through the real operator, sidecar and engine. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ObservedRunTest {
    private static final String PASSWORD = "the-backends-password";
    private static final String IN_STATE = "plain-looking-words";
    private static final String KEPT = "resource \"terraform_data\" \"kept\" { input = \"one\" }\n";
    private static final String KEY = "output \"key\" {\n  value     = \"" + IN_STATE + "\"\n  sensitive = true\n}\n";

    @TempDir
    private Path folder;

    private TeamBackend backend;
    private RealEngineShop shop;

    @BeforeEach
    void open() throws IOException {
        backend = new TeamBackend();
    }

    @AfterEach
    void close() {
        backend.close();
        shop.close();
    }

    private void observe(ObserveSpec observe, Map<String, String> secrets, Consumer<StackSpec> more)
            throws IOException {
        shop = new RealEngineShop(folder, spec -> {
            spec.capabilities = new CapabilitiesSpec();
            spec.observe = observe;
            spec.secrets = new StackSecrets();
            spec.secrets.planEnv = secrets.keySet().stream()
                    .sorted()
                    .map(name -> new MemorySecrets().put(name, secrets.get(name)))
                    .toList();
            more.accept(spec);
        });
        secrets.forEach(shop.world.secrets::put);
        new BaseBranchShop(shop.world, new ShopAtWork(shop.world))
                .signStack(spec -> spec.capabilities.baseline = shop.world.git.atServer("rev-parse", "main"));
    }

    /** The state that the team's own engine writes for this configuration. */
    private String applied(String configuration) throws IOException {
        Path root = Files.createTempDirectory(folder, "pipeline");
        Files.writeString(root.resolve("main.tf"), configuration);
        Tofu.run(root, "apply", "-auto-approve");
        return Files.readString(root.resolve("terraform.tfstate"));
    }

    private RunApi.Delivery firstPlanRun() {
        shop.roles.control();
        assertThat(shop.status().nextActor).as(shop.status().message).isEqualTo("holdpoint");
        RunApi.RunPod pod = new RunApi.RunPod(
                RunKind.PLAN,
                "ns",
                "pod",
                "uid",
                "plan-1",
                shop.roles.change().getMetadata().getUid(),
                1);
        return shop.product(
                RunKind.PLAN, shop.roles.controller().desk().assignment(pod).orElseThrow());
    }

    @Test
    void the_signed_backend_is_only_read_and_that_of_the_change_is_ignored() throws Exception {
        observe(
                TeamBackend.observe(
                        "http",
                        Map.of(
                                "address",
                                backend.url() + "/shop",
                                "username",
                                "reader",
                                "lock_address",
                                backend.url() + "/lock")),
                Map.of("STATE_BACKEND_PASSWORD", PASSWORD),
                spec -> {});
        backend.states.put("/shop", applied(KEPT + KEY + "resource \"terraform_data\" \"old\" {}\n"));
        shop.ask(RealEngineShop.newFile(
                        "terraform {\n  backend \"http\" { address = \"" + backend.url() + "/other\" }\n}\n"
                                + KEPT.replace("one", "two")
                                + "resource \"terraform_data\" \"new\" {}\nmoved {\n  from = terraform_data.old\n  to   = terraform_data.new\n}\n")
                .andThen(spec -> spec.reasoning = "The key is " + IN_STATE));

        shop.plan();

        assertThat(shop.status().phase).as(shop::review).isEqualTo(Phase.Reviewed);
        assertThat(shop.review())
                .contains("0 to add, 1 to change, 0 to destroy, 1 to move", "Planned against serial 1")
                .doesNotContain(IN_STATE);
        assertThat(backend.requests)
                .containsOnly("GET /shop Basic "
                        + Base64.getEncoder().encodeToString(("reader:" + PASSWORD).getBytes(StandardCharsets.UTF_8)));
        assertThat(shop.roles.state().current()).isEmpty();
    }

    @Test
    void a_workspace_in_s3_is_read_although_its_state_names_providers_and_a_deletion_would_be_refused()
            throws Exception {
        observe(
                TeamBackend.observe(
                        "s3",
                        Map.of(
                                "bucket",
                                "states",
                                "key",
                                "shop",
                                "region",
                                "eu-west-1",
                                "endpoints.s3",
                                backend.url(),
                                "use_path_style",
                                "true",
                                "use_lockfile",
                                "true",
                                "skip_credentials_validation",
                                "true",
                                "skip_requesting_account_id",
                                "true",
                                "skip_metadata_api_check",
                                "true")),
                Map.of("AWS_ACCESS_KEY_ID", "reader-key", "AWS_SECRET_ACCESS_KEY", "reader-secret"),
                spec -> {
                    spec.workspace = "prod";
                    spec.upstreams = List.of(upstream());
                });
        backend.states.put("/states/env:/prod/shop", applied(KEPT));
        backend.states.put("/network", """
                {"version": 4, "terraform_version": "1.5.7", "serial": 3, "lineage": "n", "outputs": {"subnet": {"value": "subnet-7", "type": "string"}, "key": {"value": "%s", "type": "string", "sensitive": true}},
                 "resources": [{"mode": "managed", "type": "aws_vpc", "name": "main", "provider": "provider[\\"registry.terraform.io/hashicorp/aws\\"]", "instances": [{"schema_version": 1, "attributes": {"id": "vpc-1"}}]}]}
                """.formatted(IN_STATE));
        addNetwork(List.of());

        planReading(
                "[data.terraform_remote_state.network.outputs.subnet, nonsensitive(sensitive(data.terraform_remote_state.network.outputs.key))]");

        assertThat(shop.status().phase).isEqualTo(Phase.Refused);
        assertThat(shop.status().findings)
                .filteredOn(it -> it.severity.equals("refuse"))
                .extracting(it -> it.rule)
                .contains("undeclared-effect")
                .doesNotContain("plan-forged", "state-lost", "state-foreign");
        assertThat(shop.review())
                .startsWith("## Advice: this plan would be refused.")
                .contains("1 to add, 0 to change, 1 to destroy", "subnet-7")
                .doesNotContain(IN_STATE);
        assertThat(backend.requests).allMatch(request -> request.matches("(GET|HEAD) .*"));
    }

    @Test
    void all_outputs_of_an_upstream_with_secret_variables_are_masked() throws Exception {
        observe(backend.http("/shop"), Map.of(), spec -> spec.upstreams = List.of(upstream()));
        backend.states.put("/network", applied("output \"url\" { value = \"" + IN_STATE + "\" }\n"));
        addNetwork(List.of(shop.world.secrets.put("token", IN_STATE)));

        planReading("data.terraform_remote_state.network.outputs.url");

        assertThat(shop.review()).contains("1 to add").doesNotContain(IN_STATE);
    }

    @Test
    void a_stack_that_enforces_reads_an_upstream_that_observes_or_awaits_its_import() throws Exception {
        observe(null, Map.of(), spec -> spec.upstreams = List.of(upstream()));
        shop.world.stored(applied("output \"stored\" { value = \"by Holdpoint\" }\n"));
        backend.states.put("/network", applied(KEY + "output \"subnet\" { value = \"subnet-7\" }\n"));
        addNetwork(List.of());

        planReading(
                "[data.terraform_remote_state.network.outputs.subnet, data.terraform_remote_state.network.outputs.key]");

        assertThat(shop.review())
                .contains("subnet-7", "- output \"stored\"", "outputs of the stack network")
                .doesNotContain(IN_STATE);
        assertThat(backend.requests).containsOnly("GET /network null");

        Map<String, String> whileObserving = upstreamVariables();
        InfrastructureStack cutOver =
                shop.world.ports().settings().stack("network").orElseThrow();
        cutOver.getSpec().version = 2L;
        cutOver.getSpec().observe = null;
        cutOver.getSpec().existingState = upstream().address;
        shop.world.git.append(shop.world.shop.settings(cutOver, "ada", "ben"));
        shop.world.kube.client().resource(cutOver).update();
        assertThat(upstreamVariables()).isNotEmpty().isEqualTo(whileObserving);

        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        assertThat(shop.state()).contains("subnet-7");
    }

    private Map<String, String> upstreamVariables() {
        return new UpstreamOutputs(shop.world.ports()).runVariables(shop.world.context(shop.roles.change()));
    }

    private void planReading(String input) {
        shop.ask(RealEngineShop.newFile("""
        data "terraform_remote_state" "network" {
          backend = "http"
          config  = { address = "%s/network" }
        }
        resource "terraform_data" "web" { input = %s }
        """.formatted(backend.url(), input)));
        shop.roles.control();
        BaseBranchShop people = new BaseBranchShop(shop.world, shop.roles);
        people.git("ada", "fetch", "-q", "origin", "+refs/holdpoint/*:refs/holdpoint/*");
        shop.allow(people);
        shop.world.ports().repositories().apply(shop.world.repository()).fetch();
        shop.plan();
    }

    private UpstreamSpec upstream() {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = "network";
        upstream.address = "http " + backend.url() + "/network";
        return upstream;
    }

    private void addNetwork(List<SecretValue> secretVariables) {
        InfrastructureStack network = shop.world.shop.stack(1);
        network.getMetadata().setName("network");
        network.getSpec().accounts = null;
        network.getSpec().path = "other";
        network.getSpec().workspace = null;
        network.getSpec().upstreams = null;
        network.getSpec().secrets.variables = secretVariables;
        network.getSpec().observe = backend.http("/network");
        network.getSpec().outputConsumers = List.of(Shop.STACK);
        shop.world.git.append(shop.world.shop.settings(network, "ada", "ben"));
        shop.world.install(network);
    }

    @Test
    void a_state_that_cannot_be_read_is_never_taken_for_an_empty_one() throws Exception {
        observe(backend.http("/shop"), Map.of("STATE_BACKEND_PASSWORD", PASSWORD), spec -> {});
        backend.denies = true;
        shop.ask(RealEngineShop.newFile(KEPT));

        assertThat(firstPlanRun())
                .isInstanceOfSatisfying(
                        RunApi.Delivery.Failed.class,
                        failed -> assertThat(failed.why())
                                .contains(
                                        "cannot read the state of " + Shop.STACK + " from http " + backend.url()
                                                + "/shop",
                                        "invalid auth"));
        assertThat(shop.lastPod.paths.run().resolve("backend"))
                .as("the engine's copy of the password")
                .isEmptyDirectory();

        backend.denies = false;
        shop.plan();
        assertThat(shop.review()).contains("The run found no state in").doesNotContain("state import");
    }

    @Test
    void an_error_of_the_plan_shows_no_secret_of_the_state() throws Exception {
        observe(backend.http("/shop"), Map.of(), spec -> {});
        backend.states.put("/shop", applied(KEY));
        shop.ask(RealEngineShop.newFile("resource \"terraform_data\" \"web\" {\n  " + IN_STATE + " = 1\n}\n"));

        assertThat(firstPlanRun().toString()).contains("Unsupported argument").doesNotContain(IN_STATE);
    }
}
