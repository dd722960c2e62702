package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/rules.md} says what the code says; {@code -Dholdpoint.write} writes it anew. */
class RulesPageTest {
    @Test
    void the_page_of_rules_says_what_the_code_says() throws IOException {
        Path page = Path.of(System.getProperty("holdpoint.root"), "docs/reference/rules.md");
        String text = text();
        if (System.getProperty("holdpoint.write") != null) {
            Files.writeString(page, text);
        }
        assertThat(page).hasContent(text);
    }

    @Test
    void every_name_that_a_finding_can_have_is_on_the_page() throws IOException {
        assertThat(RuleBook.beside()
                        .lines()
                        .filter(line -> line.contains(" | "))
                        .map(line -> line.substring(0, line.indexOf(' '))))
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(namesInCode());
    }

    @Test
    void every_rule_that_can_refuse_has_a_way_forward() throws IOException {
        assertThat(waysForward().keySet())
                .as("the rules in ways-forward.txt")
                .containsExactlyInAnyOrderElementsOf(Checks.rules().stream()
                        .filter(rule -> rule.outcome().matches("(?i).*refuse.*"))
                        .map(Rule::name)
                        .toList());
        assertThat(RuleBook.beside().lines().filter(line -> !line.isBlank() && !line.startsWith("# ")))
                .allMatch(line -> line.matches("\\S+ \\| .+ \\| \\S.+"));
    }

    private static Map<String, String> waysForward() throws IOException {
        return Files.readAllLines(Path.of(
                        System.getProperty("holdpoint.root"),
                        "operator/lib-review/src/test/resources/ways-forward.txt"))
                .stream()
                .map(line -> line.split(" \\| ", 2))
                .collect(Collectors.toMap(cells -> cells[0], cells -> cells[1]));
    }

    /** What sources call a finding that is none of the verdict's. */
    private static Set<String> namesInCode() throws IOException {
        Pattern name = Pattern.compile(
                "\"((?:base-rewritten|module-download|terragrunt-(?:dependency|unreadable|unsupported)|base-branch-unknown|configuration-wrong|not-this-stack|"
                        + "replace-address|plan-options|change-limit|"
                        + "(?:author|capability|draft|edit|requester|tree|vote|voter|key|round|scan|source|tier)(?:-[a-z]+)+)(?=\")"
                        + "|[a-z]+(?:-[a-z]+)+(?=: ))");
        Set<String> found = new TreeSet<>();
        for (Path sources : ProjectFolders.inEachModule("src/main/java")) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    name.matcher(Files.readString(file))
                            .results()
                            .map(result -> result.group(1))
                            .filter(word -> word.contains("-"))
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    private static String text() throws IOException {
        StringBuilder out = new StringBuilder("""
                # Rules

                Made from the code by `RulesPageTest`; do not edit. Names are stable.
                A finding of the verdict *refuses* (nobody can approve), *asks* (humans at a tier) or is a *note*. After them
                stand the names that findings have beside the verdict.
                """);
        for (Rule rule : Checks.rules()) {
            out.append("\n## ").append(rule.name()).append("\n\n");
            out.append("- When: ").append(rule.when()).append(".\n");
            out.append("- Then: ").append(rule.outcome()).append(".\n");
            out.append("- Why: ").append(rule.why()).append('\n');
            Optional.ofNullable(waysForward().get(rule.name()))
                    .ifPresent(way -> out.append("- If refused: ").append(way).append(".\n"));
        }
        RuleBook.beside().lines().filter(line -> !line.isBlank()).forEach(line -> {
            if (line.startsWith("# ")) {
                out.append("\n#").append(line).append("\n\n| name | when | what to do |\n|---|---|---|\n");
            } else {
                out.append("| `").append(line.replaceFirst(" \\| ", "` | ")).append(" |\n");
            }
        });
        return out.toString();
    }
}
