package dev.holdpoint.cli.state;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands for a stack's state. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Inspects, restores, unlocks, imports and exports the state of a stack.",
        subcommands = {
            StateListCommand.class,
            StateShowCommand.class,
            StateDiffCommand.class,
            StateRestoreCommand.class,
            StateUnlockCommand.class,
            StateImportCommand.class,
            StatePullCommand.class,
            StateOpenCommand.class
        })
public final class StateCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "name a command: " + String.join(", ", spec.subcommands().keySet()));
    }
}
