package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the troubleshooting page against the product. Each line of a block quote is a message, whose parts in italics
 * vary. One source file must have all its other parts in string literals.
 */
class TroubleshootingPageTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "../.."));
    private static final Path PAGE = ROOT.resolve("docs/operate/troubleshooting.md");

    private static final String STRING = "\"[^\"\\\\\\n]*+(?:\\\\.[^\"\\\\\\n]*+)*+\"";
    /** Comments and character literals are matched too, so that a quotation mark in one starts no string. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)//[^\\n]*|/\\*.*?\\*/|'\\\\?.'|\"\"\".*?\"\"\"|" + STRING + "(?:\\s*\\+\\s*" + STRING + ")*+");

    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^|\\| |`)holdpoint ([^`#\\n]* [^`#\\s][^`#\\n]*)");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");

    @Test
    void the_product_prints_each_quoted_message() throws IOException {
        List<String> quotes = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2))
                .toList();
        List<String> sources = literalsOfEachSourceFile();

        assertThat(quotes).isNotEmpty();
        assertThat(quotes.stream().filter(quote -> sources.stream().noneMatch(source -> has(source, quote))))
                .as("quoted messages that no source file has")
                .isEmpty();
    }

    @Test
    void the_cli_accepts_each_command() throws IOException {
        List<String> commands = COMMAND.matcher(Files.readString(PAGE))
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(commands).contains("state import prod -", "skip-staging 42");
        for (String command : commands) {
            String[] words =
                    WORD.matcher(command).results().map(MatchResult::group).toArray(String[]::new);
            assertThatCode(() -> Commands.lineFor(words).parseArgs(words))
                    .as(command)
                    .doesNotThrowAnyException();
        }
    }

    private static boolean has(String source, String quote) {
        return Pattern.compile("\\*[^*]+\\*").splitAsStream(quote).allMatch(source::contains);
    }

    private static List<String> literalsOfEachSourceFile() throws IOException {
        List<String> all = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT.resolve("operator"))) {
            for (Path main : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(main)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        all.add(literals(Files.readString(file)));
                    }
                }
            }
        }
        return all;
    }

    /** One line for each string literal. Literals that are added to each other are joined. */
    private static String literals(String java) {
        return TOKEN.matcher(java)
                .results()
                .map(MatchResult::group)
                .filter(token -> token.startsWith("\""))
                .map(token -> token.replaceAll("\"\\s*\\+\\s*\"", "").replace("\\\"", "\""))
                .collect(Collectors.joining("\n"));
    }
}
