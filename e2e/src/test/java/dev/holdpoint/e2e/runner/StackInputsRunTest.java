package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.devtools.aws.ProviderHash;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Variables, secrets, written files and errors, with the pinned engine and the oldest supported Terraform. {@code --full} adds
 * conda-forge's oldest OpenTofu and newest Terraform.
 */
@ParameterizedClass
@MethodSource("engines")
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StackInputsRunTest {
    private static final String MAIN = "stacks/shop/main.tf";

    @TempDir
    static Path keys;

    private static Shop shop;

    @Parameter
    RealEngine engine;

    @TempDir
    Path folder;

    private PlayedStack stack;

    static List<RealEngine> engines() throws IOException {
        List<RealEngine> all = new ArrayList<>(List.of(RealEngine.openTofu()));

        RealEngine.ofConda(EngineName.Terraform, "1.5.7").ifPresent(all::add);
        if (Boolean.getBoolean("holdpoint.full")) {
            RealEngine.ofConda(EngineName.OpenTofu, "1.9.1").ifPresent(all::add);
            RealEngine.ofConda(EngineName.Terraform, "1.15.5").ifPresent(all::add);
        }
        return all;
    }

    @BeforeAll
    static void people() {
        shop = new Shop(keys);
    }

    @BeforeEach
    void a_stack() {
        stack = new PlayedStack(folder, engine, shop);
    }

    @Test
    void variable_files_variables_and_the_workspace_reach_plan_and_apply() throws Exception {
        stack.file(MAIN, """
                        variable "size" { type = number }
                        variable "owner" { type = string }
                        variable "zones" { type = list(string) }
                        module "queue" {
                          source = "../../modules/queue"
                          name   = "${var.owner}/${var.size}/${join("+", var.zones)}"
                        }
                        """)
                .file("modules/queue/main.tf", """
                        variable "name" {}
                        resource "terraform_data" "queue" {
                          input = "${var.name} in ${terraform.workspace}, not terraform.workspace"
                          lifecycle {
                            precondition {
                              condition     = terraform.workspace == "prod"
                              error_message = "Wrong workspace."
                            }
                          }
                        }
                        """)
                .file("stacks/shop/a.auto.tfvars", "size = 1\nowner = \"auto\"\n")
                .file("stacks/common.tfvars", "size = 2\nowner = \"common\"\n")
                .file("stacks/shop/envs/prod.tfvars", "size = 3\n");
        stack.spec.varFiles = List.of("../common.tfvars", "envs/prod.tfvars");
        stack.spec.variables = List.of(variable("owner", "team a=b"), variable("zones", "[\"x\", \"y\"]"));
        stack.spec.workspace = "prod";

        byte[] plan = stack.plan();

        assertThat(refusals(stack.preview(plan))).isEmpty();
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);
        assertThat(stack.state()).contains("team a=b/3/x+y in prod, not terraform.workspace");

        stack.spec.variables = List.of(variable("owner", "another"), variable("zones", "[\"x\", \"y\"]"));
        assertThat(stack.preview(plan).derived().verdict().findings())
                .anyMatch(found ->
                        found.rule().equals("plan-forged") && found.address().equals("var.owner"));
    }

    @Test
    void secrets_reach_the_engine_and_no_review_even_after_a_rotation() throws Exception {
        stack.file(MAIN, """
                        variable "password" {
                          type      = string
                          sensitive = true
                        }
                        resource "terraform_data" "database" {
                          input = "postgres://app:${nonsensitive(var.password)}@db"
                          triggers_replace = var.password
                          provisioner "local-exec" {
                            command = "printf '%%s|%%s' \\"$READ_TOKEN\\" \\"$WRITE_TOKEN\\" > %s"
                          }
                        }
                        resource "terraform_data" "echo" { input = "a provider echoes read only words" }
                        """.formatted(folder.resolve("seen")))
                .file("stacks/shop/z.auto.tfvars", "password = \"chosen by the agent\"\n");
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("password", "first ${horse}"));
        stack.spec.secrets.planEnv = List.of(stack.secrets.put("READ_TOKEN", "read only words"));
        stack.spec.secrets.applyEnv = List.of(stack.secrets.put("WRITE_TOKEN", "old token"));

        byte[] plan = stack.plan();
        Preview before = stack.preview(plan);
        stack.secrets.put("password", "second battery");
        stack.secrets.put("READ_TOKEN", "other reading words");
        stack.secrets.put("WRITE_TOKEN", "line one\nline=two");

        assertThat(text(before)).contains("a provider echoes (sensitive)").doesNotContain("horse", "read only words");
        assertThat(refusals(before)).noneMatch(found -> found.rule().startsWith("plan-"));
        assertThat(text(stack.preview(plan))).isEqualTo(text(before));
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);
        assertThat(stack.state()).contains("postgres://app:first ${horse}@db");
        assertThat(folder.resolve("seen")).hasContent("|line one\nline=two");
        assertThat(text(stack.preview(stack.plan())))
                .contains("terraform_data.database")
                .doesNotContain("horse", "second battery");
    }

    @Test
    void an_ephemeral_secret_is_given_to_the_apply_again() throws Exception {
        assumeTrue(
                engine.version().matches("1\\.1[1-9]\\..*"), "not applicable: this engine has no ephemeral variables");
        stack.file(MAIN, """
                variable "token" {
                  type      = string
                  ephemeral = true
                }
                resource "terraform_data" "call" {
                  provisioner "local-exec" {
                    command = "printf '${var.token}' > %s"
                  }
                }
                """.formatted(folder.resolve("seen")));
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("token", "short-lived"));

        assertThat(stack.apply(stack.plan())).isInstanceOf(ApplyOutcome.Applied.class);
        assertThat(folder.resolve("seen")).hasContent("short-lived");
    }

    @Test
    void the_zip_of_an_archive_file_reaches_the_apply() throws Exception {
        needsArchiveProvider();
        stack.file("functions/hello/index.py", "print('hello')\n").file(MAIN, """
                data "archive_file" "code" {
                  type        = "zip"
                  source_dir  = "../../functions/hello"
                  output_path = "${path.module}/build/code.zip"
                }
                resource "terraform_data" "function" {
                  input = data.archive_file.code.output_sha256
                  provisioner "local-exec" {
                    command = "sha256sum build/code.zip | grep ${self.input}"
                  }
                }
                """);

        byte[] plan = stack.plan();

        assertThat(PlanBundle.read(plan).orElseThrow().files()).containsOnlyKeys("stacks/shop/build/code.zip");
        assertThat(text(stack.preview(plan))).contains("stacks/shop/build/code.zip", "The plan wrote this file");
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);

        stack.file("stacks/shop/run.sh", "true\n").file(MAIN, """
                data "archive_file" "code" {
                  type        = "zip"
                  source_dir  = "../../functions/hello"
                  output_path = "run.sh"
                }
                """);
        assertThat(firstError(stack.planned()).text())
                .contains("(stacks/shop/run.sh)", "overwrites a file that is in Git");
    }

    @Test
    void a_typo_comes_back_with_the_engines_hint_and_the_path_from_the_root() throws Exception {
        stack.file(MAIN, "module \"queue\" {\n  source = \"../../modules/queue\"\n}\n")
                .file("modules/queue/q.tf", "resource \"terraform_data\" \"q\" {\n  inptu = 1\n}\n");

        assertThat(firstError(stack.planned()).text())
                .isEqualTo("error: Unsupported argument (modules/queue/q.tf:2): An argument named \"inptu\" is not"
                        + " expected here. Did you mean \"input\"?");
    }

    @Test
    void an_error_of_init_comes_back_whether_or_not_it_speaks_json() throws Exception {
        stack.file(MAIN, "\nvariable \"a\" {\n  defualt = 1\n}\n");

        assertThat(firstError(stack.planned()).text())
                .isEqualTo("error: Unsupported argument (stacks/shop/main.tf:3): An argument named \"defualt\" is not"
                        + " expected here. Did you mean \"default\"?");
    }

    @Test
    void a_conditions_message_is_shown_only_as_it_is_written_in_git() throws Exception {
        stack.file(MAIN, """
                variable "password" { sensitive = true }
                output "a" {
                  value = 1
                  precondition {
                    condition     = var.password == ""
                    error_message = "It is ${nonsensitive(var.password)}, or ${base64encode(nonsensitive(var.password))}."
                  }
                }
                """);
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("password", "horse 0123456789abcdef staple"));

        assertThat(firstError(stack.planned()).detail())
                .isEqualTo("(the error_message contains computed values and is not shown)");

        stack.file(MAIN, """
                variable "password" {
                  sensitive = true
                  validation {
                    condition     = var.password == ""
                    error_message = "It must be \\"empty\\"."
                  }
                }
                """);
        assertThat(firstError(stack.planned()).detail()).isEqualTo("It must be \"empty\".");
    }

    private void needsArchiveProvider() throws IOException {
        Optional<ProviderPackage> archive = CondaProviders.find("archive", "2.8.0");
        assumeTrue(archive.isPresent(), "terraform-provider-archive is not to be had from conda-forge");
        ProviderSpec provider = new ProviderSpec();
        provider.source = archive.get().source();
        provider.version = archive.get().version();
        provider.h1 = ProviderHash.of(archive.get(), PlayedPod.engine());
        stack.spec.providers = List.of(provider);
        stack.mirror = Optional.of(archive.get().mirror());
    }

    @Test
    void a_secret_variable_needs_no_mark_in_the_repository_or_in_the_state() throws Exception {
        stack.file(MAIN, """
        variable "phrase" { sensitive = false }
        resource "terraform_data" "app" { triggers_replace = [var.phrase, var.logins.admin] }
        output "url" { value = "db://${var.phrase}" }
        output "copy" { value = terraform_data.app.triggers_replace }
        output "id" { value = terraform_data.app.id }
        """)
                .file("stacks/shop/more.tf.json", "{\"variable\": {\"logins\": {\"type\": \"map(string)\"}}}");
        String logins = "{\r\n  admin = \"blue $${horse}\"\r\n  port = 5\r\n}\r\n";
        stack.spec.variables = List.of(variable("phrase", "first horse"), variable("logins", logins));
        assertThat(stack.apply(stack.plan())).isInstanceOf(ApplyOutcome.Applied.class);
        stack.spec.variables = null;
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables =
                List.of(stack.secrets.put("phrase", "second horse"), stack.secrets.put("logins", logins));

        Preview rotated = stack.preview(stack.plan());
        assertThat(refusals(rotated)).isEmpty();
        assertThat(text(rotated)).contains("must be replaced").doesNotContain("horse");

        stack.secrets.put("phrase", "first horse");
        byte[] plan = stack.plan();
        Preview marked = stack.preview(plan);
        assertThat(marked.derived().verdict().tier()).as(text(marked)).isEqualTo(Tier.NONE);
        assertThat(text(marked)).contains("No changes").doesNotContain("horse");
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);
        JsonNode outputs = new ObjectMapper().readTree(stack.state()).path("outputs");
        assertThat(outputs.at("/url/sensitive").asBoolean()).isTrue();
        assertThat(outputs.at("/id/sensitive").asBoolean()).isFalse();
    }

    @Test
    void for_each_over_a_secret_says_why_it_is_sensitive() throws Exception {
        stack.file(MAIN, """
        variable "users" { type = set(string) }
        resource "terraform_data" "user" { for_each = var.users }
        """);
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("users", "[\"first horse\"]"));

        assertThat(firstError(stack.planned()).text())
                .contains("main.tf:2", "secrets.variables", "nonsensitive(")
                .doesNotContain("horse");
    }

    private static Diagnostic firstError(Delivery delivery) {
        assertThat(delivery).isInstanceOf(Delivery.Rejected.class);
        return ((Delivery.Rejected) delivery)
                .diagnostics().stream()
                        .filter(one -> one.severity().equals("error"))
                        .findFirst()
                        .orElseThrow();
    }

    /** The test declares no intent, which is none of its concern. */
    private static List<Finding> refusals(Preview preview) {
        return preview.derived().verdict().findings().stream()
                .filter(found -> found.severity() == Severity.REFUSE)
                .filter(found -> !found.rule().equals("undeclared-effect"))
                .toList();
    }

    private static String text(Preview preview) {
        return preview.files().values().stream()
                .map(file -> new String(file, StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    private static StackVariable variable(String name, String value) {
        StackVariable variable = new StackVariable();
        variable.name = name;
        variable.value = value;
        return variable;
    }
}
