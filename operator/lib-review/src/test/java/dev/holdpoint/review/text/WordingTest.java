package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.review.RuleBook;
import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Text that users read calls a resource a resource. */
class WordingTest {
    /** Comments and character literals are matched too, so that a quote in them starts no string. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)//[^\\n]*+|/\\*.*?\\*/|'(?:[^'\\\\]|\\\\.)++'|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"");

    /** {@code new-thing} is a released value of the catalog. */
    private static final Pattern RESOURCE = Pattern.compile("(?i)(?<!new-)\\bthings?\\b");

    private static Stream<String> literals(String source) {
        return TOKEN.matcher(source).results().map(MatchResult::group).filter(token -> token.startsWith("\""));
    }

    @Test
    void literals_are_told_from_comments() {
        assertThat(literals("/* \"a\" */ f('\"', \"b \\\" c\"); // \"d\"")).containsExactly("\"b \\\" c\"");
    }

    @Test
    void no_string_in_the_product_says_thing() throws IOException {
        List<String> texts = new ArrayList<>(RuleBook.beside().lines().toList());
        for (Path sources : ProjectFolders.inEachModule("src/main/java")) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    literals(Files.readString(file)).forEach(text -> texts.add(file.getFileName() + ": " + text));
                }
            }
        }

        assertThat(texts).hasSizeGreaterThan(1_000);
        assertThat(texts.stream()
                        .filter(text -> RESOURCE.matcher(text.substring(text.indexOf(' ') + 1))
                                .find()))
                .isEmpty();
    }
}
