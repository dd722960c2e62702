package dev.holdpoint.review.scan;

import static dev.holdpoint.review.scan.UnitRepository.MODULE;
import static dev.holdpoint.review.scan.UnitRepository.ROOT;
import static dev.holdpoint.review.scan.UnitRepository.UNIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.scan.GivenVariable;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tree of a Terragrunt unit, and the units that are refused. */
class TerragruntTreeTest {

    private final UnitRepository repo = new UnitRepository();

    private Map<String, GivenVariable> variables() {
        return StaticScan.source(repo.tree(), repo.stack).variables();
    }

    @Test
    void the_module_is_copied_to_the_unit_and_still_finds_its_neighbours() {
        repo.add(
                MODULE,
                "module \"net\" { source = \"../net\" }\noutput \"x\" { value = file(\"${path.module}/../policy.json\") }");
        repo.add("modules/net/main.tf", "");
        repo.add("modules/policy.json", "{}");
        repo.add("modules/other/main.tf", "");

        assertThat(StaticScan.of(repo.tree(), repo.stack).refused()).isEmpty();
        assertThat(repo.text("live/prod/app/main.tf"))
                .contains("\"../../../modules/net\"", "${path.module}/../../../modules/policy.json");
        assertThat(List.of(UNIT, ROOT, MODULE, "modules/app/new.tf", "modules/net/main.tf", "modules/policy.json"))
                .allMatch(repo.inputs().used()::contains);
        assertThat(repo.inputs().paths().contains("modules/other/main.tf")).isFalse();
    }

    @Test
    void inputs_rank_below_variable_files_and_computed_ones_are_not_compared_with_the_plan() {
        repo.add("live/prod/app/terraform.tfvars", "size = 7");
        repo.replace(UNIT, "\"https://a.example\"", "uuid()");

        assertThat(variables()).containsOnlyKeys("name", "size");
        assertThat(variables().get("name").value().literal()).contains("parcels");
        assertThat(variables().get("size").value()).isEqualTo(new Expr.Scalar(1, "7"));
    }

    @Test
    void the_variable_files_of_extra_arguments_are_loaded() {
        repo.add(ROOT, """
                terraform {
                  extra_arguments "vars" {
                    commands           = get_terraform_commands_that_need_vars()
                    arguments          = ["-lock-timeout=5m"]
                    optional_var_files = ["${get_parent_terragrunt_dir()}/common.tfvars", "none.tfvars"]
                  }
                }""");
        repo.add("live/common.tfvars", "name = \"common\"");
        assertThat(variables().get("name").value().literal()).contains("common");
    }

    @Test
    void a_literal_input_of_a_sensitive_variable_is_masked() {
        repo.replace(MODULE, "\"name\" {}", "\"name\" { sensitive = true }");
        assertThat(StaticScan.sensitive(repo.tree(), repo.stack)).contains(Set.of("parcels"));
    }

    @Test
    void a_byte_order_mark_and_windows_line_ends_change_nothing() {
        Map<String, GivenVariable> clean = variables();
        List.of(UNIT, ROOT)
                .forEach(file ->
                        repo.after.put(file, "\uFEFF" + repo.after.get(file).replace("\n", "\r\n")));

        assertThat(variables()).isEqualTo(clean);
        assertThat(repo.altered()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            locals { x = file("/var/run/token") }                          | leads out of the repository
            locals { x = file("${get_repo_root()}/../x") }                 | leads out of the repository
            locals { x = read_terragrunt_config(base64decode("eA==")) }    | is computed
            locals { x = read_terragrunt_config("/work/tree/x.hcl") }      | leads out of the repository
            locals { x = find_in_parent_folders("../../x") }               | not a plain path
            locals { x = local.x }                                         | in a circle
            locals { x = read_terragrunt_config("../../root.hcl")          | does not understand
            include "more" { path = "x.hcl" }                              | only a unit's own file
            iam_role = "arn:aws:iam::1:role/admin"                         | the iam_role is computed, or is not the ARN
            engine { source = "./mine" }                                   | "engine" is not supported
            dependency "db" { config_path = "../db" }                      | which the stack does not list
            dependency "up" { config_path = ".." }                         | contains this unit
            generate "g" { path = "../g.tf" }                              | a path in another folder
            generate "g" { path = "main.tf" }                              | would replace "main.tf"
            """)
    void a_unit_that_cannot_be_judged_is_refused_at_its_line(String code, String saw) {
        repo.add(ROOT, code);
        assertThat(repo.problems())
                .anyMatch(found -> found.saw().contains(saw) && found.path().matches("live/root.hcl:[23]|" + UNIT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"skip_outputs = true", "mock_outputs_merge_with_state = true"})
    void mocks_that_are_not_meant_for_an_apply_are_not_planned(String setting) {
        repo.add(ROOT, """
        dependency "db" {
          config_path  = "../db"
          mock_outputs = { id = "mock" }
          mock_outputs_allowed_terraform_commands = ["plan", "render"]
          %s
        }""".formatted(setting));
        assertThat(repo.problems()).anyMatch(it -> it.saw().contains("mock outputs"));
    }

    @Test
    void a_generated_file_cannot_replace_the_unit() {
        repo.add(ROOT, "generate \"g\" {\n path = \"terragrunt.hcl\"\n if_exists = \"overwrite\"\n contents = \"\"\n}");
        assertThat(repo.problems())
                .singleElement()
                .extracting(EditFinding::saw)
                .asString()
                .contains("would replace");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[local.a%1$d, local.a%1$d]", "\"x${local.a%1$d}${local.a%1$d}\""})
    @Timeout(180)
    void locals_that_unfold_without_end_are_refused(String twice) {
        repo.add(
                ROOT,
                IntStream.range(0, 60)
                        .mapToObj(i -> "a" + (i + 1) + " = " + twice.formatted(i) + "\n")
                        .collect(Collectors.joining("", "locals {\na0 = 1\n", "}")));
        assertThat(repo.problems())
                .singleElement()
                .extracting(EditFinding::saw)
                .asString()
                .contains("cannot be evaluated");
    }

    @Test
    void adopting_needs_only_the_files() {
        repo.add(ROOT, """
                remote_state {
                  backend = "s3"
                  config  = { bucket = "states", key = "${path_relative_to_include()}/tf.tfstate", token = get_env("TOKEN") }
                }
                dependency "db" { config_path = "../db" }""");
        TerragruntUnit unit = TerragruntUnit.read(UnitRepository.listing(repo.after), repo.stack.path);

        assertThat(unit.moduleFolder()).contains("modules/app");
        assertThat(unit.backend()).contains("s3 states/prod/app/tf.tfstate");
        assertThat(unit.dependencies()).isEqualTo(Map.of("db", "live/prod/db"));
        assertThat(unit.environment()).containsExactly("TOKEN");
        assertThat(List.of("name", "size", "other")).filteredOn(unit::sets).containsExactly("name", "size");
    }
}
