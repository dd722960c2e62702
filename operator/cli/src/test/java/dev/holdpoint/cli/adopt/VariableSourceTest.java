package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.StaticScan;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A module source with a variable: the scan reads the module that the engine loads, or refuses. Only {@code bad} has a finding. */
final class VariableSourceTest extends InNewRepository {
    private static final String ROOT = """
            variable "which" {
              default = "good"
              %s
            }
            module "zone" { source = "../modules/${var.which}" }
            """;

    private String scan(String declaration, Consumer<StackSpec> settings, String... files) throws Exception {
        StackSpec spec = adopt(
                        "dns/main.tf",
                        ROOT.formatted(""),
                        "modules/good/main.tf",
                        "resource \"terraform_data\" \"a\" {}\n",
                        "modules/bad/main.tf",
                        "resource \"unlisted_thing\" \"a\" {}\n",
                        "modules/nested/main.tf",
                        "variable \"x\" { default = \"good\" }\nmodule \"m\" { source = \"../${var.x}\" }\n")
                .spec("dns");
        spec.capabilities.newProviders = null;
        AdoptRun.write(
                repository,
                "modules/back/main.tf",
                "module \"again\" {\n source = \"../../dns\"\n which = \"bad\"\n}\n");
        settings.accept(spec);
        AdoptRun.write(AdoptRun.write(repository, "dns/main.tf", ROOT.formatted(declaration)), files);
        Tree tree = ((Tree.Reading.Sound) StaticScan.inputs(RepositoryIndex.of(repository, Set.of())::list, spec)
                        .tree())
                .tree();
        return ConfigurationParser.modules(tree, spec).byFolder().keySet() + " "
                + StaticScan.of(tree, spec).refused().stream()
                        .map(it -> it.rule() + " in " + it.file())
                        .distinct()
                        .toList();
    }

    private static void assertReadsBad(String result) {
        assertThat(result).startsWith("[dns, modules/bad] ").contains(" in modules/bad/main.tf");
    }

    private static void assertRefused(String result) {
        assertThat(result).contains("scan-module-source in ");
    }

    @Test
    void the_default_counts_if_nothing_overrides_it() throws Exception {
        assertThat(scan("type = string", spec -> {}, "dns/unlisted.tfvars", "which = \"bad\"\n"))
                .isEqualTo("[dns, modules/good] []");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            terraform.tfvars   | which = "bad"
            .a.auto.tfvars     | which = "bad"
            a.auto.tfvars.json | {"which": "bad"}
            """)
    void an_automatic_file_overrides_the_default(String file, String text) throws Exception {
        assertReadsBad(scan("", spec -> {}, "dns/" + file, text + "\n"));
    }

    @Test
    void the_last_listed_file_overrides_the_others() throws Exception {
        assertReadsBad(scan(
                "",
                spec -> spec.varFiles = List.of("z.tfvars", "../a.tfvars"),
                "dns/terraform.tfvars",
                "which = \"good\"\n",
                "dns/z.tfvars",
                "which = \"good\"\n",
                "a.tfvars",
                "which = \"bad\"\n"));
    }

    @Test
    void a_variable_of_the_stack_overrides_all_files() throws Exception {
        StackVariable variable = new StackVariable();
        variable.name = "which";
        variable.value = "bad";

        assertReadsBad(
                scan("", spec -> spec.variables = List.of(variable), "dns/terraform.tfvars", "which = \"good\"\n"));
    }

    @Test
    void a_secret_is_refused() throws Exception {
        SecretValue secret = new SecretValue();
        secret.name = "which";

        assertRefused(scan("", spec -> {
            spec.secrets = new StackSecrets();
            spec.secrets.variables = List.of(secret);
        }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type = any       | a = 1                         | a = 1
            sensitive = true | a = 1                         | a = 1
            const = true     | which = "good"                | which = "bad"
            const = true     | which = true ? "bad" : "good" | a = 1
            const = true     | which = null                  | a = 1
            const = true     | which = "back"                | a = 1
            const = true     | which = "nested"              | a = 1
            """)
    void every_doubt_is_refused(String declaration, String first, String second) throws Exception {
        assertRefused(
                scan(declaration, spec -> {}, "dns/a.auto.tfvars", first + "\n", "dns/b.auto.tfvars", second + "\n"));
    }
}
