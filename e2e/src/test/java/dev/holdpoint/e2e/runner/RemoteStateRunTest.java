package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.ports.state.StateOutputs;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code terraform_remote_state} with real engines. Every backend that a failing test would reach is on loopback. */
@ParameterizedClass
@MethodSource("dev.holdpoint.e2e.runner.StackInputsRunTest#engines")
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RemoteStateRunTest {
    private static final String MAIN = "stacks/shop/main.tf";
    private static final String READ_NETWORK = """
            data "terraform_remote_state" "network" {
              backend = "local"
              config  = { path = "../network/terraform.tfstate" }
            }
            """;
    private static final String NETWORK = "local stacks/network/terraform.tfstate";

    @TempDir
    static Path keys;

    private static Shop shop;

    @Parameter
    RealEngine engine;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private PlayedStack stack;
    private HttpServer outside;

    @BeforeAll
    static void people() {
        shop = new Shop(keys);
    }

    @BeforeEach
    void a_stack_and_an_outside_backend(@TempDir Path folder) throws IOException {
        stack = new PlayedStack(folder, engine, shop);
        stack.spec.capabilities = new CapabilitiesSpec();
        stack.spec.upstreams = new ArrayList<>();
        outside = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        outside.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getPath());
            byte[] state = state("outside", "unused");
            exchange.sendResponseHeaders(200, state.length);
            try (exchange) {
                exchange.getResponseBody().write(state);
            }
        });
        outside.start();
    }

    @AfterEach
    void stop() {
        outside.stop(0);
    }

    @Test
    void computed_addresses_are_redirected_and_others_are_read_as_written() throws Exception {
        String url = "http://127.0.0.1:" + outside.getAddress().getPort();
        stack.file(MAIN, """
                        locals { url = "URL" }
                        data "terraform_remote_state" "each" {
                          for_each = toset(["network", "legacy"])
                          backend  = "http" # a comment
                          config   = { address = "${local.url}/${each.key}" }
                        }
                        module "app" {
                          source = "../../modules/app"
                          url    = local.url
                        }
                        resource "terraform_data" "first" {}
                        data "terraform_remote_state" "late" {
                          backend    = "local"
                          config     = { path = "${path.module}/../network/terraform.tfstate" }
                          defaults   = { absent = "default" }
                          depends_on = [terraform_data.first]
                        }
                        check "network" {
                          data "terraform_remote_state" "checked" {
                            backend = "http"
                            config  = { address = "${local.url}/network" }
                          }
                          assert {
                            condition     = data.terraform_remote_state.checked.outputs.name == "net"
                            error_message = "Not redirected."
                          }
                        }
                        output "all" {
                          value = join(" ", [
                            data.terraform_remote_state.each["network"].outputs.name,
                            data.terraform_remote_state.each["legacy"].outputs.name,
                            module.app.name,
                            data.terraform_remote_state.late.outputs.name,
                            data.terraform_remote_state.late.outputs.absent,
                            data.terraform_remote_state.json.outputs.name,
                          ])
                          sensitive = true
                        }
                        """.replace("URL", url))
                .file("stacks/shop/generated.tf.json", """
                        {"data": {"terraform_remote_state": {"json": {
                          "backend": "${\\"http\\"}", "config": {"address": "${local.url}/${lower(\\"NETWORK\\")}", "retry_max": 0}}}}}
                        """)
                .file("modules/app/main.tf", "\uFEFF" + """
                        variable "url" {}
                        data "terraform_remote_state" "database" {
                          backend   = "s3"
                          workspace = terraform.workspace
                          config = {
                            bucket                      = "states"
                            key                         = "db.tfstate"
                            region                      = "eu-north-1"
                            endpoint                    = var.url
                            force_path_style            = true
                            access_key                  = "test"
                            secret_key                  = "test"
                            skip_credentials_validation = true
                            skip_requesting_account_id  = true
                            skip_metadata_api_check     = true
                          }
                        }
                        output "name" { value = data.terraform_remote_state.database.outputs.name }
                        """.replace("\n", "\r\n"));
        stack.spec.workspace = "prod";
        upstream("network", "http " + url + "/network", state("net", "unused"));
        upstream("network", NETWORK, state("net", "unused"));
        upstream("database", "s3 states/env:/prod/db.tfstate", state("db", "unused"));

        byte[] plan = stack.plan();
        Preview preview = stack.preview(plan);
        assertThat(preview.derived().verdict()).as(text(preview)).isInstanceOf(Verdict.Humans.class);
        assertThat(text(preview)).contains("outputs of the stack network", "outputs of the stack database");
        stack.apply(plan);

        assertThat(stack.state()).contains("net outside db net default net").doesNotContain("only-in-a-resource");
        assertThat(requests).containsOnly("/legacy");
    }

    @Test
    void a_sensitive_output_is_masked_and_so_is_its_earlier_value() throws Exception {
        stack.file(MAIN, READ_NETWORK + """
                resource "terraform_data" "client" {
                  input = "${data.terraform_remote_state.network.outputs.password}@${data.terraform_remote_state.network.outputs.name}"
                }
                """);
        upstream("network", NETWORK, state("net", "first-Pa55word"));
        byte[] first = stack.plan();
        assertThat(text(stack.preview(first))).contains("terraform_data.client").doesNotContain("Pa55word");
        stack.apply(first);
        assertThat(stack.state()).contains("first-Pa55word@net");

        upstream("network", NETWORK, state("net", "second-Pa55word"));
        assertThat(text(stack.preview(stack.plan())))
                .contains("terraform_data.client")
                .doesNotContain("Pa55word");
    }

    @Test
    void the_earlier_value_of_a_renamed_output_is_masked() throws Exception {
        String client = """
                resource "terraform_data" "client" {
                  input = "${data.terraform_remote_state.network.outputs.password}@${data.terraform_remote_state.network.outputs.name}"
                }
                """;
        stack.file(MAIN, READ_NETWORK + client);
        upstream("network", NETWORK, state("first-net", "first-Pa55word"));
        stack.apply(stack.plan());

        String renamed = new String(state("first-net", "second-Pa55word"), StandardCharsets.UTF_8)
                .replace("\"password\"", "\"login\"");
        upstream("network", NETWORK, renamed.getBytes(StandardCharsets.UTF_8));
        stack.file(MAIN, READ_NETWORK + client.replace("outputs.password", "outputs.login"));

        assertThat(text(stack.preview(stack.plan())))
                .contains("terraform_data.client")
                .doesNotContain("Pa55word");
    }

    @Test
    void an_upstream_without_a_state_fails_the_plan_even_with_defaults() throws Exception {
        stack.file(MAIN, READ_NETWORK.replace("  config", "  defaults = { name = \"guess\" }\n  config"));
        upstream("network", NETWORK, state("net", "unused"));
        stack.upstreams = UpstreamStates.NONE;

        assertThat(stack.planned().toString()).contains(UpstreamOutputs.NO_STATE);
    }

    @Test
    void the_engine_computes_the_documented_address_of_each_backend() throws Exception {
        List<String> rows = """
                s3 b/k                          | s3      | default | bucket=b key=k
                s3 b/env:/prod/k                | s3      | prod    | bucket=b key=k
                s3 b/spaces/prod/k              | s3      | prod    | bucket=b key=k workspace_key_prefix=spaces
                s3 b/prod/k                     | s3      | prod    | bucket=b key=k workspace_key_prefix=
                gcs b                           | gcs     | default | bucket=b
                gcs b/live/net                  | gcs     | default | bucket=b prefix=/live/net/
                gcs b/net/prod.tfstate          | gcs     | prod    | bucket=b prefix=net
                azurerm a/c/k                   | azurerm | default | storage_account_name=a container_name=c key=k
                azurerm a/c/kenv:prod           | azurerm | prod    | storage_account_name=a container_name=c key=k
                remote app.terraform.io/o/net   | remote  | default | organization=o workspaces.name=net
                remote tfe.example/o/net-prod   | remote  | prod    | organization=o workspaces.prefix=net- hostname=tfe.example
                remote app.terraform.io/o/prod  | cloud   | prod    | organization=o
                http https://states.example/net | http    | default | address=https://states.example/net
                local net/terraform.tfstate     | local   | default | path=./net/terraform.tfstate
                local d/prod/terraform.tfstate  | local   | prod    | workspace_dir=d
                none                            | s3      | default | bucket=b
                none                            | consul  | default | path=net
                """.lines().toList();
        List<String> expected = new ArrayList<>();
        StringBuilder cases = new StringBuilder();
        for (String row : rows) {
            String[] cells = row.split(" *\\| ", -1);
            Map<String, String> settings = Stream.of(cells[3].split(" ", -1))
                    .collect(Collectors.toMap(
                            pair -> pair.replaceFirst("=.*", ""), pair -> pair.replaceFirst(".*=", "")));
            assertThat(RemoteStateAddress.of(cells[1], settings, cells[2]).orElse("none"))
                    .isEqualTo(cells[0]);
            expected.add(cells[0]);
            String config =
                    cells[3].replaceAll("=(\\S*)", "=\"$1\",").replaceAll("workspaces\\.(\\S+)", "workspaces={$1},");
            cases.append("{backend=\"%s\", workspace=\"%s\", config={%s}, root=abspath(\".\")},"
                    .formatted(cells[1], cells[2], config));
        }
        stack.file(
                MAIN,
                "output \"all\" {\n value = join(\",\", [for r in [" + cases + "] : coalesce("
                        + RemoteStateAddress.EXPRESSION + ", \"none\")])\n}\n");

        stack.apply(stack.plan());

        assertThat(stack.state()).contains(String.join(",", expected));
    }

    @Test
    void tfe_outputs_are_served_without_the_provider() throws Exception {
        stack.file(MAIN, """
                locals { stage = "prod" }
                data "tfe_outputs" "network" {
                  organization = "acme"
                  workspace    = "network-${local.stage}" # }
                }
                data "tfe_outputs" "counted" {
                  count     = 1
                  workspace = "network-${[local.stage][count.index]}"
                }
                data "tfe_outputs" "each" {
                  for_each     = toset([data.tfe_outputs.network.nonsensitive_values.name])
                  organization = "acme"
                  workspace    = "${each.key}work-prod"
                }
                resource "terraform_data" "client" {
                  input      = data.tfe_outputs.network.values.password
                  depends_on = [data.tfe_outputs.network]
                }
                output "all" {
                  value = join(" ", concat(
                    keys(data.tfe_outputs.network.nonsensitive_values),
                    data.tfe_outputs.counted[*].nonsensitive_values.name,
                    [data.tfe_outputs.each["net"].nonsensitive_values.name, "data.tfe_outputs.text"],
                  ))
                }
                """);
        upstream("network", "tfe_outputs acme/network-prod", state("net", "first-Pa55word"));

        byte[] plan = stack.plan();
        assertThat(text(stack.preview(plan)))
                .contains("terraform_data.client")
                .doesNotContain("Pa55word", "plan-forged");
        stack.apply(plan);
        assertThat(stack.state()).contains("name net net data.tfe_outputs.text", "first-Pa55word");

        stack.file("stacks/shop/other.tf", "data \"tfe_outputs\" \"other\" { workspace = \"other\" }\n");
        assertThat(stack.planned().toString()).contains("do not list the workspace that data.tfe_outputs.other reads");
    }

    /** The plan is made without the data source, which would need a cloud. */
    @Test
    void the_review_warns_of_a_short_lived_token() throws Exception {
        byte[] plan = stack.file(MAIN, "locals {}\n").plan();
        stack.file(MAIN, """
                data "aws_eks_cluster_auth" "main" { name = "main" }
                locals { token = data.aws_eks_cluster_auth.main.token }
                """);

        assertThat(text(stack.preview(plan))).contains("scan-short-lived-token", "15 minutes");
    }

    private void upstream(String name, String address, byte[] state) {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = name;
        upstream.address = address;
        stack.spec.upstreams.add(upstream);
        Map<String, String> outputs = new HashMap<>(stack.upstreams.outputs());
        outputs.put(name, StateOutputs.of(state));
        stack.upstreams = new UpstreamStates(outputs);
    }

    private static byte[] state(String name, String password) {
        return """
                {"version": 4, "terraform_version": "1.5.7", "serial": 7, "lineage": "upstream",
                 "outputs": {"name": {"value": "%s", "type": "string"},
                             "password": {"value": "%s", "type": "string", "sensitive": true}},
                 "resources": [{"mode": "managed", "type": "terraform_data", "name": "a",
                                "provider": "provider[\\"terraform.io/builtin/terraform\\"]",
                                "instances": [{"schema_version": 0, "attributes": {"id": "only-in-a-resource"}}]}]}
                """.formatted(name, password).getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Preview preview) {
        return preview.files().values().stream()
                .map(file -> new String(file, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }
}
