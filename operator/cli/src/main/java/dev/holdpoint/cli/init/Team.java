package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.forge.setup.ForgeDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The approvers and the agents that they own.
 *
 * @param caller empty if the person who runs the command is not an approver
 * @param agents the owner of each agent, by the name of its service account
 */
record Team(List<Approver> approvers, Optional<Caller> caller, Map<String, Approver> agents) {
    private static final int MAX_APPROVERS = 64;

    /** The approver who runs the command, and the key with which they sign. */
    record Caller(String name, UserKey key) {}

    static Team of(InitContext context, ForgeDirectory forge) {
        InitOptions options = context.options();
        List<UserKey> own = options.key == null ? UserKey.usual(context.environment()) : List.of(read(options.key));
        List<Approver> approvers = new ArrayList<>(
                options.approvers.isEmpty()
                        ? context.value(
                                null,
                                "Approvers, including you (forge logins, separated by commas)",
                                Optional.ofNullable(options.me),
                                "name the people who approve with --approver LOGIN; if you work alone, that is your own login on the forge",
                                text -> found(context, forge, List.of(text.split("[,\\s]+", -1))))
                        : found(context, forge, options.approvers));
        Optional<Approver> me = me(context, approvers, own);
        Optional<Caller> caller = me.map(person -> new Caller(person.name(), key(context, person, own)));
        caller.ifPresent(it -> approvers.replaceAll(
                person -> person.name().equals(it.name()) ? person.with(it.key().key()) : person));
        demandTwoKeys(context, approvers);
        return new Team(List.copyOf(approvers), caller, agents(context, approvers, me));
    }

    static UserKey read(Path file) {
        return UserKey.read(file).orThrow(reason -> UserError.badInputLine(reason));
    }

    private static List<Approver> found(InitContext context, ForgeDirectory forge, List<String> given) {
        List<String> logins = given.stream().filter(login -> !login.isBlank()).toList();
        if (logins.isEmpty() || logins.size() > MAX_APPROVERS) {
            throw UserError.badInputLine("name between 1 and " + MAX_APPROVERS + " approvers");
        }
        Map<String, Approver> byName = new LinkedHashMap<>();
        for (String login : logins) {
            Approver approver = Approver.find(context, forge, login);
            if (byName.put(approver.name(), approver) != null) {
                throw UserError.badInputLine(
                        "two approvers would be called " + approver.name() + " on the roster; name each person once");
            }
        }
        return List.copyOf(byName.values());
    }

    private static Optional<Approver> me(InitContext context, List<Approver> approvers, List<UserKey> own) {
        if (context.options().me != null) {
            return Optional.of(named(approvers, context.options().me));
        }
        if (approvers.size() == 1) {
            return Optional.of(approvers.getFirst());
        }
        List<Approver> matching = approvers.stream()
                .filter(person -> own.stream().anyMatch(key -> person.keys().contains(key.key())))
                .toList();
        if (matching.size() == 1) {
            return Optional.of(matching.getFirst());
        }
        if (context.options().key != null && !context.asks()) {
            throw UserError.badInputLine("cannot tell whose key " + context.options().key
                    + " is; say which approver you are with --me LOGIN");
        }
        return context.value(
                null,
                "Which of them are you?",
                Optional.of("none"),
                "",
                login -> login.equals("none") ? Optional.empty() : Optional.of(named(approvers, login)));
    }

    private static Approver named(List<Approver> approvers, String login) {
        return approvers.stream()
                .filter(person -> person.is(login))
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine(login + " is not one of the approvers, who are "
                        + approvers.stream()
                                .map(person -> person.profile().login())
                                .collect(Collectors.joining(", "))));
    }

    /** A key that is not listed for this person yet could approve in their name, so the user must choose it. */
    private static UserKey key(InitContext context, Approver me, List<UserKey> own) {
        if (context.options().key != null) {
            return own.getFirst();
        }
        String login = me.profile().login();
        Optional<UserKey> listed =
                own.stream().filter(key -> me.keys().contains(key.key())).findFirst();
        return context.value(
                null,
                listed.isPresent()
                        ? "Your SSH key, to sign the settings"
                        : "No key in ~/.ssh is listed for " + login + ". Your SSH key, to add to the roster as " + login
                                + "'s",
                listed.or(() -> own.stream().findFirst().filter(any -> context.asks()))
                        .map(key -> key.file().toString()),
                own.isEmpty()
                        ? "found no SSH key in ~/.ssh to sign with; pass --key, or create one with `ssh-keygen -t ed25519`"
                        : "no key in ~/.ssh is listed for " + login + "; if you are " + login
                                + ", pass --key with the key to sign with, which joins the roster",
                file -> read(context.path(file)));
    }

    /** Settings need two signatures, and tier high a signed tag by someone other than the requester. */
    private static void demandTwoKeys(InitContext context, List<Approver> approvers) {
        while (approvers.size() > 1
                && approvers.stream().filter(person -> !person.keys().isEmpty()).count() < 2) {
            Approver keyless = approvers.stream()
                    .filter(person -> person.keys().isEmpty())
                    .findFirst()
                    .orElseThrow();
            String login = keyless.profile().login();
            String problem = "two approvers need an SSH key, and " + login + " has no usable one on the forge"
                    + keyless.skipped().stream()
                            .findFirst()
                            .map(why -> " (" + why + ")")
                            .orElse("");
            UserKey key = context.value(
                    null,
                    "Settings need two signatures, and " + login
                            + " has no usable SSH key on the forge. File with their public key",
                    Optional.empty(),
                    problem + "; have them add one there, or pass --approver " + login + "=FILE.pub",
                    file -> read(context.path(file)));
            approvers.set(approvers.indexOf(keyless), keyless.with(key.key()));
        }
    }

    /** Only an agent's owners are barred from approving its changes, so colleagues should not share one. */
    private static Map<String, Approver> agents(InitContext context, List<Approver> approvers, Optional<Approver> me) {
        List<String> given = context.options().agents;
        if (!given.isEmpty()) {
            return namedAgents(context, approvers, me, given);
        }
        Map<String, Approver> agents = namedAgents(
                context,
                approvers,
                me,
                List.of("agent"
                        + me.map(person -> "=" + person.profile().login()).orElse("")));
        String first = agents.get("agent").name();
        if (approvers.size() > 1
                && context.yesOrNo(
                        "Give each approver their own agent? People who share " + first
                                + "'s could approve their own work",
                        true)) {
            approvers.stream()
                    .filter(person -> !person.name().equals(first))
                    .forEach(person -> agents.put(AgentNames.ownedBy(person.name()), person));
        }
        return agents;
    }

    private static Map<String, Approver> namedAgents(
            InitContext context, List<Approver> approvers, Optional<Approver> me, List<String> names) {
        Map<String, Approver> agents = new LinkedHashMap<>();
        for (String given : names) {
            String[] parts = given.strip().split("=", 2);
            String name = parts[0];
            if (!AgentNames.isValid(name) || agents.containsKey(name)) {
                throw UserError.badInputLine(
                        "--agent " + name
                                + ": give each agent its own name of lower-case letters, digits and hyphens, other than default");
            }
            String owner = parts.length == 2
                    ? parts[1]
                    : approvers.size() == 1 ? approvers.getFirst().profile().login() : null;
            agents.put(
                    name,
                    context.value(
                            owner,
                            "Who runs the agent '" + name + "'? They cannot approve its changes",
                            me.map(person -> person.profile().login()),
                            "none of the approvers has your SSH key; say who you are with --me LOGIN, or who runs the agent with --agent "
                                    + name + "=LOGIN",
                            login -> named(approvers, login)));
        }
        return agents;
    }

    boolean isSolo() {
        return approvers.size() == 1;
    }

    boolean has(ForgeDirectory.Profile account) {
        return approvers.stream().anyMatch(person -> person.profile().id() == account.id());
    }

    /** The approvals for tiers high and critical: two, if that many people can approve besides the requester or the agent's owner. */
    int highApprovals(boolean reviewsCount) {
        long able = approvers.stream()
                .filter(person -> reviewsCount || !person.keys().isEmpty())
                .count();
        return able > 2 ? 2 : 1;
    }
}
