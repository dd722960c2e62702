package dev.holdpoint.cli.guard;

import picocli.CommandLine.Command;

/** {@code guard}: the commands for deletion guards. */
@Command(mixinStandardHelpOptions = true, description = "Lifts a deletion guard.", subcommands = GuardLiftCommand.class)
public final class GuardCommand {}
