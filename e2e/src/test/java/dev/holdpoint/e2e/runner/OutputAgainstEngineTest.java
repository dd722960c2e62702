package dev.holdpoint.e2e.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdpoint output} prints what the engine prints, and the engine takes back what {@code state pull} prints. */
final class OutputAgainstEngineTest {
    private static final String CONFIGURATION = """
            resource "terraform_data" "web" {}
            output "text" { value = "Grüße \\"quoted\\" \\\\ \\t 日本" }
            output "lines" { value = "one\\nEOT\\nthree\\n" }
            output "big" { value = 12345678901234567890123 }
            output "fraction" { value = 0.000000125 }
            output "round" { value = 1500 }
            output "flag" { value = true }
            output "list" { value = tolist(["a", null]) }
            output "set" { value = toset([2, 1]) }
            output "empty" { value = { list = [], map = tomap({}), none = null } }
            output "nested" {
              value = {
                z     = [1, "two", { deep = "a\\nb" }]
                "a b" = tomap({ k = tolist([true]) })
                typed = true ? null : tolist(["x"])
              }
            }
            output "password" {
              value     = "hunter2"
              sensitive = true
            }
            """;

    @TempDir
    Path folder;

    @Test
    void every_format_is_the_engines() throws IOException {
        Path laptop = Files.createDirectory(folder.resolve("laptop"));
        Files.writeString(laptop.resolve("main.tf"), CONFIGURATION);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        String state = Tofu.run(laptop, "state", "pull");
        try (ShopWorld world = new ShopWorld(Files.createDirectory(folder.resolve("world")))) {
            world.stored(state);
            StateCli cli = StateCli.on(world.kube, folder);

            for (String arguments : List.of(
                    "", "-json", "password", "nested", "-json nested", "-raw text", "-raw fraction", "-raw password")) {
                List<String> words = arguments.isEmpty() ? List.of() : List.of(arguments.split(" "));
                String expected = Tofu.run(laptop, with(words, "output", "-no-color"));
                assertThat(cli.output(with(words, Shop.STACK)).text())
                        .as("output " + arguments)
                        .isEqualTo(expected);
            }

            byte[] pulled = cli.state("pull", Shop.STACK).stdout();
            assertThat(pulled).isEqualTo(state.getBytes(UTF_8));
            Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
            Files.writeString(elsewhere.resolve("main.tf"), CONFIGURATION);
            Files.write(elsewhere.resolve("pulled"), pulled);
            Tofu.run(elsewhere, "state", "push", "pulled");
            assertThat(Tofu.run(elsewhere, "plan", "-no-color")).contains("No changes.");
        }
    }

    private static String[] with(List<String> last, String... first) {
        return Stream.concat(Stream.of(first), last.stream()).toArray(String[]::new);
    }
}
