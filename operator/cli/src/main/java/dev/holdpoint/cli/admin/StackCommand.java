package dev.holdpoint.cli.admin;

import dev.holdpoint.cli.emergency.StackInputsCommand;
import dev.holdpoint.cli.emergency.StackSignInCommand;
import dev.holdpoint.cli.init.StackAddCommand;
import picocli.CommandLine.Command;

/** The subcommands of {@code stack}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Adds, moves and retires stacks by pull request, and prepares an apply outside Holdpoint.",
        subcommands = {
            StackAddCommand.class,
            StackMoveCommand.class,
            StackRetireCommand.class,
            StackInputsCommand.class,
            StackSignInCommand.class
        })
public final class StackCommand {}
