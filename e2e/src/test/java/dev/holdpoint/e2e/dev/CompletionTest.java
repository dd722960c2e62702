package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.devtools.dev.Dev;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import picocli.CommandLine;

/** What a shell completes for the commands that run in a clone only is what they take there. */
class CompletionTest {
    @Test
    @ResourceLock(Resources.SYSTEM_OUT)
    void a_shell_knows_every_option_and_command_of_the_clone() {
        String script = completion();
        List<String> missing = new ArrayList<>();
        Dev.line().getSubcommands().forEach((name, command) -> {
            String function = function(script, name);
            command.getSubcommands().keySet().stream()
                    .filter(word -> !function.contains(word))
                    .forEach(missing::add);
            if (command.getSubcommands().isEmpty()) {
                command.getCommandSpec().options().stream()
                        .map(CommandLine.Model.OptionSpec::longestName)
                        .filter(word -> !word.equals("--help") && !word.equals("--version"))
                        .filter(word -> !function.contains("'" + word + "'"))
                        .forEach(missing::add);
            }
        });
        assertThat(missing).isEmpty();
    }

    private static String function(String script, String name) {
        int start = script.indexOf("function _picocli_holdpoint_" + name + "()");
        assertThat(start).as("what is completed after " + name).isNotNegative();
        return script.substring(start, script.indexOf("\n}", start));
    }

    private static String completion() {
        PrintStream before = System.out;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertThat(Holdpoint.run("completion")).isZero();
        } finally {
            System.setOut(before);
        }
        return said.toString(StandardCharsets.UTF_8);
    }
}
