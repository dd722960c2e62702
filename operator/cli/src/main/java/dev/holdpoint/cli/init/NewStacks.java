package dev.holdpoint.cli.init;

import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.EncodedValues;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptOptions;
import dev.holdpoint.cli.adopt.AdoptReport;
import dev.holdpoint.cli.adopt.AdoptSummary;
import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.cli.ci.CiFiles;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The stacks that {@code adopt} finds and the folder does not have yet, with a guard for each that stores data.
 *
 * @param report also lists those that get no file
 * @param guards by the name of the stack
 */
record NewStacks(
        AdoptReport report,
        List<Adoption.DraftedStack> stacks,
        Map<String, GuardSpec> guards,
        CloudIdentities cloud,
        LocalFiles local,
        CiReport ci,
        Map<String, String> staging) {
    private static final String HEADING =
            "Written by `holdpoint init`. Every edit needs new signatures (docs/policy/change-settings.md).";
    private static final int MAX_TYPES = 64;
    private static final int MAX_NAME = 63;

    /**
     * The settings that all new stacks share.
     *
     * @param pullRequests whether ordinary pull requests are planned, and reviews count
     * @param observe whether the stacks only plan
     * @param solo whether one person approves, who could not skip a staging stack
     */
    record Template(
            String repository,
            List<String> requesters,
            boolean pullRequests,
            boolean observe,
            boolean solo,
            DownloadSources downloads,
            CloudIdentities cloud,
            WriteBackChoice writeBack) {}

    /** @param login for the clone, as {@link BaseCheckout} takes it */
    static NewStacks find(
            InitContext context,
            InstallFolder folder,
            RepositorySpec repository,
            Optional<String> login,
            Template template,
            List<InfrastructureStack> existing) {
        Path given = context.options().checkout;
        if (given != null && !Files.isDirectory(given)) {
            throw UserError.badInputLine("--checkout " + given + " is not a folder; give the root of a checkout");
        }
        context.say("Reading " + (given == null ? repository.baseBranch + " of " + repository.url : given) + " ...");
        try (TemporaryFolder temporary = TemporaryFolder.create()) {
            Path checkout = given == null ? BaseCheckout.cloneInto(temporary, repository, login) : given;
            // The baseline stays on the base branch, so the programs of a proposed commit still need permission.
            CheckoutStatus status = CheckoutStatus.of(checkout);
            RepositoryIndex base = RepositoryIndex.of(checkout, status.ignored());
            Optional<ProposedCommit> proposed = Optional.ofNullable(context.options().commit)
                    .map(commit -> ProposedCommit.checkOut(temporary, checkout, repository, login, commit));
            KnownStacks taken = new KnownStacks(existing);
            BiPredicate<String, StackSpec> isNew = (name, spec) -> !taken.hasName(name)
                    && !taken.has(spec)
                    && proposed.map(it -> it.folders().contains(spec.path)).orElse(true);
            LocalFiles local = new LocalFiles(context, repository);
            RepositoryIndex index = (proposed.isPresent()
                            ? RepositoryIndex.of(checkout, status.ignored()).proposedOn(base)
                            : base)
                    .with(local.copy());
            NewStacks found = of(
                    preview(context.options(), index, status, folder, template, isNew, local, taken, existing),
                    isNew,
                    template.cloud(),
                    local,
                    new CiReport(proposed.isPresent() ? List.of() : CiFiles.check(index), template.observe()));
            local.checkFlags(found.stacks);
            Optional.ofNullable(context.options().emergencyRole)
                    .ifPresent(template.cloud().roles()::addEmergencyRole);
            return found;
        } catch (IOException e) {
            throw UserError.badInputLine("cannot read the checkout: " + e.getMessage());
        }
    }

    private static Adoption.Preview preview(
            InitOptions options,
            RepositoryIndex index,
            CheckoutStatus status,
            InstallFolder folder,
            Template template,
            BiPredicate<String, StackSpec> isNew,
            LocalFiles local,
            KnownStacks taken,
            List<InfrastructureStack> existing) {
        AdoptOptions adopt = new AdoptOptions(
                template.repository(),
                List.of(StarterPolicy.PRODUCTION),
                template.requesters(),
                template.pullRequests(),
                Optional.ofNullable(options.engine),
                status.head(),
                options.offline
                        ? Optional.empty()
                        : Optional.of(template.downloads().modules()),
                local.values(taken::hasName),
                template.observe(),
                options.unitEnvironment,
                existing.stream()
                        .collect(Collectors.toMap(
                                it -> it.getMetadata().getName(),
                                InfrastructureStack::getSpec,
                                (first, again) -> first)));
        return Adoption.preview(
                index,
                adopt,
                folder.stacks(),
                status.notes(),
                HEADING,
                (spec, state, s3) -> {
                    spec.stage = Objects.requireNonNullElse(options.stage, spec.stage);
                    spec.policies = List.of(StarterPolicy.nameFor(spec.stage));
                    spec.accounts = null;
                    spec.encodedValues = EncodedValues.Diff;
                    spec.drafts = new DraftsSpec();
                    spec.drafts.maxOpen = DraftsSpec.USUAL_MAX_OPEN;
                    spec.publishInventory = true;
                    // A root module that is added later usually has a backend with nothing in it.
                    spec.existingState = state.filter(it -> existing.isEmpty() || it.startsWith("local "))
                            .orElse(null);
                    template.downloads().applyTo(spec);
                    taken.noteState(spec, state);
                    if (!taken.has(spec)) {
                        template.writeBack().applyTo(spec, s3);
                    }
                },
                (name, spec, use) -> isNew.test(name, spec) ? template.cloud().of(name, spec, use) : Optional.empty(),
                (name, spec) -> !template.solo()
                        && !template.observe()
                        && (isNew.test(name, spec)
                                || existing.stream()
                                        .anyMatch(it -> it.getMetadata()
                                                        .getName()
                                                        .equals(name)
                                                && it.getSpec().repository.equals(spec.repository)
                                                && !it.getSpec().observes())));
    }

    private static NewStacks of(
            Adoption.Preview preview,
            BiPredicate<String, StackSpec> isNew,
            CloudIdentities cloud,
            LocalFiles local,
            CiReport ci) {
        List<Adoption.DraftedStack> fresh = preview.drafts().stream()
                .filter(draft -> isNew.test(draft.stack().name(), draft.spec()))
                .toList();
        List<Adoption.DraftedStack> supported =
                fresh.stream().filter(draft -> draft.stack().getsFile()).toList();
        cloud.states().grant(supported, preview.drafts());
        cloud.checkFlags(preview.drafts().stream()
                .map(draft -> draft.stack().name())
                .collect(Collectors.toCollection(TreeSet::new)));
        cloud.addTeamRoles(
                supported.stream().collect(Collectors.toMap(it -> it.stack().name(), Adoption.DraftedStack::spec)));
        Catalog catalog = CatalogFiles.load();
        Map<String, GuardSpec> guards = new LinkedHashMap<>();
        supported.forEach(draft -> draft.guard()
                .or(() -> guard(draft, catalog))
                .ifPresent(guard -> guards.put(draft.stack().name(), guard)));
        AdoptReport all = preview.report();
        return new NewStacks(
                new AdoptReport(
                        all.format(),
                        fresh.stream().map(Adoption.DraftedStack::stack).toList(),
                        all.skipped(),
                        all.notes()),
                supported,
                guards,
                cloud,
                local,
                ci,
                preview.staging());
    }

    /** Types also cover later resources of the same kind. Unread modules may contain any type, so they are guarded by content. */
    private static Optional<GuardSpec> guard(Adoption.DraftedStack draft, Catalog catalog) {
        List<String> types = draft.resourceTypes().stream()
                .filter(type -> catalog.facts(type, type).holds() == Holds.DATA)
                .toList();
        GuardSpec guard = new GuardSpec();
        guard.version = 1L;
        guard.stack = draft.stack().name();
        guard.reason = "These resources store data.";
        if (types.size() > MAX_TYPES
                || draft.stack().needs().stream().anyMatch(need -> need.kind() == AdoptReport.NeedKind.MODULE)) {
            guard.holds = List.of(HoldsKind.Data);
        } else if (types.isEmpty()) {
            return Optional.empty();
        } else {
            guard.types = types;
        }
        return Optional.of(guard);
    }

    Map<Path, String> files(InstallFolder folder) {
        Map<Path, String> files = new LinkedHashMap<>();
        stacks.forEach(draft -> files.put(folder.stacks().resolve(draft.stack().file()), draft.text()));
        guards.forEach((stack, guard) -> files.put(
                folder.guards().resolve(stack + ".yaml"),
                SettingsYaml.document(
                        List.of(
                                "A plan that destroys or replaces a guarded resource is refused until the guard is lifted for it (docs/policy/policies-and-guards.md)."),
                        "DeletionGuard",
                        (stack + "-data").length() > MAX_NAME ? stack : stack + "-data",
                        guard)));
        return files;
    }

    void print(InitReport out) {
        out.fold(AdoptText.details(report), 0, AdoptSummary.of(report));
        List<String> observed = stacks.stream()
                .flatMap(draft -> StateBackend.of(draft.spec()).stream()
                        .map(it -> draft.stack().name() + ": "
                                + draft.stateAddress()
                                        .map(any -> it.address())
                                        .orElse(it.type() + ", address unknown")))
                .toList();
        out.list(
                "These stacks only observe. Plans read their state, without its lock, from:",
                observed,
                "These stacks only observe. Plans read their states from your backends, without the lock.");
        Map<String, S3Backend> backends = WriteBackChoice.backends(stacks);
        long unlocked = backends.values().stream()
                .filter(it -> it.lockKinds().isEmpty())
                .count();
        out.list(
                "Holdpoint keeps these states current in your bucket:",
                backends.entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue().address()
                                + (it.getValue().lockKinds().isEmpty()
                                        ? ", which has no lock; set use_lockfile"
                                        : ", locked"))
                        .toList(),
                "Holdpoint keeps " + backends.size() + " states current in your buckets"
                        + (unlocked == 0
                                ? ", and locked."
                                : ". No lock protects " + unlocked + " of them; set use_lockfile."));
        List<String> paired = stacks.stream()
                .map(draft -> draft.stack().name())
                .filter(staging::containsKey)
                .toList();
        out.list(
                "Staging first (docs/policy/staging-first.md):",
                paired.stream()
                        .map(name -> name + " " + staging.get(name) + ".")
                        .toList(),
                "Production stacks that wait for a staging stack: "
                        + stacks.stream()
                                .filter(it -> it.spec().staging != null)
                                .count() + " of " + paired.size() + " (docs/policy/staging-first.md).");
        out.list(
                "Guarded against deletion:",
                guards.entrySet().stream()
                        .map(it -> it.getKey() + ": "
                                + (it.getValue().types == null
                                        ? "all resources that store data, and unknown types"
                                        : String.join(", ", it.getValue().types)))
                        .toList(),
                "Guarded against deletion: the resources that store data in " + guards.size() + " stacks.");
        cloud.print(out);
        cloud.warnOfSharedAccounts(
                stacks.stream().map(Adoption.DraftedStack::spec).toList());
    }

    /** The steps that give the stacks what they lack. {@code install} says how to import states and to create Secrets. */
    List<String> steps(InstallFolder folder) {
        List<String> files = stacks.stream()
                .map(Adoption.DraftedStack::stack)
                .filter(stack -> stack.needs().stream()
                        .anyMatch(need -> !need.isImport()
                                && need.kind() != AdoptReport.NeedKind.NETWORK
                                && need.kind() != AdoptReport.NeedKind.SECRET))
                .map(AdoptReport.AdoptedStack::file)
                .toList();
        List<String> servers = stacks.stream()
                .flatMap(draft -> draft.stack().needs().stream())
                .filter(need -> need.kind() == AdoptReport.NeedKind.NETWORK)
                .map(AdoptReport.Need::name)
                .distinct()
                .toList();
        List<String> steps = new ArrayList<>();
        if (!files.isEmpty()) {
            steps.add((files.size() == 1
                            ? "Give the stack what it needs"
                            : "Give " + files.size() + " stacks what they need, starting with the first")
                    + ": holdpoint settings edit -f "
                    + ShellWord.of(folder.stacks().resolve(files.getFirst())));
        }
        if (!servers.isEmpty()) {
            steps.add("Let runs reach " + String.join(", ", servers) + " with a rule in runs.egress of "
                    + folder.values() + " (docs/install/cluster-settings.md#networks).");
        }
        return steps;
    }
}
