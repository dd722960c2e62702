package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BackendSpec;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the states of real repositories are, and what earlier stacks keep. */
final class AdoptStatesTest extends InNewRepository {
    private static final String PARTIAL = """
            terraform {
              backend "s3" {}
            }
            resource "terraform_data" "a" {}
            """;
    private static final String SIZED = PARTIAL + "variable \"size\" {}\n";

    private static String address(String bucket) {
        return "bucket = \"" + bucket + "\"\nkey = \"mail\"\n";
    }

    @ParameterizedTest
    @CsvSource({
        "mail/%s.s3.tfbackend, ",
        "mail/backend-%s.hcl, ",
        "mail/backends/%s.tfvars, ",
        "config/%s.tfbackend, ",
        "mail/env/%s.backend.tfvars, mail/env/%s.tfvars",
        "envs/%s/backend.conf, envs/%s/terraform.tfvars"
    })
    void each_environment_gets_its_backend_file(String backend, String variables) throws Exception {
        AdoptRun.write(repository, "mail/main.tf", variables == null ? PARTIAL : SIZED);
        for (String stage : List.of("dev", "prod")) {
            AdoptRun.write(repository, backend.formatted(stage), address(stage));
            if (variables != null) {
                AdoptRun.write(repository, variables.formatted(stage), "size = 1\n");
            }
        }

        AdoptRun run = adopt();

        assertThat(run.names()).containsExactly("mail-dev", "mail-prod");
        assertThat(run.needs("mail-dev")).containsExactly("state s3 dev/mail");
        assertThat(run.needs("mail-prod")).containsExactly("state s3 prod/mail");
        assertThat(run.errors()).doesNotContain("No stack uses");
    }

    @Test
    void a_backend_file_is_read_as_windows_saves_it_and_a_broken_one_is_named() throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                PARTIAL,
                "mail/dev.tfbackend",
                "\uFEFF" + address("dev").replace("\n", "\r\n").strip(),
                "mail/prod.tfbackend",
                "key = \"mail\"\nbucket = \"prod\n");

        assertThat(run.needs("mail-dev")).containsExactly("state s3 dev/mail");
        assertThat(run.file("mail-prod"))
                .content()
                .contains("mail/prod.tfbackend: This backend file was not read (line 2", "s3 (address unknown)");
    }

    @Test
    void environments_with_one_address_are_told_so() throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                SIZED,
                "mail/backend.hcl",
                address("one"),
                "mail/dev.tfvars",
                "size = 1\n",
                "mail/prod.tfvars",
                "size = 2\n");

        assertThat(run.file("mail-dev")).content().contains("s3 one/mail is also that of mail-prod");
        assertThat(run.file("mail-prod")).content().contains("s3 one/mail is also that of mail-dev");
        assertThat(Adoption.preview(
                                RepositoryIndex.of(repository, Set.of()),
                                AdoptRun.options(Optional.empty(), LocalValues.NONE, false),
                                out,
                                List.of(),
                                "",
                                (spec, state, s3) -> spec.backend = new BackendSpec(),
                                (stack, spec, use) -> Optional.empty(),
                                (stack, spec) -> false)
                        .drafts())
                .hasSize(2)
                .allMatch(draft -> draft.spec().backend == null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yamldecode(file("a.yaml")).id   | s3 otter-123456789012/mail
            jsondecode(file("a.json")).id   | s3 otter-012345678901/mail
            yamldecode(file("a.yaml")).zero | s3 (address unknown)
            get_aws_account_id()            | s3 (address unknown)
            """)
    void a_generated_backend_has_the_address_that_is_certain(String part, String state) throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf", "resource \"terraform_data\" \"a\" {}\n",
                "mail/a.yaml", "id: 123456789012\nzero: 012345678901\n",
                "mail/a.json", "{\"id\": \"012345678901\"}",
                "mail/terragrunt.hcl", """
            generate "backend" {
              path      = "backend.tf"
              if_exists = "overwrite"
              contents  = <<-TEXT
                terraform {
                  backend "s3" {
                    bucket = "otter-${%s}"
                    key    = "mail"
                    region = "eu-north-1"
                  }
                }
              TEXT
            }
            """.formatted(part));

        assertThat(run.needs("mail")).containsExactly("state " + state);
    }

    @Test
    void a_variable_that_chooses_among_committed_files_is_a_need() throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf", "resource \"terraform_data\" \"a\" {}\n",
                "prod.hcl", "locals { size = 1 }\n",
                "mail/terragrunt.hcl", "locals { all = read_terragrunt_config(\"../${get_env(\"TIER\")}.hcl\") }\n");

        assertThat(run.stack("mail").path("status").asText()).isEqualTo("needs-input");
        assertThat(run.needs("mail")).containsExactly("variable TIER");
        assertThat(AdoptRun.of(repository, out, "--env", "TIER=prod")
                        .stack("mail")
                        .path("status")
                        .asText())
                .isEqualTo("ready");
    }

    @Test
    void earlier_stacks_keep_their_names_and_engines() throws Exception {
        AdoptRun first = adopt(
                "mail/main.tf", SIZED, "envs/dev/dev.tfvars", "size = 1\n", "envs/prod/prod.tfvars", "size = 2\n");
        Files.writeString(
                out.resolve("mail-prod-prod.yaml"),
                Files.readString(first.file("mail-prod")).replace("mail-prod", "mail-prod-prod"));
        Files.writeString(
                out.resolve("renamed.yaml"),
                Files.readString(first.file("mail-dev")).replace("mail-dev", "renamed"));
        Files.delete(first.file("mail-prod"));
        Files.delete(first.file("mail-dev"));

        AdoptRun again = adopt(".github/workflows/a.yml", "run: terraform apply\nterraform_version: 1.9.8\n");

        assertThat(again.names()).containsExactly("mail-prod-prod", "renamed");
        assertThat(again.file("renamed")).content().contains("name: OpenTofu");
        AdoptRun fresh = AdoptRun.of(repository, out.resolve("fresh"));
        assertThat(fresh.spec("mail-prod").engine)
                .extracting(it -> it.name + " " + it.version)
                .isEqualTo("Terraform 1.9.8");
    }

    @Test
    void a_script_that_reads_the_git_history_is_a_need() throws Exception {
        String root = "data \"external\" \"v\" { program = [\"sh\", \"${path.module}/v.sh\"] }\n";
        AdoptRun run = adopt(
                "a/main.tf",
                root,
                "a/v.sh",
                "git describe --tags\n",
                "b/main.tf",
                root,
                "b/v.sh",
                "# no git log here\ndate\n");

        assertThat(run.needs("a")).contains("tool Git history");
        assertThat(run.needs("b")).doesNotContain("tool Git history");
    }
}
