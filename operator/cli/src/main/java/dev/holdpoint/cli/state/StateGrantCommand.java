package dev.holdpoint.cli.state;

import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.intake.AgentNames;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code state grant}: gives a person or a group the RBAC permissions of the {@code state} commands, or takes them back. */
@Command(
        name = "grant",
        description = {
            "Lets a person or a group list, show, pull, import and restore the states of all stacks. They can then read every state that is stored unencrypted. Needs the installer's credential.",
            "Example: holdpoint state grant --group on-call",
            "Exit 0 when it is done; 2 for bad input; 6 without permission."
        })
public final class StateGrantCommand extends ClusterCommand {
    @Parameters(paramLabel = "NAME", description = "Kubernetes user name, as `kubectl auth whoami` prints it")
    private String name;

    @Option(names = "--group", description = "NAME is a Kubernetes group")
    private boolean group;

    @Option(names = "--revoke", description = "take back what this command granted to NAME")
    private boolean revoke;

    @Override
    protected void checkArguments() {
        if (name.isBlank() || !name.equals(name.strip()) || name.chars().anyMatch(Character::isISOControl)) {
            throw UserError.badInput(
                    "NAME is empty, or has a control character or an outer space; copy it from `kubectl auth whoami`");
        }
        if (name.startsWith("system:") || name.startsWith(AgentNames.LOGIN)) {
            throw UserError.badInput(
                    name
                            + " can be an agent or include agents, which must not read states; name a person or a group of people");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        StateRoles roles = new StateRoles(client, new Subject(StateRoles.RBAC, group ? "Group" : "User", name, null));
        String who = (group ? "The group " : "The user ") + name;
        if (revoke) {
            terminal.say(
                    roles.revoke()
                            ? who + " no longer has the permissions of `holdpoint state grant`."
                            : who + " has no grant from this command, so nothing changed.");
        } else {
            roles.grant();
            terminal.say(who + " may now run the `holdpoint state` commands.");
            terminal.say(
                    "To import or restore, a person's user name must also be in their `accounts` on the roster and in the stack's `requesters`.");
        }
        return Exit.DONE;
    }
}
