package dev.holdpoint.cli.cdk;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code cdk export}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Exports an AWS CDK app as a root module.",
        subcommands = CdkExportCommand.class)
public final class CdkCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "name a command: export");
    }
}
