package dev.holdpoint.cli.cdk;

import picocli.CommandLine.Command;

/** {@code cdk export}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Exports an AWS CDK app as a root module.",
        subcommands = CdkExportCommand.class)
public final class CdkCommand {}
