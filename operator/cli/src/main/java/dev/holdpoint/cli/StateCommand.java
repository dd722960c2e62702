package dev.holdpoint.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code state import}, {@code state pull} and {@code state open}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Imports and exports the state of a stack.",
        subcommands = {StateImportCommand.class, StatePullCommand.class, StateOpenCommand.class})
public final class StateCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "name a command: import, pull or open");
    }
}
