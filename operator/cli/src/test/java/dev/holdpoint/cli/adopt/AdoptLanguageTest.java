package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.check.ScanCommand;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Repositories that use the less common parts of the language, of Terragrunt and of Git. */
class AdoptLanguageTest {

    private static final String RESOURCE = "resource \"terraform_data\" \"a\" {}\n";

    @TempDir
    Path folder;

    private AdoptRun sample(String name, String... options) {
        return AdoptRun.of(Path.of("src/test/resources", name).toAbsolutePath(), folder.resolve("stacks"), options);
    }

    private AdoptRun adopt(String... files) throws IOException {
        return AdoptRun.of(AdoptRun.write(folder.resolve("repo"), files), folder.resolve("stacks"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"constant-module-source", "non-ascii-name", "override-file", "tofu-twin-file"})
    void valid_code_is_ready(String name) throws IOException {
        AdoptRun run = sample("adopt-language/" + name);

        run.assertAllPassScan();
        assertThat(run.names()).containsExactly("mail");
        assertThat(run.needs("mail")).isEmpty();
    }

    @Test
    void actions_get_a_terraform_that_has_them() throws Exception {
        AdoptRun run = sample("adopt-language/actions");

        assertThat(run.spec("site").engine.name).isEqualTo(EngineName.Terraform);
        assertThat(VersionRange.holds(">= 1.14", run.spec("site").engine.version))
                .isTrue();
        assertThat(run.errors()).contains("action blocks (Terraform 1.14 or later)");
    }

    @Test
    void a_given_engine_that_lacks_a_feature_is_a_need() throws IOException {
        assertThat(sample("adopt-language/actions", "--engine=opentofu").needs("site"))
                .contains("tool engine version");
    }

    @Test
    void an_old_pin_is_raised_with_a_note_about_the_state() throws Exception {
        AdoptRun run = sample("ordinary-edits/old-version-file/base");

        assertThat(run.spec("orchard").engine.version).isEqualTo("1.5.7");
        assertThat(run.errors()).contains("pins Terraform 0.15.5", "the first apply upgrades it");
    }

    @Test
    void a_terragrunt_stack_and_its_template_are_named_as_unsupported() throws IOException {
        AdoptRun run = sample("adopt-language/terragrunt-stack");

        assertThat(run.stack("live-prod").path("reasons").toString())
                .contains("live/prod/terragrunt.stack.hcl", "terragrunt stack generate");
        assertThat(run.stack("units-q").path("reasons").toString()).contains("terragrunt.hcl:4", "`values`");
    }

    @Test
    void a_variable_that_chooses_the_source_is_a_need_until_it_is_given() throws Exception {
        String name = "ordinary-edits/terragrunt-required-env/base";
        AdoptRun without = sample(name);
        String stack = without.names().getFirst();
        assertThat(without.needs(stack)).contains("variable SEASON");

        AdoptRun with = sample(name, "--env=SEASON=wet", "--env=OTHER=1");
        assertThat(with.needs(stack)).noneMatch(need -> need.contains("SEASON"));
        assertThat(with.spec(stack).terragrunt.env)
                .extracting(it -> it.name + "=" + it.value)
                .containsExactly("SEASON=wet");
        assertThat(with.spec(stack).sharedPaths).containsExactly("modules/tin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4 | yamldecode(file(find_in_parent_folders("private.yaml")))
            4 | yamldecode(file("private.yaml"))
            0 | try(yamldecode(file("private.yaml")), {})
            0 | fileexists("private.yaml") ? yamldecode(file("private.yaml")) : {}
            """)
    void a_unit_that_needs_a_file_outside_git_is_refused(int exit, String inputs) throws IOException {
        Cli scan = adopt("mail/main.tf", RESOURCE, "mail/terragrunt.hcl", "inputs = " + inputs)
                .scan("mail");

        assertThat(scan.exit()).as(scan.output()).isEqualTo(exit);
        assertThat(scan.output().contains("private.yaml\", which is not in the repository"))
                .isEqualTo(exit == 4);
    }

    @Test
    void a_submodule_that_is_not_checked_out_is_named() throws IOException {
        AdoptRun run = adopt(
                ".gitmodules",
                "[submodule \"lib\"]\n\tpath = vendor/lib\n",
                "mail/main.tf",
                "module \"v\" { source = \"../vendor/lib/queue\" }");

        assertThat(run.stack("mail").path("reasons").toString())
                .contains("vendor/lib is a Git submodule", "git submodule update --init")
                .doesNotContain("literal path");
    }

    @Test
    void an_encrypted_state_is_named_with_its_way_forward() throws IOException {
        assertThat(adopt("mail/main.tf", RESOURCE + "terraform {\n encryption {}\n}")
                        .stack("mail")
                        .path("reasons")
                        .toString())
                .contains("tofu state pull", "holdpoint state import");
    }

    @Test
    void the_first_registry_module_needs_a_permission_and_no_other_stack() throws Exception {
        AdoptRun run = adopt("mail/main.tf", RESOURCE);
        Path head = AdoptRun.write(
                folder.resolve("head"), "mail/main.tf", RESOURCE + "module \"q\" { source = \"acme/queue/aws\" }");
        ScanCommand command = ScanCommand.withModules(module(RESOURCE));

        Cli scan =
                Cli.run(command, "mail", "--stack=" + run.file("mail"), "--repo=" + head, "--base=" + run.repository());

        assertThat(run.spec("mail").moduleDownloads.hosts).containsExactly("github.com", "registry.opentofu.org");
        assertThat(scan.exit()).as(scan.output()).isEqualTo(3);
        assertThat(scan.output()).containsOnlyOnce("capability-module-source");
    }

    @Test
    void a_downloaded_module_that_rules_out_the_engine_is_a_need() throws IOException {
        Path clone = AdoptRun.write(folder.resolve("repo"), "main.tf", "module \"q\" { source = \"acme/queue/aws\" }");
        AdoptOptions options = new AdoptOptions(
                "infra",
                List.of("production"),
                List.of("ida"),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.of((own, spec) -> StaticScan.whole(
                        own, spec, listed -> List.of(), module("terraform { required_version = \"1.6.6\" }"))),
                LocalValues.NONE,
                false,
                Map.of());

        AdoptReport report =
                Adoption.run(RepositoryIndex.of(clone, Set.of()), options, folder.resolve("stacks"), List.of());

        assertThat(report.stacks().getFirst().needs().toString()).contains("required_version is 1.6.6", "--engine");
    }

    @Test
    void an_initialised_clone_gives_its_workspace_and_address_but_no_credential() throws IOException {
        Adoption.DraftedStack stack = observed("""
                {"backend": {"type": "s3", "config": {"bucket": "shop-state", "key": "web.tfstate", "region": "eu-west-1",
                  "use_path_style": true, "secret_key": "made-up", "profile": null}}}""");

        assertThat(stack.spec().workspace).isEqualTo("blue");
        assertThat(stack.spec().observe.config)
                .extracting(it -> it.name + "=" + it.value)
                .containsExactly("bucket=shop-state", "key=web.tfstate", "region=eu-west-1", "use_path_style=true");
        assertThat(stack.text())
                .contains("The workspace is blue", "bucket=shop-state")
                .doesNotContain("made-up", "no region");
    }

    @Test
    void a_broken_backend_file_is_named_and_the_address_stays_a_need() throws IOException {
        assertThat(observed("{").text())
                .contains(
                        ".terraform/terraform.tfstate cannot be read", "observe.config", "The S3 backend has no region")
                .doesNotContain("provider has no region");
    }

    private Adoption.DraftedStack observed(String backend) throws IOException {
        Path clone = AdoptRun.write(
                folder.resolve("repo"),
                "main.tf",
                RESOURCE + "terraform {\n backend \"s3\" {}\n}",
                ".terraform/environment",
                "blue",
                ".terraform/terraform.tfstate",
                backend);
        AdoptOptions options = new AdoptOptions(
                "infra",
                List.of("production"),
                List.of("ida"),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                LocalValues.NONE,
                true,
                Map.of());
        return Adoption.preview(
                        RepositoryIndex.of(clone, Set.of(".terraform")),
                        options,
                        folder.resolve("stacks"),
                        List.of(),
                        "",
                        (spec, state, s3) -> {},
                        (stack, spec, use) -> Optional.empty(),
                        (stack, settings) -> false)
                .drafts()
                .getFirst();
    }

    private static ModulePackage.Supply module(String code) {
        return request -> Optional.of(ModulePackage.of(
                request,
                ModulePin.Kind.RELEASE,
                "1.0.0",
                List.of(new TreeEntry("main.tf", TreeEntry.REGULAR, code.getBytes(StandardCharsets.UTF_8)))));
    }
}
