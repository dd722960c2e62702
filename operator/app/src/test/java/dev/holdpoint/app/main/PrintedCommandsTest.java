package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Every command with arguments in the program's strings is parsed by the real command line, and has no placeholder. A command's name
 * alone is a mention, which {@link NamedCommandsTest} checks.
 */
final class PrintedCommandsTest {
    /** These explain commands in general, where no value is known. */
    private static final Set<String> MANUALS =
            Set.of("AgentInstructions.java", "LedgerFolder.java", "StarterFiles.java");

    /** Replaces a computed part of a string. */
    private static final String VALUE = "1";

    private static final Pattern TOKEN =
            Pattern.compile("(?s)\"\"\"(.*?)\"\"\"|\"((?:\\\\.|[^\"\\\\])*+)\"|'(?:\\\\.|[^'])'|/\\*.*?\\*/|//[^\n]*");
    private static final Pattern COMMAND = Pattern.compile(
            "(?<![\\w./-])(\\./)?holdpoint (?![a-z-]+ v[0-9])([a-z][^`|;)\n]*?)(?=[`|;)\n]|(?<! )[.,]\\s| &&| >)");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z]{3,}\\b|<\\w+>");

    /** The strings of a source file, with each concatenation on one line. */
    private static String strings(String java) {
        String source = java.replaceAll("\\+\\s*(\\w+\\.)?\\w*[fF]lags(\\(\\))?", "");
        StringBuilder text = new StringBuilder();
        int end = 0;
        for (MatchResult token : TOKEN.matcher(source + ";\"\"").results().toList()) {
            String gap = source.substring(end, Math.min(token.start(), source.length()))
                    .strip();
            if (!gap.equals("+")) {
                text.append(gap.startsWith("+") ? VALUE : "").append(gap.matches("\\+[^;?]*\\+") ? "" : "\n");
            }
            text.append(Objects.requireNonNullElse(token.group(1), Objects.requireNonNullElse(token.group(2), "")));
            end = token.end();
        }
        return text.toString().replace("\\n", "\n").replaceAll("%([0-9]\\$)?s", VALUE);
    }

    private static List<String> problems(String source) {
        return COMMAND.matcher(strings(source))
                .results()
                .flatMap(command -> problem(command).map(why -> command.group() + ": " + why).stream())
                .toList();
    }

    private static Optional<String> problem(MatchResult printed) {
        if (printed.group(1) != null) {
            return Optional.of("the archive has no ./holdpoint");
        }
        String[] words =
                WORD.matcher(printed.group(2)).results().map(MatchResult::group).toArray(String[]::new);
        CommandLine line = Commands.lineFor(words);
        int names = 0;
        for (CommandLine at = line; names < words.length && at.getSubcommands().containsKey(words[names]); names++) {
            at = at.getSubcommands().get(words[names]);
        }
        if (names == words.length) {
            return Optional.empty();
        }
        try {
            line.setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words);
        } catch (CommandLine.ParameterException e) {
            return Optional.of(e.getMessage());
        }
        return PLACEHOLDER
                .matcher(printed.group(2))
                .results()
                .findFirst()
                .map(it -> "has the placeholder " + it.group());
    }

    @Test
    void every_printed_command_parses() throws IOException {
        List<String> found = new ArrayList<>();
        // The strings of the module api are the reference of the CRDs.
        for (Path file : NamedCommandsTest.files()
                .filter(it -> it.toString().endsWith(".java") && !it.getParent().endsWith("api"))
                .toList()) {
            if (!MANUALS.contains(file.getFileName().toString())) {
                problems(Files.readString(file)).forEach(problem -> found.add(file.getFileName() + ": " + problem));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void commands_that_would_not_run_are_seen() {
        assertThat(problems("say(\"Run `holdpoint approve \" + id + \" --plan \" + digest + \"`.\");"))
                .isEmpty();
        assertThat(List.of(
                        "./holdpoint doctor",
                        "holdpoint approve a/b --as <you>",
                        "holdpoint allow a/b --yes",
                        "holdpoint guard lift data",
                        "holdpoint settings verify -f FILE"))
                .allSatisfy(command ->
                        assertThat(problems("say(\"" + command + "\");")).hasSize(1));
    }
}
