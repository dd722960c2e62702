package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.UnitVariable;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Terragrunt units through the real Terragrunt, engine, sidecar and derivation. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TerragruntRunTest {
    private static final String UNIT = "stacks/shop/terragrunt.hcl";
    private static final String MODULE = "modules/app/main.tf";
    private static final String SOURCE = "terraform { source = \"../../modules//app\" }\n";
    private static final String ANY = """
            variable "value" { type = any }
            resource "terraform_data" "it" { input = var.value }
            """;

    @TempDir
    Path folder;

    private PlayedStack stack;

    @BeforeEach
    void unit(@TempDir Path keys) throws IOException {
        stack = new PlayedStack(folder, RealEngine.openTofu(), new Shop(keys)).file(MODULE, ANY);
        RealTerragrunt.use(stack.spec);
    }

    @Test
    void a_secret_variable_of_the_units_module_becomes_sensitive() throws Exception {
        stack.file(UNIT, SOURCE).file(MODULE, ANY + "output \"value\" { value = var.value }\n");
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("value", "first horse"));

        byte[] plan = stack.plan();

        assertThat(new String(stack.preview(plan).derived().review(), StandardCharsets.UTF_8))
                .contains("input = (sensitive)")
                .doesNotContain("horse", "plan-forged");
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);
    }

    @Test
    void includes_inputs_generated_files_commands_and_hooks_reach_the_apply() throws Exception {
        Path log = folder.resolve("log");
        stack.file("root.hcl", """
                locals {
                  env   = read_terragrunt_config(find_in_parent_folders("env.hcl")).locals
                  owner = run_cmd("--terragrunt-quiet", "${get_repo_root()}/scripts/owner")
                }
                remote_state {
                  backend  = "s3"
                  generate = { path = "backend.tf", if_exists = "overwrite" }
                  config   = { bucket = "old", key = path_relative_to_include(), endpoint = "http://127.0.0.1:1" }
                }
                generate "stage" {
                  path      = "stage.tf"
                  if_exists = "overwrite"
                  contents  = <<-EOF
                    locals {
                      stage = "${local.env.stage}"
                    }
                  EOF
                }
                generate "computed" {
                  path      = "versions.tf"
                  if_exists = "overwrite"
                  contents  = "# ${local.owner}\\nterraform { required_version = \\">= 1.0\\" }\\n"
                }
                terraform {
                  before_hook "before" {
                    commands = ["plan", "apply"]
                    execute  = ["sh", "-c", "echo before >>%1$s"]
                  }
                  after_hook "after" {
                    commands = ["apply"]
                    execute  = ["sh", "-c", "echo after >>%1$s"]
                  }
                }
                inputs = { owner = local.owner, size = 1, tags = { team = "shop" }, unused = true }
                """.formatted(log))
                .file("stacks/env.hcl", "locals { stage = \"prod\" }")
                .file("scripts/owner", "#!/bin/sh\necho platform\n")
                .file("modules/policy.txt", "allow")
                .file("modules/names/main.tf", "output \"name\" { value = \"parcels\" }")
                .file(MODULE, """
                        variable "owner" {}
                        variable "size" { type = number }
                        variable "tags" { type = map(string) }
                        module "names" { source = "../names" }
                        resource "terraform_data" "it" {
                          input = [var.owner, var.size, var.tags, local.stage, module.names.name, file("../policy.txt")]
                        }
                        """)
                .file(UNIT, SOURCE + """
                        include "root" {
                          path           = find_in_parent_folders("root.hcl")
                          merge_strategy = "deep"
                        }
                        inputs = { size = 2, tags = { note = "$${x} \\"y\\"" } }
                        """);
        byte[] plan = accepted();
        assertThat(log).hasContent("before");
        stack.apply(plan);
        assertThat(applied()).isEqualTo("""
                ["platform",2,{"note":"${x} \\"y\\"","team":"shop"},"prod","parcels","allow"]""");
        assertThat(log).hasContent("before\nbefore\nafter");
    }

    @Test
    void a_signed_variable_chooses_the_source_and_reaches_terragrunt() throws Exception {
        UnitVariable kind = new UnitVariable();
        kind.name = "KIND";
        kind.value = "app";
        stack.spec.terragrunt.env = List.of(kind);
        stack.file(UNIT, """
                terraform { source = "../../modules//${get_env("KIND")}" }
                inputs = { value = [get_env("KIND", "other"), title(get_env("KIND"))] }
                """);

        stack.apply(accepted());

        assertThat(applied()).isEqualTo("[\"app\",\"App\"]");
    }

    @Test
    void a_remote_source_is_the_root_module_and_keeps_its_addresses() throws Exception {
        stack.spec.moduleDownloads = new ModuleDownloads();
        stack.downloads = request -> Optional.of(ModulePackage.of(
                request,
                ModulePin.Kind.RELEASE,
                "",
                List.of(
                        entry("queue/main.tf", """
                        variable "value" {}
                        module "names" { source = "../names" }
                        resource "terraform_data" "it" { input = [var.value, module.names.name, file("${path.module}/policy.txt")] }
                        """),
                        entry("queue/policy.txt", "allow"),
                        entry("names/main.tf", "output \"name\" { value = \"parcels\" }"))));
        // As an editor on Windows saves it.
        stack.file(UNIT, """
                \uFEFFterraform { source = "git::https://git.example/modules.git//queue?ref=v1.0.0" }
                inputs = { value = "given" }
                """.replace("\n", "\r\n"));
        stack.apply(accepted());
        assertThat(applied()).isEqualTo("[\"given\",\"parcels\",\"allow\"]");
        assertThat(stack.state()).doesNotContain("\"module\"");
    }

    @Test
    void a_dependency_gives_its_pinned_outputs_but_never_mocks_and_none_of_its_code_runs() throws Exception {
        UpstreamSpec db = new UpstreamSpec();
        db.stack = "db";
        db.address = "terragrunt stacks/db";
        stack.spec.upstreams = List.of(db);
        stack.file(
                        "stacks/db/terragrunt.hcl",
                        "locals { x = run_cmd(\"touch\", \"%s\") }".formatted(folder.resolve("ran")))
                .file(UNIT, SOURCE + """
                        dependency "db" {
                          config_path  = "../db"
                          mock_outputs = { host = "mock", password = "mock" }
                        }
                        inputs = { value = [dependency.db.outputs.host, dependency.db.outputs.password] }
                        """);
        assertThat(rejection()).contains("The stack \"db\" has no outputs yet");

        stack.upstreams = new UpstreamStates(Map.of("db", """
                {"host": {"value": "db.internal", "type": "string"},
                 "password": {"value": "correct-horse", "type": "string", "sensitive": true}}"""));
        byte[] plan = stack.plan();
        assertThat(review(stack.preview(plan))).contains("db.internal").doesNotContain("correct-horse");
        stack.apply(plan);
        assertThat(applied()).isEqualTo("[\"db.internal\",\"correct-horse\"]");
        assertThat(folder.resolve("ran")).doesNotExist();

        stack.file("db.hcl", """
        dependency "db" {
          config_path                             = "${get_repo_root()}/stacks/db"
          mock_outputs                            = { port = 1 }
          mock_outputs_merge_strategy_with_state  = "shallow"
          mock_outputs_allowed_terraform_commands = ["plan"]
        }
        inputs = { value = [dependency.db.outputs.host] }
        """);
        String include = SOURCE + "include \"db\" {\n path = \"../../db.hcl\"\n expose = true\n}\n";
        stack.file(UNIT, include).plan();
        stack.file(UNIT, include + "inputs = { value = dependency.db.outputs.port }");
        assertThat(rejection()).contains("does not have an attribute named \"port\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data "external" "x" { program = ["id"] }          | something other than provider and terraform blocks
            provider "aws" { region = var.value }             | it refers to the module
            provider "aws" { region = file("/etc/hostname") } | it refers to the module
            provider "aws" {                                  | does not understand
            """)
    void a_file_that_a_command_generates_is_scanned_before_the_engine_starts(String contents, String why)
            throws Exception {
        stack.file("stacks/shop/text", contents + "\n").file(UNIT, SOURCE + """
                generate "made" {
                  path      = "made.tf"
                  if_exists = "overwrite"
                  contents  = run_cmd("cat", "text")
                }
                inputs = { value = 1 }
                """);
        assertThat(rejection()).contains("The generated file \"made.tf\" is refused", why);
        assertThat(new RunPaths(folder.resolve("pod")).data())
                .as("init has not run")
                .isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            inputs = { value = local.missing }                          | stacks/shop/terragrunt.hcl line 2
            inputs = { value = run_cmd("sh", "-c", "echo $0 >&2; exit 3", "no login") } | no login
            inputs = { value = parseint("9007199254740993", 10) }       | cannot print exactly
            inputs = { value = format("%200000s", "x") }                | larger than 127 KiB
            """)
    void a_unit_that_cannot_be_rendered_is_rejected_with_the_cause(String code, String why) throws Exception {
        stack.file(UNIT, SOURCE + code);
        assertThat(rejection()).contains(why);
    }

    @Test
    void a_failed_hook_stops_the_plan_and_its_output_is_masked() throws Exception {
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.planEnv = List.of(stack.secrets.put("API_TOKEN", "correct-horse"));
        stack.file(UNIT, """
                terraform {
                  source = "../../modules//app"
                  before_hook "check" {
                    commands = ["plan"]
                    execute  = ["sh", "-c", "echo bad token $API_TOKEN >&2; exit 7"]
                  }
                }
                inputs = { value = 1 }
                """);
        assertThat(rejection())
                .contains("The hook \"check\" failed before plan", "Exit code 7", "bad token")
                .doesNotContain("correct-horse");
    }

    @Test
    void a_search_in_parent_folders_does_not_leave_the_repository() throws Exception {
        Files.writeString(folder.resolve("outside.txt"), "private");
        stack.file(UNIT, SOURCE + "inputs = { value = try(file(find_in_parent_folders(\"outside.txt\")), 0) }");
        assertThat(rejection()).contains("would find \"outside.txt\" outside the repository");
    }

    @Test
    void a_source_takes_the_default_of_get_env_only_if_the_run_lacks_the_variable() throws Exception {
        String unit = SOURCE.replace("app", "${get_env(\"STYLE\", \"app\")}") + "inputs = { value = 1 }";
        stack.file(UNIT, unit.replace("STYLE", "LANG"));
        assertThat(rejection()).contains("The environment variable \"LANG\" is set in this run");

        stack.file(UNIT, unit);
        stack.apply(accepted());
        assertThat(applied()).isEqualTo("1");
    }

    private static String review(Preview preview) {
        return preview.files().values().stream()
                .map(file -> new String(file, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    private static TreeEntry entry(String path, String text) {
        return new TreeEntry(path, TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8));
    }

    /** A plan that the derivation does not refuse, apart from the intent that the played change lacks. */
    private byte[] accepted() throws IOException, InterruptedException {
        byte[] plan = stack.plan();
        assertThat(stack.preview(plan).derived().verdict().findings())
                .filteredOn(found ->
                        found.severity() == Severity.REFUSE && !found.rule().equals("undeclared-effect"))
                .isEmpty();
        return plan;
    }

    private String rejection() throws IOException, InterruptedException {
        Delivery product = stack.planned();
        assertThat(product).isInstanceOf(Delivery.Rejected.class);
        return product.toString();
    }

    private String applied() throws IOException {
        return new ObjectMapper()
                .readTree(stack.state())
                .at("/resources/0/instances/0/attributes/input/value")
                .toString();
    }
}
