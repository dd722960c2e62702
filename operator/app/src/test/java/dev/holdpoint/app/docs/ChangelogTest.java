package dev.holdpoint.app.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The changelog, the build and the chart name a release by its number. */
class ChangelogTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."));
    private static final String TABLE_ROW = "(?m)^\\| \\[?([0-9.]+)\\S* \\| `[0-9a-f]{8}` \\|$";
    private static final String DATE =
            "\\b\\d{4}-\\d{2}-\\d{2}\\b|\\b(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
                    + "[a-z]* (?:\\d{1,2}, )?\\d{4}\\b";
    private static final String COMMIT = "\\b[0-9a-f]{7,40}\\b";

    @Test
    void only_the_table_of_releases_has_commits_and_nothing_has_a_date() throws IOException {
        String changelog = read("CHANGELOG.md");

        assertThat(firstGroups(TABLE_ROW, changelog))
                .containsExactly("0.6.0", "0.5.0", "0.4.0", "0.3.0", "0.2.0", "0.1.0");
        assertThat(Pattern.compile(DATE + "|" + COMMIT)
                        .matcher(changelog.replaceAll(TABLE_ROW, ""))
                        .results()
                        .map(MatchResult::group))
                .as("dates and commits outside the table")
                .isEmpty();
    }

    @Test
    void the_chart_and_the_newest_section_have_the_version_of_the_build() throws IOException {
        String version = firstGroups("<version>(.+)</version>", read("pom.xml")).getFirst();

        assertThat(read("charts/holdpoint/Chart.yaml").lines())
                .contains("version: " + version, "appVersion: " + version);
        assertThat(firstGroups("(?m)^## ([0-9].*)$", read("CHANGELOG.md")))
                .startsWith(version.replace("-SNAPSHOT", ""));
    }

    private static List<String> firstGroups(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
