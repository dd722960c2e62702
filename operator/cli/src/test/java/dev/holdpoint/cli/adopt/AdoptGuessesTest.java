package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.InputFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code adopt} reads ambiguous layouts correctly, and reports each guess and each setting that it drops. */
final class AdoptGuessesTest extends InNewRepository {
    private static final String ROOT = "terraform {\n  backend \"s3\" {}\n}\nresource \"terraform_data\" \"it\" {}\n";

    /** Each file is PATH:VARIABLES, with one letter for each variable that it sets. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        envs/dev/net:a envs/dev/size:b envs/prod/net:a envs/prod/size:b | dev Development envs/dev/net envs/dev/size; prod Production envs/prod/net envs/prod/size
        envs/staging/north/terraform:a envs/prod/north/terraform:a      | prod-north Production envs/prod/north/terraform; staging-north Staging envs/staging/north/terraform
        envs/prod/common:a envs/prod/eu:b envs/prod/us:b envs/common:a  | prod-eu Production envs/common envs/prod/common envs/prod/eu; prod-us Production envs/common envs/prod/common envs/prod/us
        aws/prod:a gcp/prod:a                                           | aws-prod Production aws/prod; gcp-prod Production gcp/prod
        net/dev:a net/prod:a size/dev:b size/prod:b                     | dev Development net/dev size/dev; prod Production net/prod size/prod
        deploy/dev:a deploy/prod:a tags:b                               | dev Development tags deploy/dev; prod Production tags deploy/prod
        envs/acme/size:a envs/globex/size:a envs/shared/net:b           | acme Production envs/shared/net envs/acme/size; globex Production envs/shared/net envs/globex/size
        ../envs/dev:a ../envs/prod:a                                    | dev Development ../envs/dev; prod Production ../envs/prod
        ../prod/eu/terraform:a ../staging/eu/terraform:a                | prod-eu Production ../prod/eu/terraform; staging-eu Staging ../staging/eu/terraform
        envs/lanternfish.dev:a envs/lanternfish.org:a                   | lanternfish-dev Production envs/lanternfish.dev; lanternfish-org Production envs/lanternfish.org
        """)
    void each_environment_gets_its_own_files(String files, String expected) throws Exception {
        for (String file : files.split(" +")) {
            AdoptRun.write(
                    repository,
                    Path.of("mail", file.split(":")[0] + ".tfvars").normalize().toString(),
                    file.split(":")[1] + " = 1\n");
        }
        AdoptRun run =
                adopt("mail/main.tf", ROOT + "variable \"a\" {\n default = 0\n}\nvariable \"b\" {\n default = 0\n}\n");

        List<String> stacks = new ArrayList<>();
        for (String name : run.names()) {
            StackSpec spec = run.spec(name);
            stacks.add(name.replace("mail-", "") + " " + spec.stage + " "
                    + String.join(" ", spec.varFiles).replace(".tfvars", ""));
        }
        assertThat(String.join("; ", stacks)).isEqualTo(expected);
        assertThat(run.errors()).contains("varFiles is inferred").doesNotContain("No stack uses");
    }

    @Test
    void a_root_module_of_one_environment_takes_no_file_of_another() throws Exception {
        String module = ROOT + "variable \"size\" {}\n";
        AdoptRun run = adopt(
                "envs/prod/app/main.tf",
                module,
                "envs/prod/common.tfvars",
                "size = 9\n",
                "envs/staging/app/main.tf",
                module,
                "envs/staging/common.tfvars",
                "size = 1\n",
                "live/prod/db/main.tf",
                module,
                "live/vars/staging/db.tfvars",
                "size = 1\n");

        assertThat(run.names()).containsExactly("envs-prod-app", "envs-staging-app", "live-prod-db");
        assertThat(run.spec("envs-prod-app").varFiles).containsExactly("../common.tfvars");
        assertThat(run.spec("envs-prod-app").sharedPaths).containsExactly("envs/prod/common.tfvars");
        assertThat(run.spec("live-prod-db").varFiles).isNull();
        assertThat(run.errors()).contains("No stack uses these variable files: live/vars/staging/db.tfvars.");
    }

    @Test
    void unused_variable_files_are_named() throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                ROOT + "variable \"size\" {\n default = 1\n}\n",
                "mail/terraform.tfvars",
                "size = 2\n",
                "mail/example.tfvars",
                "size = 2\n",
                "envs/prod.tfvars",
                "size = 9\nzone = 1\n",
                "misc/old.tfvars",
                "size = 3\n",
                "examples/small/main.tf",
                ROOT,
                "examples/small/small.tfvars",
                "size = 1\n");

        assertThat(run.spec("mail").varFiles).isNull();
        assertThat(run.errors()).contains("No stack uses these variable files: envs/prod.tfvars, misc/old.tfvars.");
    }

    @Test
    void a_domain_is_no_stage() throws Exception {
        AdoptRun run = adopt(
                "zones/lanternfish.dev/main.tf",
                ROOT,
                "zones/lanternfish.org/main.tf",
                ROOT,
                "dns/anglerfish_dev/main.tf",
                ROOT,
                "dev/lanternfish.org/main.tf",
                ROOT,
                "mail-dev/main.tf",
                ROOT);

        for (String name : run.names()) {
            boolean lower = name.equals("mail-dev") || name.startsWith("dev-");
            assertThat(run.spec(name).stage).as(name).isEqualTo(lower ? Stage.Development : Stage.Production);
            assertThat(Files.readString(run.file(name)).contains("judging by names"))
                    .isEqualTo(lower);
        }
        assertThat(run.names()).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        mise.toml          | [tools]\\nterraform = "1.9"                       | Terraform 1.9.8
        .config/mise.toml  | "aqua:hashicorp/terraform" = { version = "1.8" } | Terraform 1.8.5
        .mise.toml         | opentofu = ["1.9", "1.8"]                        | OpenTofu 1.9.1
        .tool-versions     | terraform latest:1.7                             | Terraform 1.7.5
        .terraform-version | latest:^1.6                                      | Terraform 1.6.6
        .terraform-version | ~> 1.8.0 # ours                                  | Terraform 1.8.5
        .terraform-version | latest                                           | Terraform 1.10.5
        .terraform-version | min-required                                     | Terraform 1.6.6
        """)
    void an_inexact_pin_keeps_its_engine_and_series(String file, String text, String engine) throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                ROOT + "terraform {\n required_version = \">= 1.6, < 1.11\"\n}\n",
                file,
                "\uFEFF" + text.translateEscapes() + "\r\n");

        assertThat(run.spec("mail").engine.name + " " + run.spec("mail").engine.version)
                .isEqualTo(engine);
        assertThat(run.errors()).contains(file + " pins ", "no exact release").doesNotContain("pins no engine");
    }

    @Test
    void the_nearest_pin_counts_even_if_it_is_too_old() throws Exception {
        AdoptRun run = adopt(".terraform-version", "1.9.8\n", "mail/.terraform-version", "1.3\n", "mail/main.tf", ROOT);

        assertThat(run.spec("mail").engine.version).isEqualTo("1.5.7");
        assertThat(run.errors()).contains("pins Terraform 1.3.0");
    }

    @Test
    void code_that_admits_only_an_old_engine_is_unsupported() throws Exception {
        AdoptRun run = adopt(
                "mail/.terraform-version",
                "1.3\n",
                "mail/main.tf",
                ROOT,
                "mail/versions.tf",
                "terraform { required_version = \"~> 1.3.0\" }");

        assertThat(run.stack("mail").path("reasons").toString()).contains("adopt-engine", "1.3.0");
    }

    @Test
    void atlantis_settings_that_are_dropped_are_reported() throws Exception {
        AdoptRun run = adopt("mail/main.tf", ROOT, "atlantis.yaml", """
            version: 3
            automerge: true
            projects:
            - {name: mail-dev, dir: mail, workspace: dev, branch: /main/}
            - {name: mail-prod, dir: mail, workspace: prod, branch: /shipped/, execution_order_group: 2, apply_requirements: [approved], workflow: part}
            workflows:
              part: {plan: {steps: [init, plan: {extra_args: [-target=module.a]}]}}
            """);

        assertThat(run.file("mail-prod"))
                .content()
                .contains(
                        "only from a branch that matches /shipped/",
                        "execution_order_group 2",
                        "apply_requirements",
                        "passes -target");
        assertThat(run.file("mail-dev")).content().doesNotContain("shipped", "execution_order_group");
        assertThat(run.errors())
                .contains("mail-prod: Atlantis applies this project only from", "not carried over: automerge");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run: terragrunt plan -out $PLANFILE                                        |           | only names a lock
        run: terraform workspace select $WORKSPACE && terraform plan               | live_mail | workspace: live_mail
        run: terraform workspace select -or-create blue && terraform plan          | blue      | workspace: blue
        {env: {name: TF_WORKSPACE, command: ./name.sh}}, {run: terragrunt plan}    | live_mail | computes its workspace
        run: ./plan.sh                                                             | live_mail | plans in a script
        {run: tflint}, init, plan                                                  | live_mail | workspace: live_mail
        """)
    void an_atlantis_workspace_counts_only_if_it_is_selected(String steps, String workspace, String text)
            throws Exception {
        AdoptRun run = adopt(
                "live/mail/main.tf",
                "resource \"terraform_data\" \"it\" {\n triggers_replace = terraform.workspace\n}\n",
                "live/mail/terragrunt.hcl",
                "inputs = {}\n",
                "atlantis.yaml",
                "projects: [{dir: live/mail, workspace: live_mail, workflow: units}]\nworkflows: {units: {plan: {steps: ["
                        + steps + "]}}}\n");

        String name = "blue".equals(workspace) ? "live-mail-blue" : "live-mail";
        assertThat(run.spec(name).workspace).isEqualTo(workspace);
        assertThat(run.file(name)).content().contains(text);
    }

    @Test
    void prevent_destroy_becomes_a_guard() throws Exception {
        String resource = "resource \"terraform_data\" \"it\" {}\n";
        String include = "include {\n path = find_in_parent_folders(\"root.hcl\")\n}\n";
        AdoptRun run = adopt(
                "live/root.hcl",
                "prevent_destroy = true\nterraform_binary = \"terraform\"\n",
                "live/ledger/main.tf",
                resource,
                "live/ledger/terragrunt.hcl",
                "prevent_destroy = true\n",
                "live/orders/main.tf",
                resource,
                "live/orders/terragrunt.hcl",
                include,
                "live/cache/main.tf",
                resource,
                "live/cache/terragrunt.hcl",
                include + "prevent_destroy = false\n");

        assertThat(out.resolve("guards").toFile().list())
                .containsExactlyInAnyOrder("live-ledger.yaml", "live-orders.yaml");
        GuardSpec guard = InputFiles.spec(out.resolve("guards/live-ledger.yaml"), "DeletionGuard", GuardSpec.class)
                .spec();
        assertThat(guard.stack + " " + guard.types).isEqualTo("live-ledger [*]");
        assertThat(run.file("live-ledger")).content().contains("prevent_destroy has no effect", "DeletionGuard");
        assertThat(run.errors()).contains("guards/live-ledger.yaml");
        assertThat(run.spec("live-orders").engine.name).isEqualTo(EngineName.Terraform);
    }

    @ParameterizedTest
    @CsvSource({
        "\uD83E\uDDD1\u200D\uD83D\uDCBB, false",
        "\uD83C\uDFF3\uFE0F\u200D\uD83C\uDF08, false",
        "\u0645\u06CC\u200C\u0634\u0648\u062F, false",
        "pro\u200Dd, true",
        "\uD83E\uDDD1\u200Dx, true",
        "\uD83E\uDDD1\u200D\u200D\uD83D\uDCBB, true",
        "\u0645\u202E\u0634, true"
    })
    void a_joiner_is_hidden_text_unless_it_forms_an_emoji_or_a_word(String text, boolean hidden) throws Exception {
        AdoptRun run = adopt(
                "mail/main.tf",
                ROOT + "variable \"replicas\" {}\n",
                "mail/prod.tfvars",
                "# Ask the platform team " + text + "\nreplicas = 3\n");

        assertThat(run.stack("mail-prod").path("reasons").findValuesAsText("rule"))
                .isEqualTo(hidden ? List.of("scan-hidden-text") : List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            opentofu.org | other/.terraform-version | 1.9.8                                       | OpenTofu
            opentofu.org | .terraform-version       | 1.9.8                                       | OpenTofu
            opentofu.org | app/versions.tf          | terraform { required_version = "~> 1.9.0" } | OpenTofu
            opentofu.org | app/versions.tf          | terraform { required_version = "1.9.1" }    | OpenTofu
            opentofu.org | app/.terraform-version   | 1.9.8                                       | Terraform
            terraform.io | other/.terraform-version | 1.9.8                                       | Terraform
            """)
    void a_lock_file_of_opentofu_chooses_the_engine(String registry, String file, String text, EngineName engine)
            throws Exception {
        String lock = "provider \"registry." + registry + "/hashicorp/aws\" {\n  version = \"6.46.0\"\n}\n";

        AdoptRun run =
                adopt("app/main.tf", ROOT, "other/main.tf", ROOT, "app/.terraform.lock.hcl", lock, file, text + "\n");

        assertThat(run.spec("app").engine.name).isEqualTo(engine);
        assertThat(run.needs("app")).noneMatch(need -> need.startsWith("tool"));
    }
}
