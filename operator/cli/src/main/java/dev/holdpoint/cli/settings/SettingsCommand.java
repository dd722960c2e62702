package dev.holdpoint.cli.settings;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code settings edit}, {@code settings sign}, {@code settings verify} and {@code settings release}. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "Edits, signs and verifies settings. Rosters, repositories, stacks, policies and guards take effect only when signed.",
        subcommands = {
            SettingsEditCommand.class,
            SettingsSignCommand.class,
            SettingsVerifyCommand.class,
            SettingsReleaseCommand.class
        })
public final class SettingsCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "say edit, sign, verify or release");
    }
}
