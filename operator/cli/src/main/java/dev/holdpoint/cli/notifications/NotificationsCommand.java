package dev.holdpoint.cli.notifications;

import picocli.CommandLine.Command;

/** {@code notifications on}, {@code test} and {@code off}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Sets up and tests notifications by Slack or webhook.",
        subcommands = {NotificationsOnCommand.class, NotificationsTestCommand.class, NotificationsOffCommand.class})
public final class NotificationsCommand {}
