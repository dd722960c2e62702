package dev.holdpoint.app.main;

import dev.holdpoint.cli.CliCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code completion}: what a shell needs to complete commands, their options and their values. */
@Command(
        description = "Prints a script by which bash and zsh complete commands and options.",
        footer = {"", "Put this into ~/.bashrc or ~/.zshrc:", "", "  source <(holdpoint completion)"})
final class CompletionCommand extends CliCommand {
    @Override
    protected int run() {
        terminal.data(AutoComplete.bash("holdpoint", Commands.whole()));
        return 0;
    }
}
