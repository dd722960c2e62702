package dev.holdpoint.cli.admin;

import dev.holdpoint.cli.init.StackAddCommand;
import picocli.CommandLine.Command;

/** The subcommands of {@code stack}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Adds, moves and retires stacks by pull request, and prints their inputs.",
        subcommands = {StackAddCommand.class, StackMoveCommand.class, StackRetireCommand.class, StackInputsCommand.class
        })
public final class StackCommand {}
