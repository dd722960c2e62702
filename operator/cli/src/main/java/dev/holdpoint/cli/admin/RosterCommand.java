package dev.holdpoint.cli.admin;

import dev.holdpoint.cli.init.RosterAddCommand;
import picocli.CommandLine.Command;

/** The subcommands of {@code roster}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Adds and removes people and keys by pull request.",
        subcommands = {RosterAddCommand.class, RosterRemoveCommand.class})
public final class RosterCommand {}
