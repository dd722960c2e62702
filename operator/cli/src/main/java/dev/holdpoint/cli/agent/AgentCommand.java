package dev.holdpoint.cli.agent;

import picocli.CommandLine.Command;

/** {@code agent kubeconfig} and {@code agent setup}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Sets up an agent.",
        subcommands = {AgentKubeconfigCommand.class, AgentSetupCommand.class})
public final class AgentCommand {}
