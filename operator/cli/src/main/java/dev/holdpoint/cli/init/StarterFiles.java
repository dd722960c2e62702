package dev.holdpoint.cli.init;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.RosterProfile;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The roster, the agents' accounts and the README of a new folder. */
final class StarterFiles {
    static final String AGENTS = AgentNames.ACCOUNT;

    private static final int MAX_FULL_NAME = 100;

    private StarterFiles() {}

    /** @param user the caller's Kubernetes user name, with which they can import states */
    static ApproverRoster roster(Team team, String forge, Optional<String> user, Instant now) {
        RosterSpec spec = new RosterSpec();
        spec.version = 1L;
        spec.profile = team.isSolo() ? RosterProfile.Evaluation : RosterProfile.Standard;
        spec.solo = team.isSolo() ? Boolean.TRUE : null;
        spec.people = team.approvers().stream()
                .map(approver -> {
                    PersonSpec person = person(approver, forge, now);
                    person.accounts = user.filter(any -> team.caller()
                                    .filter(it -> it.name().equals(person.name))
                                    .isPresent())
                            .map(List::of)
                            .orElse(null);
                    return person;
                })
                .toList();
        spec.agents = team.agents().entrySet().stream()
                .map(entry -> agent(entry.getKey(), entry.getValue().name()))
                .toList();
        spec.settingsSigners = spec.people.stream()
                .filter(person -> person.keys != null)
                .map(person -> person.name)
                .toList();
        ApproverRoster roster = new ApproverRoster();
        roster.getMetadata().setName("people");
        roster.setSpec(spec);
        return roster;
    }

    static AgentSpec agent(String name, String owner) {
        AgentSpec agent = new AgentSpec();
        agent.account = AGENTS + name;
        agent.owners = List.of(owner);
        return agent;
    }

    /** A person without keys. */
    static PersonSpec person(ForgeDirectory.Profile profile, String forge) {
        PersonSpec person = new PersonSpec();
        person.name = ForgeLogin.rosterName(profile);
        String fullName = profile.fullName().replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
        person.fullName = fullName.isEmpty()
                ? null
                : fullName.codePoints()
                        .limit(MAX_FULL_NAME)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining());
        person.emails = profile.emails().isEmpty() ? null : profile.emails();
        person.forgeAccounts = List.of(account(profile, forge));
        return person;
    }

    static ForgeAccountSpec account(ForgeDirectory.Profile profile, String forge) {
        ForgeAccountSpec account = new ForgeAccountSpec();
        account.forge = forge;
        account.id = profile.id();
        return account;
    }

    private static PersonSpec person(Approver approver, String forge, Instant now) {
        PersonSpec person = person(approver.profile(), forge);
        approver.listedKeys().forEach(key -> addKey(person, key, now.toString()));
        return person;
    }

    /** A key that the person has already keeps its date. */
    static void addKey(PersonSpec person, SshPublicKey key, String now) {
        List<PersonKey> held = Objects.requireNonNullElse(person.keys, List.of());
        if (held.stream()
                .noneMatch(it -> SshPublicKey.parseLine(it.publicKey).ok().equals(Optional.of(key)))) {
            PersonKey listed = new PersonKey();
            listed.publicKey = key.line();
            listed.added = now;
            person.keys = Stream.concat(held.stream(), Stream.of(listed)).toList();
        }
    }

    static String text(ApproverRoster roster) {
        return SettingsYaml.document(
                List.of(
                        "The people, and the agents that they are responsible for. A person with `stacks: []` approves nothing.",
                        Boolean.TRUE.equals(roster.getSpec().solo)
                                ? "solo lets one person approve their own and their agents' changes (docs/install/work-alone.md)."
                                : "Everyone who has a key here signs the first version."),
                "ApproverRoster",
                roster.getMetadata().getName(),
                roster.getSpec());
    }

    static String agents(Set<String> names, List<String> installers) {
        return "# Each agent's service account. It may open changes and read them. Add one with `holdpoint roster add LOGIN --agent`.\n"
                + names.stream()
                        .map(name -> "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: \"" + name
                                + "\", namespace: holdpoint-agents}\n---\n")
                        .collect(Collectors.joining())
                + """
    # Only the installers may issue the agents' tokens.
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: agent-tokens, namespace: holdpoint-agents}
    rules:
    - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: agent-tokens, namespace: holdpoint-agents}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: agent-tokens}
    subjects:
    """
                + installers.stream()
                        .map(name -> "- {apiGroup: rbac.authorization.k8s.io, kind: User, name: "
                                + SettingsYaml.tree(name) + "}\n")
                        .collect(Collectors.joining());
    }

    static String readme(Team team) {
        List<String> others = team.approvers().stream()
                .filter(person -> !person.keys().isEmpty())
                .map(Approver::name)
                .filter(name ->
                        team.caller().filter(it -> it.name().equals(name)).isEmpty())
                .toList();
        String signing = others.isEmpty() ? "" : """
    Before the first installation, each of %s must read the settings and sign them:

        holdpoint settings sign -f settings

    """.formatted(String.join(", ", others));
        return """
    # Holdpoint installation

    This folder contains no secrets. Keep it in Git, and run these commands in it.

    | Path | Contents |
    |---|---|
    | `values.yaml` | The Helm chart's values |
    | `agents.yaml` | The agents' service accounts |
    | `settings/` | The signed roster, repository, policies, stacks and guards |

    %1$s| To | Run |
    |---|---|
    | Install, or apply edits | `holdpoint install .` |
    | Give an agent access | `holdpoint agent kubeconfig %2$s --out ~/%2$s.kubeconfig` |
    | Add a person or a stack, in a clone of your repository | `holdpoint roster add LOGIN`, `holdpoint stack add` |

                After the installation, settings change by pull request, in `.holdpoint/settings` of your repository.
                Before you edit them here instead, update this folder from a clone: `holdpoint settings pull DIR`.
    """.formatted(signing, team.agents().keySet().iterator().next());
    }
}
