package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkspaceNameTest {
    /** {@code @} marks a reference; a spelled-out {@code terraform.workspace} must stay as it is. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = @",
                "a = local.sizes[@].cpu",
                "a = \"x-${@}-terraform.workspace\"",
                "a = \"$${terraform.workspace} \\\" terraform.workspace\"\nb = @",
                "a = \"%{ if @ == \"terraform.workspace\" }${ { k = @ }.k }%{ endif } terraform.workspace\"",
                "# it's \"terraform.workspace\na = @ // terraform.workspace\n/* \" terraform.workspace */ b = @",
                "a = <<-EOT\n  terraform.workspace \" # ${@}\n  EOT\nb = @",
                "\uFEFFa = <<EOT\r\n\\${@} é\r\nEOT\r\nb = @\r\n",
                "a = <<EOT\nEOT\nb = @",
                "a = [var.terraform.workspace, my_terraform.workspace, terraform.workspaces, @]",
                "a = \"never closed ${@"
            })
    void only_references_get_the_name(String marked) {
        assertThat(in("main.tf", marked.replace("@", "terraform.workspace")))
                .isEqualTo(marked.replace("@", "replace(terraform.workspace, \"default\", \"prod\")"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tofu.workspace", "terraform[\"workspace\"]", "terraform . workspace"})
    void every_spelling_is_found(String reference) {
        assertThat(in("main.tofu", "a = " + reference))
                .isEqualTo("a = replace(" + reference + ", \"default\", \"prod\")");
    }

    @Test
    void json_templates_get_the_name_and_a_variables_default_does_not() {
        String marked = """
                {"variable": {"v": {"default": "${terraform.workspace}", "validation": {"condition": "${@ != \\"\\"}"}}},
                 "locals": {"variable": {"${@}": "terraform.workspace \\\\ ${@}"}}}
                """;

        assertThat(in("main.tf.json", marked.replace("@", "terraform.workspace")))
                .isEqualTo(marked.replace("@", "replace(terraform.workspace, \\\"default\\\", \\\"prod\\\")"));
    }

    @Test
    void other_files_stay_as_they_are() {
        assertThat(in("user-data.tftpl", "${terraform.workspace}")).isEqualTo("${terraform.workspace}");
    }

    private static String in(String path, String text) {
        return new String(
                WorkspaceName.in("prod", path, text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }
}
