package dev.holdpoint.cli.init;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.RosterProfile;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.route.DraftCommand;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.ForgeProfile;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code roster add}: drafts that edit of the settings. */
@Command(
        name = "add",
        abbreviateSynopsis = true,
        description = {
            "Opens a pull request that adds an approver, with the account and the SSH keys that the forge lists. For a person on the roster, it adds their new keys, or with --agent only an agent.",
            RouteOptions.EXIT
        })
public final class RosterAddCommand extends DraftCommand {
    @Parameters(paramLabel = "LOGIN", description = "the person's login on the forge")
    private String login;

    @Option(
            names = "--public-key",
            paramLabel = "FILE",
            description = "add this key, such as a spare one, and none from the forge")
    private Path publicKey;

    @Option(names = "--signer", description = "also let them sign settings")
    private boolean signer;

    @Option(names = "--author", description = "plan their pull requests, and let them approve nothing")
    private boolean author;

    @Option(names = "--agent", description = "add an agent that they own, and whose changes they cannot approve")
    private boolean agent;

    @Option(names = "--agent-name", paramLabel = "NAME", description = "the same with this name (default: LOGIN-agent)")
    private String agentName;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "a forge token that can look up users (default: $HOLDPOINT_TOKEN, or your Git login for the repository)")
    private Path tokenFile;

    public RosterAddCommand() {}

    public RosterAddCommand(UserSession user) {
        super(user);
    }

    @Override
    protected String draft(PullRequestRoute route) {
        ApproverRoster roster = nextRoster(route);
        RosterSpec spec = roster.getSpec();
        String now = terminal.user()
                .clock()
                .instant()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        boolean withAgent = agent || agentName != null;
        PersonSpec person = spec.people.stream()
                .filter(it -> (publicKey != null || withAgent) && it.name.equalsIgnoreCase(login))
                .findFirst()
                .orElseGet(() -> lookUp(spec, route.ledger(), now));
        if (publicKey != null) {
            StarterFiles.addKey(person, Team.read(publicKey).key(), now);
        }
        if (author) {
            person.stacks = List.of();
        }
        if (signer && person.keys == null) {
            throw UserError.badInputLine(person.name
                    + " needs an SSH key to sign settings; have them add one on the forge, or pass --public-key");
        }
        if (signer && !spec.settingsSigners.contains(person.name)) {
            spec.settingsSigners.add(person.name);
        }
        if (Boolean.TRUE.equals(spec.solo) && spec.people.size() > 1) {
            if (author) {
                throw UserError.badInput(
                        "someone who works alone needs a second approver before an author; leave out --author");
            }
            terminal.say("You no longer work alone: nobody can then approve their own or their agent's changes.");
            spec.solo = null;
            spec.profile = signer ? RosterProfile.Standard : spec.profile;
        }
        String addition = withAgent ? ", with the agent " + addAgent(spec, person) : "";
        route.editor(roster);
        return route.current().roster().person(person.name).isPresent()
                ? "Update " + person.name + " on the roster" + addition
                : "Add " + person.name + " to the roster" + addition;
    }

    /** Returns the agent's name. */
    private String addAgent(RosterSpec roster, PersonSpec owner) {
        String name = Objects.requireNonNullElse(agentName, AgentNames.ownedBy(owner.name));
        if (!AgentNames.isValid(name)) {
            throw UserError.badInputLine("--agent-name " + name
                    + ": use up to 63 lower-case letters, digits and hyphens, other than default");
        }
        AgentSpec added = StarterFiles.agent(name, owner.name);
        roster.agents = Objects.requireNonNullElseGet(roster.agents, ArrayList::new);
        Optional<AgentSpec> listed = roster.agents.stream()
                .filter(it -> it.account.equals(added.account))
                .findFirst();
        if (listed.isEmpty()) {
            roster.agents.add(added);
        } else if (!listed.get().owners.contains(owner.name)) {
            throw UserError.badInputLine("the agent " + name + " belongs to " + String.join(", ", listed.get().owners)
                    + "; choose another name with --agent-name");
        }
        terminal.say("Once this is in force, an installer gives the agent access: holdpoint agent kubeconfig " + name
                + " --out " + name + ".kubeconfig");
        return name;
    }

    /** Finds or adds the person who has this account. A login alone could have been taken over. */
    private PersonSpec lookUp(RosterSpec roster, LedgerSettings ledger, String now) {
        RepositorySpec repository = ledger.repository();
        if (repository.forge == null) {
            throw UserError.badInputLine("the repository has no forge on which to look up " + login
                    + "; edit the roster in " + ledger.folder());
        }
        InitOptions options = new InitOptions();
        options.tokens.tokenFile = tokenFile;
        InitContext context = InitContext.of(options, terminal);
        ForgeDirectory forge = directory(context, ledger);
        Approver found = Approver.find(context, forge, login);
        PersonSpec person = roster.people.stream()
                .filter(it -> it.forgeAccounts != null
                        && it.forgeAccounts.stream()
                                .anyMatch(account -> account.forge.equals(forge.forge())
                                        && account.id == found.profile().id()))
                .findFirst()
                .orElseGet(() -> {
                    roster.people.add(StarterFiles.person(found.profile(), forge.forge()));
                    return roster.people.getLast();
                });
        if (publicKey == null && !author) {
            found.listedKeys().forEach(key -> StarterFiles.addKey(person, key, now));
            found.skipped().forEach(why -> terminal.say("Skipped a key: " + why));
            terminal.say(
                    person.keys == null
                            ? person.name + " has no SSH key on the forge, and approves by review only."
                            : "Compare the fingerprints below with " + person.name
                                    + ": each key can approve in their name.");
        }
        return person;
    }

    /** A token goes only to the forge of this clone. */
    private ForgeDirectory directory(InitContext context, LedgerSettings ledger) {
        ForgeAddress address = ForgeAddress.of(ledger.inForce().repository());
        if (!ChangeResolver.of(ledger.remote(), terminal)
                .isCloneOf(PullRequestName.normalized(address.forge() + "/" + address.path()))) {
            throw UserError.badInputLine("this clone's remote is not on " + address.forge()
                    + ", so no token is sent there; use a clone of " + ledger.repository().url);
        }
        RepositorySpec repository = ledger.repository();
        Function<String, ForgeDirectory> withToken = token -> new ForgeDirectory(
                repository.forge.type,
                address,
                token,
                Optional.ofNullable(repository.caBundle).map(Trust::context));
        Optional<ForgeDirectory> withGitLogin = Optional.of(address)
                .filter(any -> tokenFile == null && !context.environment().containsKey("HOLDPOINT_TOKEN"))
                .flatMap(it -> ledger.remote().git().storedPassword(it.root() + "/" + it.path() + ".git"))
                .map(withToken);
        if (withGitLogin.isPresent()) {
            if (withGitLogin.get().mayLookUp(login)) {
                return withGitLogin.get();
            }
            terminal.say("Your Git login may not look up users on " + address.forge() + ". That needs a token"
                    + ForgeProfile.of(repository.forge.type)
                            .userLookupScope()
                            .map(scope -> " with the scope " + scope)
                            .orElse("")
                    + ".");
        }
        return withToken.apply(GitUsers.lookupToken(context));
    }
}
