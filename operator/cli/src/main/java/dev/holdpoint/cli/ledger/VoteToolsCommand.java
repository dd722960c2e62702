package dev.holdpoint.cli.ledger;

import picocli.CommandLine.Command;

/** {@code vote verify}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Looks at one signed vote.",
        subcommands = VoteVerifyCommand.class)
public final class VoteToolsCommand {}
