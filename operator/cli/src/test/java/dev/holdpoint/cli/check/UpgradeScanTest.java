package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.adopt.AdoptRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades on a stack that {@code adopt} wrote: {@code scan} gives the operator's answer. */
final class UpgradeScanTest {
    private static final String MAIN = "orchard/main.tf";
    private static final String QUEUE = "resource \"aws_sqs_queue\" \"crates\" { delay_seconds = 5 }\n";
    private static final String ROOT = "terraform {\n backend \"s3\" {}\n}\n" + QUEUE;
    private static final String ENGINE = ROOT + "terraform { required_version = \"%s\" }\n";
    private static final String PROVIDER = ROOT + "terraform {\n required_providers {\n %s\n }\n}\n";
    private static final String AWS = PROVIDER.formatted("aws = { source = \"hashicorp/aws\", version = \"%s\" }");
    private static final String UNIT = "orchard/terragrunt.hcl";
    private static final String INCLUDE = "include \"shared\" { path = \"../%s\" }\n";
    private static final String CALL = "module \"%s\" { source = \"../%s\" }\n";

    @TempDir
    private Path temp;

    private Path stack;
    private String path;

    private void adopt(String... files) throws IOException {
        AdoptRun.write(temp.resolve("head"), files);
        AdoptRun run = AdoptRun.of(AdoptRun.write(temp.resolve("base"), files), temp.resolve("out"));
        stack = run.file(run.names().getFirst());
        path = run.stack(run.names().getFirst()).path("path").asText();
    }

    /** Removes a field, as in a stack that has not opted in. */
    private void without(String field) throws IOException {
        Files.writeString(stack, Files.readString(stack).replaceFirst("(?m)^ *" + field + ":.*\n", ""));
    }

    private String scan(int exit, String... edits) throws IOException {
        Path head = AdoptRun.write(temp.resolve("head"), edits);
        Cli scan = Cli.run(
                new ScanCommand(),
                head.resolve(path).toString(),
                "--stack=" + stack,
                "--repo=" + head,
                "--base=" + temp.resolve("base"),
                "--offline");
        assertThat(scan.exit()).as(scan.output()).isEqualTo(exit);
        return scan.output();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "~> 1.9.0 | 1.9.8",
                ">= 1.9 | 1.9.8",
                "1.10.2 | 1.10.2",
                "~> 1.9.0, < 1.9.5 | 1.9.0",
                "> 1.40.1 | 1.40.2"
            })
    void a_newer_engine_is_noted(String constraint, String release) throws IOException {
        adopt(MAIN, ENGINE.formatted("~> 1.8.0"));
        assertThat(scan(0, MAIN, ENGINE.formatted(constraint)))
                .contains("Terraform is upgraded from 1.8.5 to " + release + ".");
        without("upgrades");
        assertThat(scan(4)).contains("the stack runs Terraform 1.8.5.", "engine.upgrades: Allow");
    }

    @Test
    void the_engine_stays_while_it_fits_and_never_goes_below_the_signed_release() throws IOException {
        adopt(MAIN, ENGINE.formatted("~> 1.8.0"));
        assertThat(scan(0, MAIN, ENGINE.formatted(">= 1.6"), "orchard/.terraform-version", "1.6.0"))
                .doesNotContain("scan-engine-version");
        assertThat(scan(4, MAIN, ENGINE.formatted("~> 1.7.0"))).contains("scan-engine-version");
        assertThat(scan(4, MAIN, ENGINE.formatted(">= 2"))).contains("scan-engine-version");
    }

    @Test
    void a_version_file_selects_the_engine() throws IOException {
        adopt(MAIN, ROOT, "orchard/.terraform-version", "1.8.2\n");
        assertThat(scan(0, "orchard/.terraform-version", "\uFEFF1.9.3\r\n")).contains("from 1.8.2 to 1.9.3");
    }

    @Test
    void a_new_major_version_of_a_provider_is_noted_unless_the_stack_rules_it_out() throws IOException {
        adopt(MAIN, AWS.formatted("~> 5.40"));
        assertThat(scan(4, MAIN, AWS.formatted("~> 4.0"))).contains("No version of hashicorp/aws fits");
        assertThat(scan(0, MAIN, AWS.formatted("~> 6.2"))).contains("changes from `~> 5.40` to `~> 6.2`");
        Files.writeString(stack, Files.readString(stack).replace(">= 5.0", "~> 5.0"));
        assertThat(scan(4)).contains("No version of hashicorp/aws fits `~> 5.0`");
    }

    @Test
    void a_lock_file_that_was_not_upgraded_with_the_constraint_is_refused() throws IOException {
        adopt(
                MAIN,
                AWS.formatted("~> 5.40"),
                "orchard/.terraform.lock.hcl",
                "provider \"registry.terraform.io/hashicorp/aws\" {\n version = \"5.40.0\"\n}\n");
        assertThat(scan(4, MAIN, AWS.formatted("~> 6.2"))).contains("The lock file selects hashicorp/aws 5.40.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"random_pet", "null_resource", "time_static"})
    void a_utility_provider_needs_no_permission(String type) throws IOException {
        adopt(MAIN, ROOT);
        assertThat(scan(0, "orchard/pet.tf", "resource \"" + type + "\" \"mascot\" {}\n"))
                .contains("now uses provider hashicorp/");
    }

    @Test
    void any_other_provider_needs_permission_once_and_a_signed_registry() throws IOException {
        adopt(MAIN, ROOT);
        String dns = PROVIDER.formatted("dns = { source = \"%sAcme/dns\" }");
        assertThat(scan(4, MAIN, dns.formatted("registry.example/"))).contains("scan-provider-unlisted");
        assertThat(scan(3, MAIN, dns.formatted("")))
                .contains("capability-provider-source: main.tf:7: the provider \"acme/dns\" is new.");
        AdoptRun.write(temp.resolve("base"), MAIN, dns.formatted(""));
        scan(0, "orchard/zone.tf", "resource \"dns_zone\" \"a\" {}\n");
        without("newProviders");
        assertThat(scan(4)).contains("scan-provider-unlisted");
    }

    @Test
    void a_new_local_module_is_noted() throws IOException {
        adopt(MAIN, ROOT + CALL.formatted("a", "modules/crates"), "modules/crates/main.tf", QUEUE);
        assertThat(scan(0, "orchard/b.tf", CALL.formatted("b", "modules/bell"), "modules/bell/main.tf", QUEUE))
                .contains("now calls the local module modules/bell");
        without("localModules");
        assertThat(scan(4)).contains("edit-outside-stack: ../modules/bell/main.tf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "yard"})
    void a_call_does_not_make_application_code_or_a_root_module_editable(String folder) throws IOException {
        adopt(MAIN, ROOT, "web/server.py", "", "yard/main.tf", ROOT);
        assertThat(scan(4, "orchard/b.tf", CALL.formatted("b", folder), folder + "/more.tf", "locals {}\n"))
                .contains("edit-outside-stack");
    }

    @Test
    void a_call_does_not_make_a_root_module_below_the_called_folder_editable() throws IOException {
        adopt(MAIN, ROOT, "yard/common.tf", "locals {}\n", "yard/prod/main.tf", ROOT);
        scan(0, "orchard/b.tf", CALL.formatted("b", "yard"), "yard/common.tf", QUEUE);
        assertThat(scan(
                        4,
                        "yard/prod/deploy.sh",
                        "true\n",
                        "orchard/c.tf",
                        "locals { c = file(\"../yard/prod/deploy.sh\") }\n"))
                .contains("edit-outside-stack: ../yard/prod/deploy.sh");
    }

    @Test
    void a_called_module_at_the_root_of_the_repository_is_editable() throws IOException {
        adopt(MAIN, ROOT + CALL.formatted("a", ""), "main.tf", QUEUE, "old.tf", "locals {}\n");
        Files.delete(temp.resolve("head/old.tf"));
        scan(0, "main.tf", QUEUE.replace("5", "20"), "new.tf", "locals {}\n", "README.md", "# Queues\n");
        without("localModules");
        assertThat(scan(4)).contains("edit-outside-stack: ../main.tf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Makefile",
                ".pre-commit-config.yaml",
                "AGENTS.md",
                "web/server.py",
                "yard/main.tf",
                "old.tf/run.sh"
            })
    void a_module_at_the_root_makes_no_other_file_editable(String file) throws IOException {
        adopt(MAIN, ROOT + CALL.formatted("a", ""), "main.tf", QUEUE, "old.tf", "", "yard/main.tf", ROOT);
        Files.delete(temp.resolve("head/old.tf"));
        assertThat(scan(4, file, "# edited\n", "orchard/c.tf", "locals { c = file(\"../" + file + "\") }\n"))
                .contains("edit-outside-stack: ../" + file);
    }

    @Test
    void a_folder_above_the_stack_is_not_editable_by_a_new_call_or_with_a_backend() throws IOException {
        adopt(MAIN, ROOT);
        AdoptRun.write(temp.resolve("base"), "main.tf", "locals {}\n");
        String calling = ROOT + CALL.formatted("a", "");
        assertThat(scan(4, MAIN, calling, "main.tf", QUEUE)).contains("edit-outside-stack: ../main.tf");
        AdoptRun.write(temp.resolve("base"), MAIN, calling, "main.tf", ROOT);
        assertThat(scan(4)).contains("edit-outside-stack: ../main.tf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root.hcl", "common/queue.hcl"})
    void a_new_terragrunt_include_needs_permission_once(String file) throws IOException {
        adopt(MAIN, QUEUE, UNIT, "");
        String[] edits = {UNIT, INCLUDE.formatted(file), file, "inputs = { size = 1 }\n"};
        assertThat(scan(3, edits)).contains("the include \"shared\" is new");
        AdoptRun.write(temp.resolve("base"), edits);
        scan(0, file, "inputs = { size = 2 }\n");
        assertThat(scan(3, file, "inputs = { size = run_cmd(\"true\") }\n")).contains("capability-program");
        without("localModules");
        assertThat(scan(4)).contains("edit-outside-stack: ../" + file);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "image.pkr.hcl",
                ".tflint.hcl",
                "Makefile",
                "yard/terragrunt.hcl",
                "yard/env.hcl",
                "shed/terragrunt.hcl"
            })
    void an_include_does_not_make_the_files_of_other_tools_or_units_editable(String file) throws IOException {
        adopt(MAIN, QUEUE, UNIT, "", "image.pkr.hcl", "", "yard/terragrunt.hcl", "", "yard/main.tf", QUEUE);
        assertThat(scan(4, UNIT, INCLUDE.formatted(file), file, "locals {}\n"))
                .contains("edit-outside-stack: ../" + file);
    }

    @Test
    void ignore_rules_may_change_and_attributes_may_not() throws IOException {
        adopt("main.tf", ROOT, ".gitignore", "*.swp\n");
        scan(0, "main.tf", ROOT.replace("5", "20"), ".gitignore", "*.swp\n*.bak\n", ".github/workflows/ci.yml", "");
        assertThat(scan(4, ".gitattributes", "*.tf -diff\n")).contains("edit-git-files");
    }
}
