package dev.holdpoint.cli.init;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.DocumentSignatures;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the stacks of new root modules, and new authors and bots, to a folder that {@code init} wrote earlier. */
final class LaterRun {
    private final InitContext context;
    private final InstallFolder folder;
    private final List<HasMetadata> existing;
    private final NewStacks.Template template;
    private final NewStacks stacks;
    private final InitReport report;
    private final Roster roster;
    private final Optional<UserKey> key;
    private final Optional<RosterAddition> addition;

    LaterRun(InitContext context, InstallFolder folder, Roster roster) {
        this.context = context;
        this.folder = folder;
        this.report = new InitReport(context);
        this.roster = roster;
        existing = context.settings(folder);
        key = signingKey();
        ChangeRepository repository = repository();
        if (!isTrusted(repository)) {
            throw UserError.badInputLine(folder.repository()
                    + " has no valid signature by your key; if you agree with that file, sign it: holdpoint settings sign -f "
                    + ShellWord.of(folder.repository()) + " --key "
                    + ShellWord.of(key.orElseThrow().file()));
        }
        if (repository.getSpec().settingsPath != null) {
            context.say("If settings have changed by pull request, first run this in a clone: holdpoint settings pull "
                    + ShellWord.of(folder.root()));
        }
        addition = context.options().authors.isEmpty() && context.options().bots.isEmpty()
                ? Optional.empty()
                : Optional.of(new RosterAddition(context, folder, repository.getSpec(), key));
        String name = repository.getMetadata().getName();
        List<InfrastructureStack> known = all(InfrastructureStack.class).toList();
        // The file could name any host, so a token is sent only to a URL that the user typed.
        Optional<String> login = GitUsers.readToken(context)
                .or(() -> addition.map(RosterAddition::token))
                .filter(any -> context.options().repo != null)
                .map(token -> "reader:" + token);
        template = template(
                context,
                folder,
                roster,
                name,
                known.stream()
                        .filter(this::isTrusted)
                        .filter(it -> name.equals(it.getSpec().repository))
                        .toList());
        stacks = NewStacks.find(context, folder, repository.getSpec(), login, template, known);
    }

    /**
     * Whether a setting may shape the files that the caller signs. Anyone may have edited the folder, including its roster, so the
     * caller's own signature must be on the setting, or on the roster under which it has enough signatures.
     */
    private boolean isTrusted(HasMetadata object) {
        CanonicalSettings texts = new CanonicalSettings();
        SettingsDocument document = texts.document(object);
        return key.map(own -> DocumentSignatures.signedBy(document, own.key())
                        || (all(ApproverRoster.class).count() == 1
                                && all(ApproverRoster.class)
                                        .allMatch(it -> DocumentSignatures.signedBy(texts.document(it), own.key()))
                                && SignaturePolicy.settings(document, Optional.empty(), roster)
                                        instanceof Standing.InForce))
                .orElse(true);
    }

    private <T> Stream<T> all(Class<T> kind) {
        return existing.stream().filter(kind::isInstance).map(kind::cast);
    }

    private ChangeRepository repository() {
        ChangeRepository repository = SettingsReader.objects(folder.repository()).stream()
                .filter(ChangeRepository.class::isInstance)
                .map(ChangeRepository.class::cast)
                .findFirst()
                .filter(it -> it.getSpec().baseBranch != null
                        && String.valueOf(it.getSpec().url).matches("(https|ssh)://.+"))
                .orElseThrow(() -> UserError.badInputLine(folder.repository()
                        + " has no ChangeRepository with a url and a baseBranch; restore it from Git"));
        String given = context.options().repo;
        if (given != null && !RepositoryUrl.parse(given).git().equals(repository.getSpec().url)) {
            throw UserError.badInputLine(folder.root() + " is for " + repository.getSpec().url
                    + "; use another folder, or see \"Add a repository\" in docs/install/forges.md");
        }
        return repository;
    }

    /** New stacks get what all trusted earlier ones have in common. */
    static NewStacks.Template template(
            InitContext context,
            InstallFolder folder,
            Roster roster,
            String repository,
            List<InfrastructureStack> trusted) {
        Map<String, StackSpec> byName = new LinkedHashMap<>();
        trusted.forEach(it -> byName.putIfAbsent(it.getMetadata().getName(), it.getSpec()));
        List<StackSpec> earlier = List.copyOf(byName.values());
        List<String> requesters = earlier.isEmpty()
                ? List.of(StarterFiles.AGENTS + "*")
                : requesters(earlier.getFirst()).stream()
                        .filter(user -> earlier.stream()
                                .allMatch(spec -> requesters(spec).contains(user)))
                        .toList();
        if (requesters.isEmpty()) {
            requesters = List.of(StarterFiles.AGENTS + "*");
        }
        boolean pullRequests = !earlier.isEmpty()
                && earlier.stream()
                        .allMatch(spec -> spec.forgeReviews == ForgeReviews.Count
                                && spec.triggers != null
                                && spec.triggers.contains(StackTrigger.PullRequest));

        boolean observe = context.options().observe
                || (!earlier.isEmpty() && earlier.stream().allMatch(StackSpec::observes));
        return new NewStacks.Template(
                repository,
                requesters,
                pullRequests,
                observe,
                roster.isSolo(),
                DownloadSources.of(context, earlier),
                new CloudIdentities(context, folder, byName, observe),
                new WriteBackChoice(context, earlier));
    }

    private static List<String> requesters(StackSpec spec) {
        return Objects.requireNonNullElse(spec.requesters, List.of());
    }

    NewStacks stacks() {
        return stacks;
    }

    Optional<UserKey> key() {
        return key;
    }

    /** Empty if the roster stays as it is. */
    Optional<RosterAddition> addition() {
        return addition.filter(it -> !it.isEmpty());
    }

    /** The caller's key, if the roster lets it sign settings. */
    private Optional<UserKey> signingKey() {
        Path given = context.options().key;
        Optional<UserKey> found = (given == null ? UserKey.usual(context.environment()) : List.of(Team.read(given)))
                .stream().filter(own -> roster.signsSettings(own.key())).findFirst();
        if (given != null && found.isEmpty()) {
            throw UserError.badInputLine(given + " is not the key of a settings signer in " + folder.roster());
        }
        return found;
    }

    void summarize() {
        stacks.print(report);
        stacks.local().print(stacks.stacks(), false);
        stacks.ci().print(report);
        addition.ifPresent(it -> it.summarize(all(InfrastructureStack.class).toList()));
        report.offerDetails();
        if (stacks.stacks().isEmpty()) {
            return;
        }
        context.say("");
        context.row("Requesters", String.join(", ", template.requesters()));
        context.row(
                "Approvals",
                template.observe()
                        ? "none while these stacks observe"
                        : template.pullRequests()
                                ? "pull request reviews count, and ordinary pull requests are planned"
                                : "by signed tag; set forgeReviews and triggers on a stack to use pull request reviews");
        template.downloads().print(context);
        Set<String> policies = all(ChangePolicy.class)
                .map(policy -> policy.getMetadata().getName())
                .collect(Collectors.toSet());
        Set<String> known = all(InfrastructureStack.class)
                .map(stack -> stack.getMetadata().getName())
                .collect(Collectors.toSet());
        for (Adoption.DraftedStack draft : stacks.stacks()) {
            String name = draft.stack().name();
            draft.spec().policies.stream()
                    .filter(policy -> !policies.contains(policy))
                    .forEach(policy -> context.warn(name + " names the policy " + policy
                            + ", which is not in this folder. Edit its policies."));
            Objects.requireNonNullElse(draft.spec().upstreams, List.<UpstreamSpec>of()).stream()
                    .filter(upstream -> known.contains(upstream.stack))
                    .forEach(upstream -> context.warn(name + " depends on " + upstream.stack
                            + ". To read its outputs, it must be in that stack's outputConsumers."));
        }
    }

    /** Returns the new files. */
    List<Path> write() {
        Map<Path, String> texts = stacks.files(folder);
        NewFiles files = new NewFiles();
        files.add(texts);
        if (stacks.stacks().stream()
                .anyMatch(it -> it.localState().isPresent() || !it.localValues().isEmpty())) {
            SecretsPlace secrets = SecretsPlace.of(context, folder, folder.rosterPin());
            files.addSecret(secrets.ignoreFile());
            files.addSecret(LocalFiles.files(stacks.stacks(), secrets.folder()));
        }
        files.update(stacks.cloud().roles().files());
        Path details = report.addTo(files, folder);
        files.write();
        context.say("");
        context.say("Wrote "
                + AdoptText.some(texts.keySet().stream().map(Path::toString).toList(), 2) + ".");
        context.say("The details are in " + details + ".");
        return List.copyOf(texts.keySet());
    }
}
