package dev.holdpoint.review.scan;

import static dev.holdpoint.review.scan.UnitRepository.MODULE;
import static dev.holdpoint.review.scan.UnitRepository.ROOT;
import static dev.holdpoint.review.scan.UnitRepository.UNIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.scan.ScanFinding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which edits of a Terragrunt unit need a person's permission before they are planned. */
class TerragruntCapabilitiesTest {
    private static final String PROGRAM = "capability-program";
    private static final String SECRET = "capability-secret";
    private static final String PROVIDER = "capability-provider";
    private static final String HOOK = """
            terraform {
              before_hook "check" {
                commands = ["plan"]
                execute  = ["${get_repo_root()}/scripts/check.sh", local.mode]
                if       = local.on
              }
            }
            locals {
              on   = false
              mode = "lint"
            }""";

    private final UnitRepository repo = new UnitRepository();

    private static String generate(String path, String contents) {
        return "generate \"%s\" {\n path = \"%1$s\"\n if_exists = \"skip\"\n contents = %s\n}"
                .formatted(path, contents);
    }

    private static String heredoc(String text) {
        return "<<EOF\n" + text + "\nEOF";
    }

    @Test
    void plain_inputs_need_no_permission_beside_every_kind_of_capability() {
        repo.given(ROOT, HOOK);
        repo.given("scripts/check.sh", "true");
        repo.given(ROOT, generate("provider.tf", heredoc("provider \"aws\" { region = \"eu-north-1\" }")));
        repo.given(ROOT, generate("more.tf", "run_cmd(\"make\", \"providers\")"));
        repo.given(MODULE, "data \"http\" \"ip\" { url = var.url }");
        repo.replace(UNIT, "size = 1", "size = 1\ntoken = sops_decrypt_file(\"token.enc\")");
        repo.apply();

        repo.replace(UNIT, "size = 1", "# Larger.\nsize = 2\nmore = [upper(local.x)]");
        repo.replace(ROOT, "parcels", "letters");
        repo.add(MODULE, "resource \"aws_sqs_queue\" \"more\" { name = var.name }");
        assertThat(repo.altered()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run_cmd("id")                              | capability-program
            false ? run_cmd("id") : 1                  | capability-program
            [for x in [] : run_cmd("id")]              | capability-program
            "%{ if true }${run_cmd("id")}%{ endif }"   | capability-program
            a_function_of_a_later_release()            | capability-program
            get_env("HOME")                            | capability-secret
            sops_decrypt_file("x.enc")                 | capability-secret
            get_aws_account_id()                       | capability-network-read
            file(base64decode("L2V0Yy9wYXNzd2Q="))     | capability-file-read
            try(file(find_in_parent_folders("etc/passwd")), "") | capability-file-read
            "${find_in_parent_folders("etc", ".")}/x"  | capability-file-read
            read_terragrunt_config("none.hcl", {})     | capability-file-read
            """)
    void a_new_call_with_an_effect_needs_permission_at_its_line(String value, String rule) {
        repo.replace(UNIT, "size = 1", "size = 1\nunused = " + value);
        assertThat(repo.altered())
                .anyMatch(it -> it.rule().equals(rule) && it.file().equals(UNIT) && it.line() == 10);
    }

    @Test
    void a_new_hook_needs_permission() {
        repo.add(ROOT, HOOK);
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            live/root.hcl    | on   = false | on = true
            live/root.hcl    | "lint"       | "fix"
            live/root.hcl    | "plan"       | "init"
            live/root.hcl    | check.sh     | other.sh
            scripts/check.sh | source       | curl
            scripts/lib.sh   | true         | id
            """)
    void a_hook_is_altered_by_its_switch_its_arguments_and_its_scripts(String file, String old, String now) {
        repo.given(ROOT, HOOK);
        repo.given("scripts/check.sh", "source lib.sh");
        repo.given("scripts/lib.sh", "true");
        repo.replace(file, old, now);
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
    }

    @Test
    void a_hook_is_switched_on_by_merging_its_file_or_by_removing_what_overrides_it() {
        String override = "before_hook \"check\" {\n commands = []\n execute = [\"true\"]\n}\n";
        repo.given(ROOT, HOOK.replace("false", "true"));
        repo.replace(UNIT, "source =", override + "source =");
        repo.apply();
        repo.replace(UNIT, override, "");
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);

        repo.replace(UNIT, "expose = true", "merge_strategy = \"no_merge\"");
        repo.apply();
        repo.replace(UNIT, "no_merge", "shallow");
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            file("../command.txt")                           | live/prod/command.txt          | one
            read_terragrunt_config("../env.hcl").locals.x    | live/prod/env.hcl              | locals { x = "one" }
            read_terragrunt_config("../env.hcl").inputs.x    | live/prod/env.hcl              | inputs = { x = "one" }
            templatefile("command.tpl", {})                  | live/prod/app/command.tpl      | one
            ". ./terraform.tfvars"                           | live/prod/app/terraform.tfvars | url="one"
            """)
    void a_command_is_altered_by_a_file_that_flows_into_it(String argument, String file, String text) {
        repo.given(UNIT, "locals { out = run_cmd(\"sh\", \"-c\", " + argument + ") }");
        repo.given(file, text);
        repo.replace(file, "one", "two");
        assertThat(repo.alteredRules()).contains(PROGRAM);
    }

    @Test
    void a_command_is_altered_by_an_exposed_input_and_by_a_file_that_appears() {
        repo.given(UNIT, "locals { out = fileexists(\"../on.tf\") ? run_cmd(include.root.inputs.name) : \"\" }");
        repo.replace(ROOT, "parcels", "id");
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
        repo.apply();
        repo.add("live/prod/on.tf", "");
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
    }

    @Test
    void an_include_is_judged_by_the_file_that_it_finds() {
        repo.add("live/prod/root.hcl", "locals { x = run_cmd(\"id\") }");
        assertThat(repo.altered()).singleElement().extracting(ScanFinding::file).isEqualTo("live/prod/root.hcl");
        repo.apply();
        repo.add("live/more.hcl", "");
        repo.add(UNIT, "include \"more\" { path = \"../../more.hcl\" }");
        assertThat(repo.altered()).anyMatch(it -> it.saw().equals("the include \"more\" is new."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"live/terragrunt.values.hcl", "live/prod/terragrunt.hcl.json", "live/prod/x/terragrunt.hcl"})
    void code_that_terragrunt_would_load_by_its_name_is_refused(String file) {
        repo.add(file, "x = run_cmd(\"id\")");
        repo.replace(UNIT, "size = 1", "size = fileexists(\"${get_repo_root()}/" + file + "\") ? 1 : 2");
        assertThat(repo.problems()).extracting(EditFinding::path).containsExactly(file);
    }

    @Test
    void a_folder_cannot_take_the_place_of_a_loaded_file() {
        repo.given(UNIT, "locals { env = read_terragrunt_config(\"../env.hcl\", {}) }");
        repo.add("live/prod/env.hcl/terragrunt.hcl", "locals { x = run_cmd(\"id\") }");
        assertThat(repo.problems())
                .extracting(EditFinding::saw)
                .containsExactly("read_terragrunt_config names a folder.");
    }

    @Test
    void a_generated_file_is_scanned_and_findings_name_its_block() {
        repo.add(ROOT, generate("run.tf", heredoc("data \"external\" \"x\" { program = [\"id\"] }")));
        assertThat(repo.altered())
                .singleElement()
                .extracting(ScanFinding::rule, ScanFinding::file, ScanFinding::line)
                .containsExactly(PROGRAM, ROOT, 2);

        repo.add(ROOT, generate("backend_override.tf", heredoc("terraform {\n backend \"local\" {}\n}")));
        assertThat(StaticScan.of(repo.tree(), repo.stack).refused())
                .extracting(ScanFinding::file)
                .contains(ROOT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            live/root.hcl                | eu-north-1 | us-east-1
            live/root.hcl                | "skip"     | "skip"\\n disable = true
            live/prod/app/terragrunt.hcl | a.example  | b.example
            """)
    void a_generated_provider_is_altered_by_locals_inputs_and_its_switch(String file, String old, String now) {
        repo.given(ROOT, "locals { region = \"eu-north-1\" }");
        repo.given(
                ROOT,
                generate(
                        "provider.tf",
                        heredoc("provider \"aws\" {\n region = \"${local.region}\"\n http_proxy = var.url\n}")));
        repo.replace(file, old, now.replace("\\n", "\n"));
        assertThat(repo.alteredRules()).containsExactly(PROVIDER);
    }

    @Test
    void a_disabled_generate_block_cannot_be_switched_on() {
        repo.given(
                ROOT,
                generate("run.tf", heredoc("data \"external\" \"x\" { program = [\"id\"] }") + "\n disable = true"));
        repo.replace(ROOT, "disable = true", "disable = false");
        assertThat(repo.alteredRules()).containsExactly(PROGRAM);
    }

    @Test
    void a_file_that_only_a_run_can_generate_is_not_added_or_suppressed_unseen() {
        repo.add(ROOT, generate("provider.tf", "base64decode(\"eA==\")"));
        assertThat(repo.alteredRules()).containsExactly(PROVIDER);
        repo.apply();
        repo.add("modules/app/provider.tf", "");
        assertThat(repo.altered()).extracting(ScanFinding::saw).anyMatch(saw -> saw.endsWith("is removed."));
    }

    @Test
    void an_input_that_feeds_a_capability_of_the_module_or_switches_it_on_needs_permission() {
        repo.given(MODULE, "data \"http\" \"ip\" {\n count = var.size - 1\n url = var.url\n}");
        repo.replace(UNIT, "a.example", "b.example");
        assertThat(repo.alteredRules()).containsExactly("capability-network-read");
        repo.apply();
        repo.replace(UNIT, "size = 1", "size = 2");
        assertThat(repo.alteredRules()).containsExactly("capability-network-read");
    }

    @Test
    void another_source_is_judged_by_its_code() {
        repo.given("modules/other/main.tf", "data \"external\" \"x\" { program = [\"id\"] }");
        repo.replace(UNIT, "modules//app", "modules//other");
        assertThat(repo.altered())
                .singleElement()
                .extracting(ScanFinding::rule, ScanFinding::file)
                .containsExactly(PROGRAM, "modules/other/main.tf");
    }

    @Test
    void a_new_dependency_needs_permission_even_if_the_stack_lists_it() {
        UpstreamSpec db = new UpstreamSpec();
        db.stack = "db";
        db.address = "terragrunt live/prod/db";
        repo.stack.upstreams = List.of(db);
        repo.add(UNIT, "dependency \"db\" { config_path = \"../db\" }");
        assertThat(repo.alteredRules()).containsExactly("capability-remote-state");
    }

    @Test
    void a_plain_value_that_is_merged_into_a_secret_input_alters_it() {
        repo.given(ROOT, "locals { login = sops_decrypt_file(\"x.enc\") }");
        repo.replace(ROOT, "name =", "url = { login = local.login }, name =");
        repo.replace(UNIT, "expose = true", "merge_strategy = \"deep\"");
        repo.replace(UNIT, "\"https://a.example\"", "{ host = \"a.example\" }");
        repo.apply();
        repo.replace(UNIT, "a.example", "b.example");
        assertThat(repo.alteredRules()).containsExactly(SECRET);
    }

    /** The root file has a secret in a local, which the unit passes to a sensitive variable. */
    private void givenSecret(String source) {
        repo.stack.secrets = new StackSecrets();
        if (source.startsWith("get_env")) {
            SecretValue password = new SecretValue();
            password.name = "PASSWORD";
            repo.stack.secrets.planEnv = List.of(password);
        }
        repo.add(ROOT, "locals {\n raw = " + source + "\n password = trimspace(local.raw)\n plain = \"x\"\n}");
        repo.add(
                MODULE,
                "variable \"password\" { sensitive = true }\nresource \"aws_db_instance\" \"db\" { password = var.password }");
        repo.replace(UNIT, "inputs = {", "inputs = merge({ password = include.root.locals.password }, {");
        repo.replace(UNIT, "example\"\n}", "example\"\n})");
        repo.apply();
    }

    @ParameterizedTest
    @ValueSource(strings = {"get_env(\"PASSWORD\")", "sops_decrypt_file(\"x.enc\")", "run_cmd(\"vault\")"})
    void a_new_use_of_a_secret_needs_permission_and_other_inputs_do_not(String source) {
        givenSecret(source);
        repo.replace(UNIT, "size = 1", "size = 2\nmore = include.root.locals.plain");
        assertThat(repo.altered()).isEmpty();

        List<Runnable> edits = List.of(
                () -> repo.replace(UNIT, "size = 2", "size = 2\nname = include.root.locals.password"),
                () -> repo.replace(
                        UNIT,
                        "size = 2",
                        "size = 2\nundeclared = tonumber(substr(include.root[\"locals\"].raw, 0, 3))"),
                () -> repo.replace(ROOT, "inputs = {", "inputs = { undeclared = tonumber(" + source + "),"),
                () -> repo.replace(ROOT, "plain = \"x\"", "plain = tonumber(local.raw)"),
                () -> repo.replace(MODULE, "sensitive = true", ""),
                () -> repo.add(MODULE, "output \"shown\" { value = nonsensitive(var.password) }"));
        for (Runnable edit : edits) {
            repo.apply();
            edit.run();
            assertThat(repo.alteredRules()).as("edit %d", edits.indexOf(edit)).contains(SECRET);
        }
    }

    @Test
    void a_path_takes_the_default_of_get_env_unless_the_stack_sets_the_variable() {
        repo.replace(UNIT, "modules//app", "modules//${get_env(\"PASSWORD\", \"app\")}");
        assertThat(repo.alteredRules()).containsExactly("capability-secret");

        givenSecret("get_env(\"PASSWORD\")");
        assertThat(repo.problems()).anyMatch(it -> it.rule().equals("terragrunt-unsupported"));
    }
}
