package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** {@code docs/reference/cli-reference.md} is the help of every command; {@code -Dholdpoint.write} regenerates it. */
class CliPageTest {

    /** Entry points of Holdpoint's own pods. */
    private static final Set<String> IN_CLUSTER =
            Set.of("operator", "attestor", "canary", "retention", "run", "provider-cache");

    private static final int WIDTH = 100;

    @Test
    void the_page_says_what_the_commands_say() throws IOException {
        Path page = Path.of(System.getProperty("holdpoint.root"), "docs/reference/cli-reference.md");
        String text = text();
        if (System.getProperty("holdpoint.write") != null) {
            Files.writeString(page, text);
        }
        assertThat(text).contains("## holdpoint settings sign", "--plan-file");
        assertThat(page).hasContent(text);
    }

    private static String text() {
        StringBuilder text = new StringBuilder("""
                # CLI reference

                <!-- Generated: mvn -pl operator/app -am test -Dtest=CliPageTest -Dholdpoint.write -->

                `demo`, `test`, `lint`, `docs`, `dev` and `dist` run only from a clone; see [Try it](../start/try-it.md), [Testing](../develop/testing.md) and [Release files](../develop/release-files.md).
                `operator`, `attestor`, `canary`, `retention`, `run` and `provider-cache` are the entry points of Holdpoint's own pods.
                Flags take [any unambiguous spelling of a time](times.md).

                """);
        text.append(help(Commands.lineFor()));
        for (String name : Commands.names()) {
            CommandLine command = Commands.lineFor(name).getSubcommands().get(name);
            if (!IN_CLUSTER.contains(name) && !(command.getCommand() instanceof Commands.CloneOnly)) {
                section(text, command);
            }
        }
        return text.toString();
    }

    private static void section(StringBuilder text, CommandLine command) {
        text.append("\n## ")
                .append(command.getCommandSpec().qualifiedName())
                .append("\n\n")
                .append(help(command));
        command.getSubcommands().values().forEach(below -> section(text, below));
    }

    private static String help(CommandLine command) {
        command.setUsageHelpWidth(WIDTH);
        List<String> lines = command.getUsageMessage(Help.Ansi.OFF)
                .lines()
                .map(String::stripTrailing)
                .toList();
        return "```text\n" + String.join("\n", lines) + "\n```\n";
    }
}
