package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Advice that names a command names one that there is. In our texts {@code holdpoint} before a word is the command;
 * Holdpoint is the product, and {@code holdpoint vote v1} and its like are names of formats.
 */
class NamedCommandsTest {
    /** With a leading slash it is a command in a pull request's comment. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?<![.\\w-])(?<![`\" ]/)(?:\\./)?holdpoint ([a-z][a-z-]*+)(?! v[0-9])(?: ([a-z][a-z-]*+))?");

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(?:/?\\*|//).*$");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    /** The texts of the program: sources without their comments, and resources. A plan file is a zip. */
    static Stream<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path main : ProjectFolders.inEachModule("src/main")) {
            try (Stream<Path> below = Files.walk(main)) {
                below.filter(Files::isRegularFile)
                        .filter(file -> !file.toString().endsWith(".tfplan"))
                        .forEach(files::add);
            }
        }
        return files.stream();
    }

    private static String text(Path file) {
        try {
            String text = Files.readString(file);
            return file.toString().endsWith(".java")
                    ? CONCATENATION
                            .matcher(COMMENT.matcher(text).replaceAll(""))
                            .replaceAll("")
                    : text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean exists(MatchResult named) {
        CommandLine command = Commands.lineFor(named.group(1)).getSubcommands().get(named.group(1));
        if (command == null) {
            return false;
        }
        Map<String, CommandLine> below = command.getSubcommands();
        return below.isEmpty() || named.group(2) == null || below.containsKey(named.group(2));
    }

    private static List<String> unknown(String text) {
        return COMMAND.matcher(text)
                .results()
                .filter(named -> !exists(named))
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void every_command_that_a_text_names_is_one_that_the_command_line_knows() throws IOException {
        assertThat(files().flatMap(
                                file -> unknown(text(file)).stream().map(named -> file.getFileName() + ": " + named)))
                .isEmpty();
    }

    @Test
    void a_command_that_does_not_exist_is_seen() {
        assertThat(unknown("type `holdpoint state shred`, ./holdpoint sing or holdpoint settings burn"))
                .containsExactly("holdpoint state shred", "./holdpoint sing or", "holdpoint settings burn");
        assertThat(unknown("holdpoint verify names it; holdpoint settings sign; holdpoint inputs v1; .holdpoint is"))
                .isEmpty();
    }
}
