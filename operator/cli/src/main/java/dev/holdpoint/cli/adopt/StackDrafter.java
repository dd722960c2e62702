package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.AccountsSpec;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.LocalModules;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.PermitsSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanReport;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.scan.ToolVersions;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts the stack of one deployment, and scans the repository with it as the operator would. */
final class StackDrafter {
    private static final int MAX_REASONS = 20;

    private final RepositoryIndex index;
    private final RootDiscovery found;
    private final AdoptOptions options;
    private final ToolVersions pins;
    private final CiEvidence ci;
    private final EngineChoice engines;
    private final Map<String, String> stackByPath = new HashMap<>();
    private final Map<String, Integer> deploymentsByPath = new HashMap<>();

    /** @param all the deployments of the repository, by the names of their stacks */
    StackDrafter(
            RepositoryIndex index,
            RootDiscovery found,
            AdoptOptions options,
            Map<String, Deployment> all,
            EarlierStacks earlier) {
        this.ci = new CiEvidence(index);
        all.forEach((name, one) -> stackByPath.putIfAbsent(one.path, name));
        all.values().forEach(one -> deploymentsByPath.merge(one.path, 1, Integer::sum));
        this.index = index;
        this.found = found;
        this.options = options;
        this.pins = new ToolVersions(file -> index.text(file).flatMap(Parsed::ok));
        this.engines = new EngineChoice(
                pins, options.engine().map(EngineChoice::parse), all.values(), found, index, ci, earlier);
    }

    StackDraft draft(String name, Deployment deployment) {
        StackDraft draft = new StackDraft(name, deployment);
        fixedFields(draft);
        if (!deployment.path.isEmpty() && !RepoPath.problem(deployment.path).isEmpty()) {
            draft.refuse("tree-hostile-path", RepoPath.problem(deployment.path) + ". Rename the folder.");
            return draft;
        }
        if (found.isTerragruntStack(deployment.path)) {
            draft.refuse(
                    "terragrunt-unsupported",
                    RepoPaths.child(deployment.path, RootDiscovery.STACK_FILE)
                            + ": Terragrunt stacks are not supported, because their units are not in Git. Run `terragrunt stack generate`, move each unit out of .terragrunt-stack, write its `values` as locals, and run adopt again.");
            return draft;
        }
        try {
            Optional<TerragruntUnit> unit = Optional.of(deployment.path)
                    .filter(found::isUnit)
                    .map(path -> new UnitEnvironment(index, path).read(draft, options.unitEnvironment()));
            unit.ifPresent(
                    it -> UnitNeeds.prepare(draft, it, pins, path -> Optional.ofNullable(stackByPath.get(path))));
            if (draft.complete) {
                accepted(draft, StaticScan.inputs(index::list, draft.spec).tree())
                        .ifPresent(tree -> describe(draft, tree, unit));
            }
        } catch (UncheckedIOException e) {
            draft.refuse("adopt-unreadable", e.getMessage() + " cannot be read. Check its permissions.");
        }
        return draft;
    }

    private void fixedFields(StackDraft draft) {
        StackSpec spec = draft.spec;
        Deployment deployment = draft.deployment;
        spec.version = 1L;
        spec.repository = options.repository();
        spec.path = deployment.path;
        spec.engine = engines.pinned(deployment).orElseGet(() -> EngineChoice.engine(EngineName.OpenTofu, null));
        spec.stage = Stages.of(Stream.of(
                        RepoPaths.segments(deployment.path),
                        deployment.names,
                        List.of(deployment.label, deployment.project))
                .flatMap(List::stream)
                .toList());
        draft.guessedStage = spec.stage;

        spec.requesters = options.requesters();
        spec.policies = options.policies();
        if (options.pullRequests()) {
            spec.triggers = List.of(StackTrigger.PullRequest);
            spec.forgeReviews = ForgeReviews.Count;
        }
        spec.accounts = new AccountsSpec();
        spec.accounts.plan = draft.name;
        spec.accounts.apply = draft.name;
        spec.capabilities = new CapabilitiesSpec();
        spec.capabilities.newProviders = Permission.Ask;
        spec.capabilities.localModules = LocalModules.Called;
        spec.capabilities.baseline = options.baseline().orElse(null);
        List<String> files = new ArrayList<>();
        for (String file : deployment.varFiles) {
            if (index.has(file)) {
                files.add(RepoPaths.relative(spec.path, file));
            } else if (!index.isLocal(file)) {
                draft.need(
                        NeedKind.VARIABLE,
                        file,
                        "Atlantis passes this variable file, which is not in the repository. Commit it, or add its values to the stack.");
            }
        }
        spec.varFiles = files.isEmpty() ? null : files;
    }

    private static Optional<Tree> accepted(StackDraft draft, Tree.Reading reading) {
        return switch (reading) {
            case Tree.Reading.Sound(Tree tree) -> Optional.of(tree);
            case Tree.Reading.Refused(List<EditFinding> findings) -> {
                findings.stream()
                        .limit(MAX_REASONS)
                        .forEach(one -> draft.refuse(one.rule(), one.path() + ": " + one.saw() + " " + one.remedy()));
                yield Optional.empty();
            }
        };
    }

    private void describe(StackDraft draft, Tree own, Optional<TerragruntUnit> unit) {
        StackSpec spec = draft.spec;
        LoadedModules local = ConfigurationParser.modules(own, spec);

        boolean hasTofuFiles =
                own.files().keySet().stream().anyMatch(file -> file.text().endsWith(".tofu"));
        if (unit.isEmpty() && deploymentsByPath.get(spec.path) == 1) {
            new InitialisedFolder(index, draft).take(local.root());
        }
        draft.localState = LocalState.of(draft.deployment, local.root(), index.workingCopy());
        engines.choose(draft, local, hasTofuFiles);
        ProviderKeys.take(draft, local);
        VariableNeeds.takeFromCi(draft, local.root(), ci, index);
        options.localValues().take(draft, local.root(), index);
        boolean copied = VariableNeeds.copy(draft, local.root());
        Set<String> outside = ModuleNeeds.sources(local);
        ModuleNeeds.allowHosts(spec, outside);
        Optional<Tree> whole = outside.isEmpty() ? Optional.of(own) : download(draft, own, outside);
        Tree tree = whole.orElse(own);
        LoadedModules modules =
                copied || (whole.isPresent() && !outside.isEmpty()) ? ConfigurationParser.modules(tree, spec) : local;

        modules.blocks("resource").forEach(resource -> draft.resourceTypes.add(resource.label(0)));
        modules.blocks("data").forEach(data -> draft.dataSourceTypes.add(data.label(0)));
        ProviderChoice.choose(spec, tree, modules.providers());
        draft.moduleSources.addAll(outside);
        draft.providersLocked =
                (CommittedLock.of(tree, spec.path) instanceof CommittedLock.Read(var locked) && !locked.isEmpty())
                        || (whole.isPresent() && modules.providers().isEmpty());
        if (whole.isPresent() && !outside.isEmpty()) {
            // The engine selects the registry, so it was chosen before these modules were read.
            EngineUpgrade.refusal(spec, tree)
                    .ifPresent(it -> draft.need(
                            NeedKind.TOOL,
                            EngineChoice.VERSION_NEED,
                            it.saw() + " Pass --engine, or upgrade the module."));
        }
        VariableNeeds.report(
                draft,
                modules.root(),
                name -> modules.values().containsKey(name)
                        || unit.filter(it -> it.sets(name)).isPresent());
        unit.ifPresent(it -> UnitNeeds.report(draft, it));

        CredentialNeeds.report(draft, modules);
        PortNeeds.report(draft, modules);
        ProgramNeeds.report(draft, modules);
        GitHistoryNeeds.report(draft, modules, unit, tree);
        StateNeeds.workspace(draft, modules);
        unit.flatMap(it -> new UnitBackend(index, draft, it).find(options.observe()))
                .ifPresentOrElse(
                        backend -> StateNeeds.ofUnit(draft, backend.type(), backend.settings()),
                        () -> StateNeeds.backend(draft, modules, index));
        unit.ifPresent(it -> UnitEnvironment.report(draft, it, modules.root()));
        AccountUpstreams.read(draft, modules);
        StateNeeds.remoteStates(draft, modules);
        Stream.concat(own.files().keySet().stream().map(RepoPath::text), copiedFiles(own, spec.path))
                .map(file -> index.real(file).orElse(file))
                .forEach(draft.inputs::add);
        List<String> shared = SharedPaths.of(
                spec.path,
                draft.inputs.stream(),
                Stream.concat(
                        unit.stream().flatMap(it -> it.files().stream()),
                        draft.deployment.varFiles.stream().filter(index::has)),
                found.roots(),
                new CdkApps(index, found).sharedPaths(draft));
        spec.sharedPaths = shared.isEmpty() ? null : shared;
        ModuleNeeds.missingSubmodules(draft, local, index);
        scan(draft, tree, whole.isPresent());
    }

    /** The files of a unit's root module, which the tree has in the unit's folder. Generated files have a line number. */
    private Stream<String> copiedFiles(Tree tree, String folder) {
        return UnitManifest.of(tree, folder).stream()
                .flatMap(unit -> unit.origins().values().stream())
                .filter(index::has);
    }

    private Optional<Tree> download(StackDraft draft, Tree own, Set<String> sources) {
        if (options.modules().isEmpty()) {
            ModuleNeeds.unread(
                    draft,
                    sources,
                    "Not read offline. Run this without --offline to scan it and to list its providers and programs.");
            return Optional.empty();
        }
        try {
            Tree.Reading reading = options.modules().get().complete(own, draft.spec);
            return reading instanceof Tree.Reading.Refused(var findings)
                            && findings.stream().allMatch(one -> one.rule().equals(ModuleRefused.RULE))
                    ? notDownloaded(
                            draft,
                            sources,
                            findings.getFirst().saw() + " "
                                    + findings.getFirst().remedy())
                    : accepted(draft, reading);
        } catch (Stalled | Unavailable | NotYet e) {
            return notDownloaded(draft, sources, e.getMessage());
        }
    }

    private static Optional<Tree> notDownloaded(StackDraft draft, Set<String> sources, String cause) {
        ModuleNeeds.unread(draft, sources, "Not read, because a download failed.");
        draft.notes.add("Modules were not read: " + SecretHints.withoutCredentials(cause));
        return Optional.empty();
    }

    /** Permits only the kinds of programs that the configuration has. */
    private static void scan(StackDraft draft, Tree tree, boolean whole) {
        PermitsSpec permits = new PermitsSpec();
        permits.provisioners = Permission.Ask;
        permits.external = Permission.Ask;
        draft.spec.permits = permits;
        ScanReport report = whole ? StaticScan.of(tree, draft.spec) : StaticScan.offline(tree, draft.spec);
        Set<String> used = report.permitted().stream().map(ScanFinding::rule).collect(Collectors.toSet());
        permits.provisioners = used.contains("scan-provisioner") ? Permission.Ask : null;
        permits.external = used.contains("scan-external-program") ? Permission.Ask : null;
        draft.spec.permits = permits.provisioners == null && permits.external == null ? null : permits;
        report.refused().stream()
                .limit(MAX_REASONS)
                .forEach(one -> draft.refuse(one.rule(), one.place() + ": " + one.saw() + " " + one.remedy()));
    }
}
