package dev.holdpoint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes a command out of what Holdpoint printed, as a person would. */
public final class Pasted {
    private Pasted() {}

    /** The arguments after {@code holdpoint COMMAND} as a shell splits them, followed by these. */
    public static String[] arguments(String printed, String command, String... more) {
        Matcher line = Pattern.compile("holdpoint " + command + " ([^`\n]+)").matcher(printed);
        assertThat(line.find()).as("holdpoint %s in: %s", command, printed).isTrue();
        String words = Processes.must(Path.of("."), "sh", "-c", "printf '%s\\n' " + line.group(1));
        return Stream.concat(words.lines(), Stream.of(more)).toArray(String[]::new);
    }
}
