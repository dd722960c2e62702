package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No placeholder becomes a secret, and no plan gets a static key. */
final class AdoptSecretsTest extends InNewRepository {
    private static final String KEYS = """
            variable "id" {}
            variable "key" { sensitive = true }
            provider "aws" {
              region     = "eu-north-1"
              access_key = "${var.id}"
              secret_key = local.key
            }
            locals { key = var.key }
            resource "aws_sns_topic" "news" {}
            """;

    @Test
    void a_secret_default_of_get_env_is_replaced_by_a_secret_and_other_defaults_are_needs() throws Exception {
        AdoptRun run = adopt("mail/main.tf", """
                variable "login" { sensitive = true }
                variable "api" {}
                variable "db_password" {}
                variable "size" {}
                resource "terraform_data" "a" {}
                """, "mail/terragrunt.hcl", """
                locals { relay = get_env("RELAY", "laptop") }
                inputs = {
                  login       = local.relay
                  api         = get_env("API_TOKEN", "laptop")
                  db_password = get_env("TF_VAR_db_password", "laptop")
                  size        = get_env("SIZE", "1")
                }
                """);

        assertThat(run.needs("mail"))
                .containsExactly("variable SIZE", "secret API_TOKEN", "secret RELAY", "secret db_password");
        assertThat(run.spec("mail").secrets.planEnv).extracting(it -> it.name).containsExactly("API_TOKEN", "RELAY");
        assertThat(run.spec("mail").secrets.variables).extracting(it -> it.name).containsExactly("db_password");
        run.assertAllPassScan();
        AdoptRun given = AdoptRun.of(repository, out, "--env", "SIZE=3", "--env", "SIZ=3");
        assertThat(given.needs("mail")).doesNotContain("variable SIZE");
        assertThat(given.errors()).contains("No Terragrunt unit reads SIZ ");
    }

    @Test
    void a_default_that_ci_overrides_is_a_need_unless_a_variable_file_wins() throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                """
                variable "db_password" { default = "changeme" }
                variable "size" { default = 1 }
                variable "zone" { default = "a" }
                variable "laptop" { default = 0 }
                resource "terraform_data" "a" {}
                """,
                "mail/terraform.tfvars",
                "zone = \"b\"\n",
                ".github/workflows/apply.yml",
                """
                env:
                  TF_VAR_db_password: ${{ secrets.DB }}
                  TF_VAR_size: 3
                  TF_VAR_zone: c
                """,
                ".devcontainer/compose.yml",
                "environment:\n  TF_VAR_laptop: 1\n");

        assertThat(run.needs("mail")).containsExactly("variable size", "secret db_password");
    }

    @Test
    void keys_that_only_sign_in_are_left_empty() throws Exception {
        AdoptRun run = adopt("mail/main.tf", KEYS);

        assertThat(run.needs("mail")).containsExactly("credential aws");
        assertThat(run.spec("mail").variables)
                .extracting(it -> it.name + "=" + it.value)
                .containsExactly("id=", "key=");
        assertThat(run.spec("mail").secrets).isNull();
        run.assertAllPassScan();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource "terraform_data" "a" { input = var.key } | Other code uses the key too
            provider "aws" { alias = "other" }                | different logins
            """)
    void keys_that_cannot_be_left_empty_are_not_passed(String more, String advice) throws Exception {
        AdoptRun run = adopt("mail/main.tf", KEYS + more + "\n");

        assertThat(run.needs("mail")).contains("credential var.id", "credential var.key");
        assertThat(run.file("mail")).content().contains(advice);
        assertThat(run.spec("mail").variables).isNull();
        assertThat(run.spec("mail").secrets).isNull();
    }

    @Test
    void a_second_cloud_gets_neither_the_token_nor_its_key() throws Exception {
        AdoptRun run = adopt("mail/main.tf", KEYS + """
                variable "credentials" {}
                provider "google" { credentials = var.credentials }
                """);

        assertThat(run.spec("mail").secrets).isNull();
        assertThat(run.file("mail"))
                .content()
                .contains("credential var.credentials", "credential google: The stack uses several clouds");
    }
}
