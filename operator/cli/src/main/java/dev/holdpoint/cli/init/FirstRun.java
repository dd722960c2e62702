package dev.holdpoint.cli.init;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gathers everything that a new folder needs, shows it, and writes it once the user agrees. */
final class FirstRun {
    private final InitContext context;
    private final InstallFolder folder;
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final ClusterFacts cluster;
    private final ObjectNode values;
    private final InstallerNames installers;
    private final ForgeSite site;
    private final GitUsers users;
    private final Team team;
    private final RepositorySpec repository;
    private final Optional<String> reviewsUnsafe;
    private final StarterPolicy policy;
    private final ApproverRoster roster;
    private final Contributors contributors;
    private final Optional<SpareKey> spare;
    private final String pin;
    private final SecretsPlace secrets;
    private final BranchSetup branch;
    private final NewStacks stacks;
    private final InitReport report;

    /** Asks and looks up, the quick checks first. Writes nothing. */
    FirstRun(InitContext context, InstallFolder folder, Optional<Home> home) {
        this.context = context;
        this.folder = folder;
        this.report = new InitReport(context);
        InitOptions options = context.options();
        DownloadSources downloads = DownloadSources.of(context, List.of());
        Optional<StateCopiesSpec> copies = options.copies.spec(context);
        StarterValues chart = new StarterValues(context, home);
        cluster = ClusterFacts.of(context);
        values = chart.values(cluster);
        installers = InstallerNames.check(StarterValues.installers(values), cluster.user());
        site = ForgeSite.of(context);
        users = GitUsers.of(context, site);
        ForgeDirectory forge = site.directory(users.operator().token());
        team = Team.of(context, forge);
        reviewsUnsafe = users.reviewsUnsafe(team);
        policy = new StarterPolicy(team.highApprovals(reviewsUnsafe.isEmpty()));
        roster = StarterFiles.roster(team, forge.forge(), cluster.user(), now);
        contributors = Contributors.find(
                context, forge, roster.getSpec(), team.caller().map(Team.Caller::name), users.accounts());
        contributors.addTo(roster.getSpec());
        spare = SpareKey.offer(context, team, folder);
        spare.ifPresent(it -> roster.getSpec().people.stream()
                .filter(person -> person.name.equals(team.caller().orElseThrow().name()))
                .forEach(person -> StarterFiles.addKey(person, it.key(), now.toString())));
        CanonicalSettings texts = new CanonicalSettings();
        texts.roster(roster)
                .orThrow(reason -> UserError.badInputLine("these accounts make no valid roster: " + reason
                        + "; --approver LOGIN=FILE.pub chooses a person's key"));
        pin = texts.document(roster).fingerprint().toString();
        secrets = SecretsPlace.of(context, folder, pin);
        NewFiles.demandAbsent(
                List.of(secrets.folder().secrets(), secrets.folder().statesKey()),
                "pass another folder with --secrets");
        repository = site.spec();
        repository.settingsPath = RepoPath.SETTINGS;
        EgressRule.toRepository(repository.url).ifPresent(rule -> StarterValues.allow(values, rule));
        repository.baseBranch =
                Objects.requireNonNullElse(options.branch, users.operator().defaultBranch());
        if (repository.baseBranch.isBlank()) {
            throw UserError.badInputLine(
                    site.url().page() + " has no default branch; push a first commit, or pass --branch");
        }
        Optional<String> login =
                Optional.of(users.reader().username() + ":" + users.reader().token());
        if (BaseCheckout.hasLedger(repository, login)) {
            throw UserError.badInputLine(
                    repository.url
                            + " has the branch holdpoint-ledger of another installation, and new keys cannot continue that ledger. To add stacks to that installation, run init on its folder. If it is gone for good, keep the branch under another name, delete holdpoint-ledger, and run this again");
        }
        branch = BranchSetup.of(context, site, users, repository);
        branch.addTo(repository, users.operator().account().filter(account -> !team.has(account)));
        List<String> requesters = Stream.concat(
                        Stream.of(StarterFiles.AGENTS + "*"),
                        cluster.user().filter(any -> team.caller().isPresent()).stream())
                .toList();
        stacks = NewStacks.find(
                context,
                folder,
                repository,
                login,
                new NewStacks.Template(
                        ForgeSite.REPOSITORY,
                        requesters,
                        reviewsUnsafe.isEmpty(),
                        options.observe,
                        team.isSolo(),
                        downloads,
                        new CloudIdentities(context, folder, Map.of(), options.observe),
                        new WriteBackChoice(context, List.of())),
                List.of());
        if (stacks.stacks().isEmpty() && !stacks.report().stacks().isEmpty()) {
            stacks.print(report);
            context.say("");
            throw UserError.badInputLine(
                    "no root module can get a stack yet, so nothing was written. Follow the advice above, and run this again; --details prints it for each");
        }
        repository.stateCopies =
                copies.or(() -> options.copies.ask(context, onlyInCluster())).orElse(null);
    }

    /** The production stacks whose states are neither observed nor written back. */
    private List<String> onlyInCluster() {
        return stacks.stacks().stream()
                .filter(it -> it.spec().stage == Stage.Production && !it.spec().observes() && it.spec().backend == null)
                .map(it -> it.stack().name())
                .toList();
    }

    Optional<UserKey> key() {
        return team.caller().map(Team.Caller::key);
    }

    void summarize() {
        context.say("");
        context.row("Repository", repository.url + " (" + site.type() + "), branch " + repository.baseBranch);
        context.row(
                "Git users",
                "operator as " + users.operator() + ", attestor as " + users.attestor()
                        + users.reader()
                                .account()
                                .map(it -> ", reader as " + it.login())
                                .orElse(""));
        context.row(
                "Copies",
                repository.stateCopies == null
                        ? observes()
                                ? "none; stacks that observe store no state"
                                : !stacks.stacks().isEmpty()
                                                && stacks.stacks().stream().allMatch(it -> it.spec().backend != null)
                                        ? "none, but your bucket has the current states"
                                        : "none, so the states are lost with the cluster; --copies names a bucket, and --write-back uses your S3 backend"
                        : "states go to the bucket " + repository.stateCopies.bucket);
        context.row("Cluster", cluster.server().orElse("not asked"));
        context.row("Installer", String.join(", ", StarterValues.installers(values)));
        cluster.values().keySet().forEach(name -> context.row("", name + ": " + values.get(name)));
        values.at("/runs/egress").forEach(rule -> context.row("", "runs.egress: " + rule));
        context.row("Image", values.path("image").asText());
        if (!values.at("/runs/nodeSelector").isEmpty()) {
            context.row("", "runs.nodeSelector: " + values.at("/runs/nodeSelector"));
        }
        team.agents().forEach((name, owner) -> context.row("Agent", name + ", run by " + owner.name()));
        team.approvers().forEach(this::summarize);
        contributors.print(context, repository);
        if (contributors.isEmpty() && (reviewsUnsafe.isEmpty() || observes())) {
            context.row(
                    "Author", "none; other people's and bots' pushes need an approver's permission (--author, --bot)");
        }
        if (observes()) {
            context.row(
                    "Mode", "observe: reviews are advice, and you merge and apply. The next rows hold after a cutover");
        }
        context.row(
                "Approvals",
                (policy.highApprovals() == 1 ? "one for every change" : "one, and two for tiers high and critical")
                        + (reviewsUnsafe.isEmpty()
                                ? "; by pull request review, with one signed tag for high and critical"
                                : "; by signed tag (`holdpoint approve`)"));
        context.row(
                "",
                "none for an agent's edits of tags and labels outside production, until "
                        + LocalDate.ofInstant(StarterPolicy.until(now), ZoneOffset.UTC));
        context.row(
                "", "kept at tiers low and normal, in production too, if a new plan has the same edits and effects");
        context.row("Merges", "by the forge after the apply, which waits for all rules of " + repository.baseBranch);
        context.row(
                "", "a pull request's other files are merged with it once it has the reviews that the branch requires");
        branch.print(context);
        context.row("Settings", "change by pull request, in " + repository.settingsPath + " of the repository");
        spare.ifPresent(it -> context.row("Spare key", it.key() + " (" + it.file() + ")"));
        stacks.print(report);
        stacks.local().print(stacks.stacks(), true);
        stacks.ci().print(report);
        context.say("");
        warnings().forEach(context::warn);
        installers.print(context);
        report.offerDetails();
    }

    private boolean observes() {
        return context.options().observe;
    }

    private void summarize(Approver approver) {
        ForgeDirectory.Profile profile = approver.profile();
        Optional<Team.Caller> caller = team.caller().filter(it -> it.name().equals(approver.name()));
        context.row(
                "Approver",
                approver.name() + (caller.isPresent() ? " (you)" : "") + ": account " + profile.id() + ", "
                        + (profile.fullName() + " " + profile.emails()).strip());
        approver.listedKeys()
                .forEach(key -> context.row(
                        "",
                        "  " + key
                                + caller.filter(it -> it.key().key().equals(key))
                                        .map(it -> " (" + it.key().file() + ")")
                                        .orElse("")));
        approver.skipped().forEach(reason -> context.row("", "  skipped a key: " + reason));
        if (approver.keys().size() > approver.listedKeys().size()) {
            context.row(
                    "",
                    "  skipped the other keys: the roster takes "
                            + approver.listedKeys().size());
        }
        if (approver.keys().isEmpty()) {
            context.row(
                    "",
                    reviewsUnsafe.isEmpty()
                            ? "  no SSH key: approves by review only"
                            : "  no SSH key: cannot approve until the roster lists one");
        }
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (team.isSolo()) {
            warnings.add(
                    "You work alone (solo): you approve your own and your agent's changes, and each review says that no second person looked. Refusals and guards still apply. Keep your SSH key and forge login away from the agent.");
        }
        if (!team.isSolo() && policy.highApprovals() == 1) {
            warnings.add(
                    "Tiers high and critical require one approval instead of the usual two, because the requester or the agent's owner cannot approve. Raise that once three people can.");
        }
        warnings.add("Tier critical requires no hardware key. The policy's comments say how to require one.");
        if (cluster.user().isEmpty() || team.caller().isEmpty()) {
            warnings.add(
                    "Nobody can import an existing state yet. After the installation, add that person's Kubernetes user to their accounts on the roster and to the stack's requesters (docs/operate/state.md).");
        }
        warnings.addAll(users.warnings());
        branch.warning().ifPresent(warnings::add);
        warnings.addAll(cluster.warnings());
        StarterValues.mixedNodes(values, cluster).ifPresent(warnings::add);
        reviewsUnsafe.ifPresent(why -> warnings.add(
                observes()
                        ? "Pull requests that Holdpoint's own account opens get no review, and reviews will not count after a cutover: "
                                + why + ". A bot account's token enables both."
                        : "Pull request reviews will not count, and ordinary pull requests are not planned: "
                                + why
                                + ". Holdpoint's status stays pending on a pull request that edits a stack, so use `holdpoint propose`."
                                + " A bot account's token enables both."));
        if (values.path("hardening").asText().equals("Audit")) {
            warnings.add(
                    "Cluster hardening starts in Audit, so it cannot break other workloads. `holdpoint doctor` says when to enforce it.");
        }
        if (stacks.stacks().isEmpty()) {
            warnings.add(
                    "There is no stack yet. Push a root module to " + repository.baseBranch + ", then run init again.");
        }
        return warnings;
    }

    /** The steps that follow the installation, because a forge may offer a status only after it was first set. */
    List<String> forgeSteps() {
        return Stream.concat(Stream.of(protectionStep()), branch.steps(repository, observes()).stream())
                .toList();
    }

    private String protectionStep() {
        if (observes()) {
            return "Open a pull request that edits a stack, and read Holdpoint's comment. Change no rule of "
                    + repository.baseBranch + " (docs/start/observe.md).";
        }
        return "Keep the rules of " + repository.baseBranch
                + ", and require the status 'holdpoint' there. The operator must be allowed to merge pull"
                + " requests, and needs no bypass. Protect Holdpoint's own branches too (docs/install/forges.md).";
    }

    /** Returns the settings files. */
    List<Path> write() {
        RoleKeys keys = new RoleKeys();
        repository.operatorKey = keys.operatorPublic();
        repository.attestorKey = keys.attestorPublic();
        Map<Path, String> settings = new LinkedHashMap<>();
        settings.put(folder.roster(), StarterFiles.text(roster));
        settings.put(
                folder.repository(),
                SettingsYaml.document(
                        List.of("The repository, and the public keys with which the operator and the attestor sign."),
                        "ChangeRepository",
                        ForgeSite.REPOSITORY,
                        repository));
        settings.put(folder.policy(), policy.text(now));
        settings.putAll(stacks.files(folder));
        NewFiles files = new NewFiles();
        files.addSecret(ConsoleSecret.addTo(
                keys.files(secrets.folder(), repository.url, users),
                secrets.folder(),
                values,
                repository.url,
                users.reader()));
        files.addSecret(secrets.ignoreFile());
        files.addSecret(LocalFiles.files(stacks.stacks(), secrets.folder()));
        spare.ifPresent(it -> files.addSecret(Map.of(it.file(), it.text())));
        files.add(settings);
        files.update(stacks.cloud().roles().files());
        files.add(
                Map.of(folder.agents(), StarterFiles.agents(team.agents().keySet(), StarterValues.installers(values))));
        Path readme = folder.root().resolve("README.md");
        if (!Files.exists(readme, LinkOption.NOFOLLOW_LINKS)) {
            files.add(Map.of(readme, StarterFiles.readme(team)));
        }
        files.add(Map.of(folder.values(), StarterValues.text(values, pin, keys.statesPublic())));
        Path details = report.addTo(files, folder);
        files.write();
        context.say("");
        context.say("Wrote " + folder.root() + ". It contains no secrets; keep it in Git. The details are in "
                + details.getFileName() + ".");
        context.say("The private keys and tokens wait in " + secrets.folder().root() + " until you install.");
        context.say("Back up " + secrets.folder().statesKey() + ": without it, nobody can decrypt your states.");
        spare.ifPresent(it -> context.say(
                "Move " + it.file() + " off this machine now: it has no passphrase, and signs in your name."));
        return List.copyOf(settings.keySet());
    }

    NewStacks stacks() {
        return stacks;
    }
}
