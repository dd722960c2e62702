package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.EncodedValues;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderHash;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reviews of documents that contain a secret, with a real engine. */
class EncodedDiffRunTest {
    private static final String SECRET = "plum-horse";

    private PlayedStack stack;

    @BeforeEach
    void a_stack(@TempDir Path folder, @TempDir Path keys) throws IOException {
        stack = new PlayedStack(folder, RealEngine.openTofu(), new Shop(keys));
        stack.spec.encodedValues = EncodedValues.Diff;
        stack.spec.secrets = new StackSecrets();
        stack.spec.secrets.variables = List.of(stack.secrets.put("phrase", SECRET));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonencode", "yamlencode"})
    void an_image_is_followed_through_variables_locals_and_modules(String encode) throws Exception {
        stack.file("stacks/shop/main.tf", """
        variable "phrase" {}
        variable "tag" {}
        locals { apps = { web = { image = format("shop/web:%s", var.tag) } } }
        module "app" {
          source   = "./app"
          for_each = local.apps
          app      = each.value
          env      = merge({ LOGIN = var.phrase }, { VERSION = "${each.key}-${var.tag}" })
        }
        """)
                .file("stacks/shop/app/main.tf", """
        variable "app" { type = object({ image = string, host = optional(string, "ghcr.io") }) }
        variable "env" { type = map(string) }
        resource "terraform_data" "task" {
          input = %s([{
            image       = "${var.app.host}/${var.app.image}"
            environment = [for k, v in var.env : { name = k, value = v }]
          }])
        }
        """.formatted(encode))
                .file("stacks/shop/terraform.tfvars", "tag = \"1.0\"");
        apply();
        stack.file("stacks/shop/terraform.tfvars", "tag = \"1.1\"");
        stack.secrets.put("phrase", "pear-horse");

        assertThat(review())
                .contains(
                        "= \"ghcr.io/shop/web:1.0\"",
                        "= \"ghcr.io/shop/web:1.1\"",
                        "= \"web-1.0\"",
                        "= \"web-1.1\"",
                        "\"LOGIN\"",
                        "value = (sensitive) -> (sensitive)",
                        "input.0.image")
                .doesNotContain("horse");

        stack.spec.encodedValues = null;
        assertThat(review()).doesNotContain("web:1.1", "horse");
    }

    @Test
    void every_part_of_a_document_in_a_secret_is_masked() throws Exception {
        stack.spec.secrets.planEnv = List.of(
                stack.secrets.put("WALLET", "{\"main\": {\"login\": \"" + SECRET + "\", \"seed\": \"quince-otter\"}}"));
        document("{ login = var.phrase }");
        stack.file("stacks/shop/echo.tf", "resource \"terraform_data\" \"echo\" { input = \"from quince-otter\" }");

        assertThat(review()).contains("from (sensitive)").doesNotContain("quince");
    }

    @Test
    void a_right_guess_reads_like_a_wrong_one() throws Exception {
        document("{ login = var.phrase, other = var.phrase, guess = \"none\" }");
        apply();
        String guessing = "{ login = var.phrase, other = \"GUESS\", guess = \"GUESS\" }";
        document(guessing.replace("GUESS", "pear-mouse"));
        String wrong = review();
        document(guessing.replace("GUESS", SECRET));

        assertThat(wrong).contains("= \"none\"", "= (sensitive)\n+", "= \"pear-mouse\"");
        assertThat(review()).isEqualTo(wrong.replace("pear-mouse", SECRET));
    }

    @Test
    void whatever_a_secret_produces_or_selects_stays_masked() throws Exception {
        document("{ image = \"web:1\", login = var.phrase }");
        apply();
        document("""
        {
          image    = "web:2"
          key      = { (var.phrase) = "hide-1" }
          looped   = { for k in [var.phrase] : k => "hide-2" }
          merged   = merge({ a = "hide-3" }, { (substr(var.phrase, 0, 4)) = 1 })
          chosen   = var.phrase == "a" ? "hide-4" : "hide-5"
          indexed  = ["hide-6", "hide-7"][length(var.phrase) % 2]
          filtered = [for x in ["hide-8"] : x if x != var.phrase]
          tried    = try([tonumber(var.phrase)], ["hide-9"])
          part     = nonsensitive(substr(var.phrase, 0, 4))
          marked   = sensitive("hide-10")
          password = "hide-11"
          url      = "db://app:hide-12@host"
        }""");

        assertThat(review()).contains("= \"web:1\"", "= \"web:2\"", "filtered").doesNotContain("hide-", "plum");
    }

    @Test
    void an_old_value_that_the_base_does_not_produce_stays_masked() throws Exception {
        document("{ image = substr(var.phrase, 0, 4), (var.phrase) = 1 }");
        apply();
        document("{ image = \"web:1\", login = var.phrase }");
        stack.commit();
        document("{ image = \"web:2\", login = var.phrase }");

        assertThat(review())
                .contains("= (sensitive)\n+", "= \"web:2\"", "(other keys)")
                .doesNotContain("plum");
    }

    @Test
    void a_task_definition_from_an_unmarked_state_shows_its_new_image() throws Exception {
        Optional<ProviderPackage> aws = AwsPackage.find();
        assumeTrue(aws.isPresent(), AwsPackage.missing());
        ProviderSpec provider = new ProviderSpec();
        provider.source = aws.get().source();
        provider.version = aws.get().version();
        provider.h1 = ProviderHash.of(aws.get(), PlayedPod.engine());
        stack.spec.providers = List.of(provider);
        stack.spec.capabilities = new CapabilitiesSpec();
        stack.mirror = Optional.of(aws.get().mirror());
        try (MotoAccount moto = new MotoAccount()) {
            stack.file("stacks/shop/main.tf", """
        provider "aws" {
          region                      = "eu-central-1"
          access_key                  = "none"
          secret_key                  = "none"
          skip_credentials_validation = true
          skip_requesting_account_id  = true
          skip_metadata_api_check     = true
          endpoints {
            ecr = "%1$s"
            ecs = "%1$s"
            ssm = "%1$s"
          }
        }
        variable "phrase" {}
        variable "tag" {}
        resource "aws_ecr_repository" "app" { name = "webapp" }
        resource "aws_ssm_parameter" "settings" {
          name  = "settings"
          type  = "SecureString"
          value = jsonencode({ login = var.phrase, note = "hide-${var.tag}" })
        }
        resource "aws_ecs_task_definition" "app" {
          family       = "webapp"
          network_mode = "awsvpc"
          container_definitions = jsonencode([{
            name         = "webapp"
            image        = "${aws_ecr_repository.app.repository_url}:${var.tag}"
            memory       = 128
            command      = []
            portMappings = [{ containerPort = 8000 }]
            environment = [
              { name = "VERSION", value = var.tag },
              { name = "EMPTY", value = "" },
              { name = "LOGIN", value = var.phrase },
            ]
          }, { name = "proxy", image = "nginx", memory = 64 }])
        }
        """.formatted(moto.endpoint))
                    .file("stacks/shop/terraform.tfvars", "tag = \"1.4.2\"\nphrase = \"" + SECRET + "\"");
            StackSecrets secrets = stack.spec.secrets;
            stack.spec.secrets = null;
            apply();
            stack.spec.secrets = secrets;
            assertThat(review()).contains("No changes").doesNotContain("Refused");

            stack.file("stacks/shop/terraform.tfvars", "tag = \"1.4.3\"");

            assertThat(review())
                    .contains(
                            "amazonaws.com/webapp:1.4.2\"",
                            "amazonaws.com/webapp:1.4.3\"",
                            "= \"1.4.2\"",
                            "= \"1.4.3\"")
                    .doesNotContain("horse", "hide-", "(other keys)", "LOGIN", "nginx");
        }
    }

    /** {@code triggers_replace} stands for an attribute that a provider may have marked. */
    private void document(String expression) {
        stack.file("stacks/shop/main.tf", """
        variable "phrase" {}
        locals {
          document = %s
        }
        resource "terraform_data" "task" {
          input            = jsonencode(local.document)
          triggers_replace = jsonencode({ for k, v in local.document : "hide-${k}" => v })
        }
        """.formatted(expression));
    }

    private void apply() throws Exception {
        assertThat(stack.apply(stack.plan())).isInstanceOf(ApplyOutcome.Applied.class);
        stack.commit();
    }

    private String review() throws Exception {
        Derived derived = stack.preview(stack.plan()).derived();
        // Each plan has its own digest.
        return new String(derived.review(), StandardCharsets.UTF_8).replaceAll("holdpoint (approve|reject) .*", "")
                + new String(derived.planJson(), StandardCharsets.UTF_8);
    }
}
