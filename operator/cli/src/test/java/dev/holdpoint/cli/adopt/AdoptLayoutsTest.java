package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stacks that {@code adopt} derives from common repository layouts. */
final class AdoptLayoutsTest {
    private static final String RESOURCE = "resource \"terraform_data\" \"a\" {}\n";

    @TempDir
    private Path repository;

    @TempDir
    private Path out;

    private AdoptRun adopt(String... files) throws IOException {
        AdoptRun run = AdoptRun.of(AdoptRun.write(repository, files), out);
        run.assertAllPassScan();
        return run;
    }

    @Test
    void modules_and_examples_get_no_stack() throws Exception {
        AdoptRun run = adopt(
                "terraform/staging/main.tf",
                "module \"m\" {\n source = \"../shared\"\n}\n",
                "terraform/shared/main.tf",
                RESOURCE,
                "modules/unused/main.tf",
                RESOURCE,
                "billing-module/prod/main.tf",
                RESOURCE,
                "examples/basic/main.tf",
                RESOURCE);

        assertThat(run.names()).containsExactly("billing-module-prod", "staging");
        assertThat(run.spec("staging").sharedPaths).containsExactly("terraform/shared");
        assertThat(run.spec("staging").stage).isEqualTo(Stage.Staging);
        assertThat(run.errors()).contains("terraform/shared", "modules/unused", "examples/basic");
    }

    @Test
    void names_are_distinct_dns_labels() throws IOException {
        AdoptRun run = adopt(
                "terraform/dns/main.tf",
                RESOURCE,
                "tofu/dns/main.tf",
                RESOURCE,
                "a_b/main.tf",
                RESOURCE,
                "a/b/main.tf",
                RESOURCE,
                "Very.Long/".repeat(9) + "main.tf",
                RESOURCE);

        assertThat(run.names())
                .hasSize(5)
                .doesNotHaveDuplicates()
                .contains("terraform-dns", "tofu-dns")
                .allMatch(name -> name.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"));
    }

    @Test
    void shared_variable_files_give_one_stack_per_environment() throws Exception {
        AdoptRun run = adopt(
                "db/main.tf", "variable \"size\" {}\nvariable \"region\" {}\n" + RESOURCE,
                "variables/prod/common.tfvars", "region = \"eu\"\n",
                "variables/prod/db.tfvars", "size = 9\n",
                "variables/staging/db.tfvars", "size = 1\n");

        assertThat(run.names()).containsExactly("db-prod", "db-staging");
        assertThat(run.spec("db-prod").varFiles)
                .containsExactly("../variables/prod/common.tfvars", "../variables/prod/db.tfvars");
        assertThat(run.needs("db-prod")).isEmpty();
        assertThat(run.needs("db-staging")).containsExactly("variable region");
    }

    @Test
    void a_remote_state_of_the_repository_becomes_an_upstream() throws Exception {
        AdoptRun run = adopt("network/main.tf", """
                terraform {
                  backend "s3" {
                    bucket = "states"
                    key    = "prod/network"
                  }
                }
                """, "app/main.tf", """
                variable "stage" {
                  default = "prod"
                }
                data "terraform_remote_state" "network" {
                  backend = "s3"
                  config  = { bucket = "states", key = "${var.stage}/network" }
                }
                """);

        assertThat(run.spec("app").upstreams)
                .extracting(one -> one.stack + ": " + one.address)
                .containsExactly("network: s3 states/prod/network");
        assertThat(run.spec("network").outputConsumers).containsExactly("app");
    }

    @Test
    void terragrunt_units_get_their_dependencies_and_backend() throws Exception {
        String unit = """
                include {
                  path = find_in_parent_folders()
                }
                terraform {
                  source = "../../source//service"
                }
                """;
        AdoptRun run = adopt(
                ".terragrunt-version",
                "0.45.0\n",
                "source/service/main.tf",
                "terraform {\n backend \"s3\" {}\n}\nvariable \"vpc\" {}\n" + RESOURCE,
                "live/terragrunt.hcl",
                """
                remote_state {
                  backend = "s3"
                  config  = { bucket = "states", key = path_relative_to_include() }
                }
                """,
                "live/vpc/terragrunt.hcl",
                unit,
                "live/app/terragrunt.hcl",
                unit + """
                dependency "vpc" {
                  config_path = "../vpc"
                }
                inputs = { vpc = dependency.vpc.outputs.id, token = get_env("APP_TOKEN") }
                """);

        StackSpec app = run.spec("live-app");
        assertThat(run.names()).containsExactly("live-app", "live-vpc");
        assertThat(app.terragrunt.version).isEqualTo("1.0.6");
        assertThat(app.sharedPaths).containsExactly("source/service", "live/terragrunt.hcl");
        assertThat(app.upstreams)
                .extracting(one -> one.stack + ": " + one.address)
                .containsExactly("live-vpc: terragrunt live/vpc");
        assertThat(run.spec("live-vpc").outputConsumers).containsExactly("live-app");
        assertThat(run.needs("live-app")).containsExactly("credential APP_TOKEN", "state s3 states/app");
        assertThat(run.needs("live-vpc")).containsExactly("variable vpc", "state s3 states/vpc");
    }

    @Test
    void a_nested_action_block_is_no_provider() throws Exception {
        AdoptRun run = adopt("logs/main.tf", """
                resource "google_storage_bucket" "logs" {
                  lifecycle_rule {
                    action {
                      type = "Delete"
                    }
                  }
                }
                """);

        assertThat(run.spec("logs").providers)
                .extracting(one -> one.source)
                .containsExactly("hashicorp/google", "hashicorp/null", "hashicorp/random", "hashicorp/time");
    }

    @Test
    void the_engine_follows_pins_and_then_required_version() throws Exception {
        AdoptRun run = adopt(
                "free/main.tf",
                RESOURCE,
                "pinned/main.tf",
                RESOURCE,
                "pinned/.tool-versions",
                "nodejs 20.1.0\nopentofu 1.10.6\n",
                "bounded/main.tf",
                "terraform {\n required_version = \"~> 1.9.0\"\n}\n" + RESOURCE);

        assertThat(Stream.of(run.spec("free"), run.spec("pinned"), run.spec("bounded"))
                        .map(spec -> spec.engine.name + " " + spec.engine.version))
                .containsExactly("OpenTofu 1.10.6", "OpenTofu 1.10.6", "Terraform 1.9.8");
    }
}
