package dev.holdpoint.core.scan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackInputsTest {
    private final List<TreeEntry> repository = new ArrayList<>();
    private List<String> varFiles = List.of();

    private void file(String path, String text) {
        repository.add(new TreeEntry(path, TreeEntry.REGULAR, text.getBytes(UTF_8)));
    }

    private void link(String path, String target) {
        repository.add(new TreeEntry(path, TreeEntry.LINK, target.getBytes(UTF_8)));
    }

    private static String call(String source) {
        return "module \"m\" {\n  source = \"" + source + "\"\n}\n";
    }

    private StackInputs inputs() {
        return StackInputs.read(
                path -> repository.stream()
                        .filter(it -> RepoPath.isWithin(it.rawPath(), path) || RepoPath.isWithin(path, it.rawPath()))
                        .toList(),
                new Loading(
                        "live/prod",
                        true,
                        Scans.NO_JSON,
                        SharedModules.none("live/prod"),
                        new VariableSources(varFiles, Map.of(), Set.of(), false, "default")));
    }

    private Tree tree() {
        Tree.Reading reading = inputs().tree();
        assertThat(reading).isInstanceOf(Tree.Reading.Sound.class);
        return ((Tree.Reading.Sound) reading).tree();
    }

    private List<String> files() {
        return tree().files().keySet().stream().map(RepoPath::text).toList();
    }

    private List<EditFinding> refusals() {
        return ((Tree.Reading.Refused) inputs().tree()).findings();
    }

    @Test
    void modules_are_followed_with_their_files_but_without_their_examples() {
        file("live/prod/main.tf", call("../../modules/app"));
        file("live/staging/main.tf", call("../../modules/other"));
        file("modules/app/main.tf", call("../net"));
        file("modules/app/policies/read.json", "{}");
        file("modules/app/examples/full/main.tf", "provider \"aws\" { profile = \"x\" }");
        file("modules/app/examples/full/README.md", "");
        file("modules/net/main.tf", call("../app"));
        file("modules/other/main.tf", "");

        assertThat(files())
                .containsExactly(
                        "live/prod/main.tf",
                        "modules/app/main.tf",
                        "modules/app/policies/read.json",
                        "modules/net/main.tf");
        assertThat(List.of("modules/net/new.tf", "modules/app/policies/new.json", "live/prod/any", "modules"))
                .allMatch(inputs().paths()::contains);
        assertThat(List.of(
                        "modules/other/main.tf",
                        "modules/app/examples/full/README.md",
                        "modules/application/main.tf",
                        "live/staging/main.tf",
                        "README.md"))
                .noneMatch(inputs().paths()::contains);
    }

    @Test
    void a_module_at_the_root_of_the_repository_does_not_bring_other_stacks() {
        file("main.tf", "");
        file(".github/workflows/ci.yml", "");
        file("live/prod/main.tf", call("../.."));
        file("live/staging/main.tf", "");
        file("live/staging/data.json", "");

        assertThat(files()).containsExactly("live/prod/main.tf", "main.tf");
    }

    @Test
    void files_that_functions_and_data_sources_read_are_inputs() {
        file("live/prod/main.tf", """
                locals {
                  a = file("${path.module}/../common.yaml")
                  b = templatefile("../../templates/init.tpl", {})
                  c = fileset(path.root, "*.tf")
                  d = fileset("../..", "teams/*.json")
                  e = fileexists("../optional.txt")
                }
                data "archive_file" "f" {
                  source_dir = "${path.module}/../../src"
                }
                """);
        file("live/common.yaml", "");
        file("templates/init.tpl", "${file(\"../../templates/part.txt\")}");
        file("templates/part.txt", "");
        file("templates/unused.txt", "");
        file("teams/a.json", "");
        file("teams/notes.md", "");
        file("src/lib/index.js", "");

        assertThat(files())
                .containsExactly(
                        "live/common.yaml",
                        "live/prod/main.tf",
                        "src/lib/index.js",
                        "teams/a.json",
                        "templates/init.tpl",
                        "templates/part.txt");
        assertThat(List.of("live/optional.txt", "teams/b.json")).allMatch(inputs().paths()::contains);
        assertThat(ConfigurationScan.of(tree(), ScanPolicy.strict("live/prod"), Scans.NO_JSON)
                        .refused())
                .isEmpty();
    }

    @Test
    void a_path_out_of_the_repository_is_still_refused_by_the_scan() {
        file("live/prod/main.tf", call("../../../x") + "locals { a = file(\"${path.module}/../../../run/a\") }");

        assertThat(Scans.rules(ConfigurationScan.of(tree(), ScanPolicy.strict("live/prod"), Scans.NO_JSON)
                        .refused()))
                .containsExactly("scan-module-source", "scan-file-function");
    }

    @Test
    void a_stack_uses_only_the_variable_files_that_it_loads() {
        file("live/prod/main.tf", "");
        file("live/prod/envs/eu.tfvars", "");
        file("live/prod/envs/us.tfvars", "");
        file("live/common.tfvars", "");
        varFiles = List.of("../common.tfvars", "./envs/eu.tfvars");

        assertThat(files()).contains("live/common.tfvars", "live/prod/envs/us.tfvars");
        assertThat(List.of("live/common.tfvars", "live/prod/envs/eu.tfvars", "live/prod/new.auto.tfvars"))
                .allMatch(inputs().used()::contains);
        assertThat(inputs().used().contains("live/prod/envs/us.tfvars")).isFalse();
    }

    @Test
    void links_become_copies_and_their_targets_are_inputs() {
        link("live/prod/setup.tf", "../setup.tf");
        link("live/setup.tf", "../shared/setup.tf");
        link("live/prod/modules", "../../modules/");
        file("shared/setup.tf", call("./modules/app"));
        file("modules/app/main.tf", call("../net"));
        file("modules/net/main.tf", "");
        file("modules/unused/main.tf", "");

        assertThat(tree().files().get(new RepoPath("live/prod/setup.tf")))
                .asString(UTF_8)
                .isEqualTo(call("./modules/app"));
        assertThat(files()).contains("live/prod/modules/net/main.tf").allMatch(it -> it.startsWith("live/prod/"));
        assertThat(List.of("live/setup.tf", "shared/setup.tf", "modules/net/main.tf"))
                .allMatch(inputs().used()::contains);
        assertThat(inputs().used().contains("modules/unused/main.tf")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/etc/passwd", "../../../x", "missing.tf", "a.tf", ".", "..", "../../.git/config", "x/../y"})
    void a_link_that_leads_nowhere_inside_is_refused(String target) {
        file("live/prod/y", "");
        link("live/prod/a.tf", target);

        assertThat(refusals()).isNotEmpty().allSatisfy(finding -> {
            assertThat(finding.rule()).isEqualTo("tree-not-a-file");
            assertThat(finding.path()).startsWith("live/prod/a.tf");
        });
    }

    /** The engine would call modules/net, and a run would find live/prod/net. */
    @Test
    void a_parent_path_out_of_a_linked_folder_is_refused() {
        file("live/prod/main.tf", call("./app"));
        link("live/prod/app", "../../modules/app");
        file("live/prod/net/main.tf", "");
        file("modules/app/main.tf", call("../net"));
        file("modules/net/main.tf", "");

        assertThat(refusals()).extracting(EditFinding::rule).containsExactly("tree-link-parent");
    }

    @Test
    @Timeout(180)
    void links_that_multiply_are_refused() {
        link("live/prod/all", "../../d0");
        for (int i = 0; i < 30; i++) {
            link("d" + i + "/a", "../d" + (i + 1));
            link("d" + i + "/b", "../d" + (i + 1));
        }
        file("d30/x", "");

        assertThat(refusals()).extracting(EditFinding::rule).containsExactly("tree-too-large");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "output \"x\" { value = filemd5(\"site/film.bin\") }",
                "output \"x\" { value = fileset(var.folder, \"*\") }",
                "data \"archive_file\" \"x\" { source_dir = \"${path.module}/${var.name}\" }",
                "resource \"docker_image\" \"x\" { context = path.module }",
                "data \"external\" \"x\" { program = [\"make\"] }"
            })
    void a_large_file_is_left_out_unless_it_may_be_read(String reader) {
        file("live/prod/main.tf", "locals { a = split(\".\", file(\"${path.module}/${var.name}.json\")) }");
        file("live/prod/site/film.bin", "x".repeat(Tree.MAX_FILE + 1));
        assertThat(files()).containsExactly("live/prod/main.tf");

        file("live/prod/reader.tf", reader);
        assertThat(refusals()).extracting(EditFinding::rule).containsExactly("tree-too-large");
    }
}
