package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.route.DraftCommand;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.core.approval.SshPublicKey;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code roster remove}: drafts that edit of the settings. */
@Command(
        name = "remove",
        abbreviateSynopsis = true,
        description = {
            "Opens a pull request that removes a person, with the agents that only they own, or one of their keys. One signature is enough, unless too few signers would be left.",
            RouteOptions.EXIT
        })
public final class RosterRemoveCommand extends DraftCommand {
    @Parameters(paramLabel = "NAME", description = "the person's name on the roster")
    private String name;

    @Option(names = "--fingerprint", paramLabel = "SHA256:...", description = "remove only this key")
    private String fingerprint;

    public RosterRemoveCommand() {}

    public RosterRemoveCommand(UserSession user) {
        super(user);
    }

    @Override
    protected String draft(PullRequestRoute route) {
        ApproverRoster roster = nextRoster(route);
        RosterSpec spec = roster.getSpec();
        PersonSpec person = spec.people.stream()
                .filter(it -> it.name.equalsIgnoreCase(name.replaceFirst("^@", "")))
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine(name + " is not on the roster, which has "
                        + spec.people.stream().map(it -> it.name).collect(Collectors.joining(", "))));
        if (fingerprint == null) {
            spec.people.remove(person);
            spec.settingsSigners.remove(person.name);
            if (spec.agents != null) {
                spec.agents.removeIf(agent -> agent.owners.remove(person.name) && agent.owners.isEmpty());
            }
        } else {
            List<String> held = Stream.ofNullable(person.keys)
                    .flatMap(List::stream)
                    .map(it -> SshPublicKey.parseLine(it.publicKey).orThrow().fingerprint())
                    .toList();
            if (!held.contains(fingerprint)) {
                throw UserError.badInputLine(person.name + " has no key " + fingerprint + "; the roster lists " + held);
            }
            person.keys.remove(held.indexOf(fingerprint));
            person.keys = person.keys.isEmpty() ? null : person.keys;
        }
        route.editor(roster);
        return "Remove " + (fingerprint == null ? "" : "the key " + fingerprint + " of ") + person.name
                + " from the roster";
    }
}
