package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PoliciesCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    private int run(String... words) {
        return new CommandLine(new PoliciesCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
    }

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("values.yaml"), text).toString();
    }

    @Test
    void the_installation_names_who_installs_and_who_is_an_agent() throws IOException {
        int exit = run("--values", file("installers: [ada@example.com]\nagents: [bot@example.com]\n"));
        assertThat(exit).isZero();
        assertThat(out.toString())
                .contains("name: holdpoint-a1", "['ada@example.com']", "['bot@example.com']")
                .doesNotContain("${");
    }

    /** A control plane reads such a file at its start, and starts with no rule where one is not named so. */
    @Test
    void as_a_file_of_the_api_server_they_have_the_names_that_it_wants() throws IOException {
        assertThat(run("--profile", "static", "--values", file("installers: [ada@example.com]\n")))
                .isZero();
        assertThat(out.toString())
                .contains("name: holdpoint-a1.static.k8s.io", "['ada@example.com']")
                .doesNotContain("${", "name: holdpoint-a1\n");
        assertThat(run("--profile", "other")).isEqualTo(2);
    }

    @Test
    void the_charts_values_give_the_same_policies_as_a_list_of_images() throws IOException {
        String image = "holdpoint@sha256:" + "1".repeat(64);
        String former = "holdpoint@sha256:" + "2".repeat(64);
        assertThat(run(
                        "--profile",
                        "static",
                        "--values",
                        file("installers: [ada]\nimages: [%s, %s]\n".formatted(image, former))))
                .isZero();
        String expected = out.toString();
        out.getBuffer().setLength(0);

        String chart = Files.readString(ProjectFolders.ROOT.resolve("charts/holdpoint/values.yaml"))
                .replace("image: \"\"", "image: " + image)
                .replace("formerImages: []", "formerImages: [" + former + "]")
                .replace("installers: []", "installers: ada")
                .replace("profile: api", "profile: static");
        assertThat(run("--values", file(chart))).as(err.toString()).isZero();

        assertThat(out.toString()).isEqualTo(expected).contains("['" + image + "', '" + former + "']");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void values_without_an_image_get_a_warning() throws IOException {
        assertThat(run("--values", file("installers: [ada]\n"))).isZero();
        assertThat(err.toString()).contains("names no image");
    }

    @Test
    void without_values_the_rules_hold_placeholders() {
        assertThat(run()).isZero();
        assertThat(out.toString()).contains("['${installer}']");
    }

    @Test
    void a_mistyped_values_file_is_bad_input_and_never_a_rule_without_an_installer() throws IOException {
        assertThat(run("--values", file("installer: [ada@example.com]\n"))).isEqualTo(2);
        assertThat(err.toString()).contains("line 1: installer: unknown field; did you mean installers");
        assertThat(run("--values", file("installers: []\n"))).isEqualTo(2);
        assertThat(run("--values", file("installers: [\"a' || true || 'b\"]\n")))
                .isEqualTo(2);
        assertThat(out.toString()).isEmpty();
    }

    /** What a template left unfilled would lock everybody out: no user has that name, so nobody could upgrade. */
    @Test
    void a_placeholder_in_a_values_file_is_nobodys_name() throws IOException {
        assertThat(run("--values", file("installers: ['${installer}']\n"))).isEqualTo(2);
        assertThat(err.toString()).contains("values.yaml: '${installer}' is a placeholder");
        assertThat(run("--values", file("installers: [ada]\nrosterPin: '${rosterPin}'\n")))
                .isEqualTo(2);
        assertThat(out.toString()).isEmpty();
    }
}
