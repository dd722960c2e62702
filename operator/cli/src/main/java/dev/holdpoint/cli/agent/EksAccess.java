package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.ExecConfigBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives an IAM role access to the installer's EKS cluster, through the AWS CLI.
 *
 * @param installer the installer's own {@code aws eks get-token}, which names the cluster, the region and the profile
 */
record EksAccess(ExecConfig installer) {
    /** Empty for any other login plugin. */
    static Optional<EksAccess> of(ExecConfig plugin) {
        return Optional.of(new EksAccess(plugin))
                .filter(it -> plugin.getArgs() != null
                        && plugin.getArgs().contains("get-token")
                        && !it.option("--cluster-name").isEmpty());
    }

    /** Creates the role's access entry, which has a fixed user name and no permissions. */
    RenewingLogin admit(String role, String agent) {
        String user = AgentNames.LOGIN + agent;
        // If the lookup fails for another reason than a missing entry, the creation reports it.
        String mapped = userName(false, "describe-access-entry", "--principal-arn", role)
                .or(() -> userName(true, "create-access-entry", "--principal-arn", role, "--username", user))
                .orElseThrow(
                        () -> UserError.badInput(
                                "`aws eks create-access-entry` failed for " + role
                                        + "; see its message above. The role must exist, the cluster's"
                                        + " authentication mode must include API, and you need eks:DescribeAccessEntry and eks:CreateAccessEntry"));
        if (!mapped.equals(user)) {
            throw UserError.badInput(role + " already signs in to this cluster as " + Sentences.visible(mapped)
                    + "; create a role for this agent alone");
        }
        return new RenewingLogin(
                user,
                new ExecConfigBuilder()
                        .withApiVersion("client.authentication.k8s.io/v1beta1")
                        .withCommand("aws")
                        .withArgs(onCluster("get-token", "--role-arn", role, "--output", "json"))
                        .build());
    }

    /** The user name in the access entry that a command returns; empty if the command fails. */
    private Optional<String> userName(boolean showErrors, String... command) {
        List<String> words = onCluster(command);
        words.addFirst(Programs.ofProcess().startable(installer.getCommand()));
        words.addAll(option("--profile"));
        words.addAll(List.of("--query", "accessEntry.username", "--output", "text"));
        ProgramCall aws = new ProgramCall(words).sharing(true, showErrors);
        Stream.ofNullable(installer.getEnv())
                .flatMap(List::stream)
                .forEach(it -> aws.environment().put(it.getName(), Objects.toString(it.getValue(), "")));
        try {
            return Optional.of(aws.run())
                    .filter(it -> it.exit() == 0)
                    .map(it -> it.output().strip());
        } catch (IOException e) {
            throw UserError.badInput("cannot run " + words.getFirst() + "; install the AWS CLI");
        }
    }

    private List<String> onCluster(String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addFirst("eks");
        words.addAll(option("--cluster-name"));
        words.addAll(option("--region"));
        return words;
    }

    /** The installer's option with its value; empty if it is not given. */
    private List<String> option(String name) {
        List<String> words = installer.getArgs().stream()
                .flatMap(word -> Stream.of(word.split("=", 2)))
                .toList();
        int at = words.indexOf(name);
        return at < 0 || at + 1 == words.size() ? List.of() : words.subList(at, at + 2);
    }
}
