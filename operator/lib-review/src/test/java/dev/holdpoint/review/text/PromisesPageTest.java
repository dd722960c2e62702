package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A promise that no test can break is an advertisement. */
class PromisesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."));
    private static final Pattern TEST = Pattern.compile("`([A-Za-z]+Test)`");

    @Test
    void each_promise_of_the_readme_names_tests_that_exist() throws IOException {
        List<String> rows = Files.readAllLines(ROOT.resolve("docs/develop/testing.md")).stream()
                .filter(line -> line.matches("\\| \\d+\\. .*"))
                .toList();
        List<String> promises = Files.readAllLines(ROOT.resolve("README.md")).stream()
                .dropWhile(line -> !line.equals("## The promises"))
                .filter(line -> line.matches("\\d+\\. .*"))
                .toList();
        assertThat(rows).hasSameSizeAs(promises).hasSize(12);
        Set<String> tests = tests();
        IntStream.range(0, rows.size()).forEach(i -> {
            assertThat(rows.get(i)).startsWith("| " + (i + 1) + ". ");
            assertThat(TEST.matcher(rows.get(i)).results().map(found -> found.group(1)))
                    .as(rows.get(i))
                    .isNotEmpty()
                    .allMatch(tests::contains);
        });
    }

    private static Set<String> tests() throws IOException {
        Set<String> names = new HashSet<>();
        List<Path> folders = new ArrayList<>(ProjectFolders.inEachModule("src/test"));
        folders.add(ROOT.resolve("e2e/src/test"));
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.endsWith("Test.java"))
                        .forEach(name -> names.add(name.replace(".java", "")));
            }
        }
        return names;
    }
}
