package dev.holdpoint.cli.admin;

import picocli.CommandLine.Command;

/** The subcommands of {@code settings}. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "Edits, signs and verifies settings. Rosters, repositories, stacks, policies and guards take effect only when signed.",
        subcommands = {
            SettingsApproveCommand.class,
            SettingsMoveCommand.class,
            SettingsPullCommand.class,
            SettingsEditCommand.class,
            SettingsSignCommand.class,
            SettingsVerifyCommand.class,
            SettingsReleaseCommand.class
        })
public final class SettingsCommand {}
