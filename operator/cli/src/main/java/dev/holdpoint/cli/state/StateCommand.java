package dev.holdpoint.cli.state;

import picocli.CommandLine.Command;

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
            StateOpenCommand.class,
            StateGrantCommand.class
        })
public final class StateCommand {}
