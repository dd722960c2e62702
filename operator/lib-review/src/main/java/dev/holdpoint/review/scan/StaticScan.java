package dev.holdpoint.review.scan;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.ModuleSpec;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.BackendArguments;
import dev.holdpoint.core.scan.BlindSpots;
import dev.holdpoint.core.scan.Capabilities;
import dev.holdpoint.core.scan.CapabilitySettings;
import dev.holdpoint.core.scan.ConfigurationScan;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.scan.Loading;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.MovedRoot;
import dev.holdpoint.core.scan.NewReads;
import dev.holdpoint.core.scan.OutsideUnitSource;
import dev.holdpoint.core.scan.ProviderRequirement;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.scan.QuietChanges;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanPolicy;
import dev.holdpoint.core.scan.ScanReport;
import dev.holdpoint.core.scan.SecretChanges;
import dev.holdpoint.core.scan.SensitiveLiterals;
import dev.holdpoint.core.scan.SharedModule;
import dev.holdpoint.core.scan.SharedModules;
import dev.holdpoint.core.scan.SharedTree;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.scan.TerragruntScan;
import dev.holdpoint.core.scan.TerragruntTree;
import dev.holdpoint.core.scan.VariableSources;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The static scan of a tree under a stack's settings. Pure: the same tree and settings give the same report. */
public final class StaticScan {
    /** In such a file any program may stand. */
    private static final Set<String> UNREAD = Set.of("scan-unreadable", "scan-hidden-text");

    private StaticScan() {}

    /**
     * Scans a tree whose paths start at the root of the repository.
     *
     * @param stack whose {@code path} is the root module's folder
     */
    public static ScanReport of(Tree tree, StackSpec stack) {
        return scan(tree, stack, false);
    }

    /** The same for a tree that may lack its modules from outside the repository. No run may rely on this report. */
    public static ScanReport offline(Tree tree, StackSpec stack) {
        return scan(tree, stack, true);
    }

    private static ScanReport scan(Tree tree, StackSpec stack, boolean offline) {
        ScanReport report = withListedProviders(tree, stack, offline);
        return report.isClean() || !NewProviders.areAsked(stack)
                ? report
                : withListedProviders(tree, NewProviders.forTree(stack, tree), offline);
    }

    /** Refuses every provider that the stack does not list, even if a person could allow it. */
    static ScanReport withListedProviders(Tree tree, StackSpec stack, boolean offline) {
        ScanPolicy policy = policy(stack, offline);
        return TerragruntScan.with(
                ConfigurationScan.of(tree, policy, JsonConfiguration.AS_LOADED),
                tree,
                policy,
                stack.terragrunt != null);
    }

    /**
     * The capabilities that a person must allow before a stack with {@code capabilities} is planned.
     *
     * @param baseline empty if there is none, or if it cannot be read
     * @param offline whether the trees may lack their modules from outside the repository
     */
    public static List<ScanFinding> capabilities(
            Optional<Tree> baseline, Tree after, StackSpec stack, boolean offline) {
        Loading how = loading(stack, offline);
        return TerragruntScan.atOrigin(Capabilities.between(baseline, after, how), UnitManifest.of(after, how.root()));
    }

    /** Scans a tree whose root is the root module, for a stack that nobody named: strict, but no provider is compared. */
    public static ScanReport withoutStack(Tree tree) {
        return withoutStack(tree, "");
    }

    /** The same with the root module in this folder. */
    public static ScanReport withoutStack(Tree tree, String root) {
        return ConfigurationScan.of(tree, ScanPolicy.strict(root), JsonConfiguration.AS_LOADED);
    }

    /** The same, where the tree may lack its modules from outside the repository. */
    public static ScanReport withoutStack(Tree tree, String root, boolean offline) {
        ScanPolicy strict = ScanPolicy.strict(root);
        return ConfigurationScan.of(
                tree,
                new ScanPolicy(
                        root,
                        strict.providers(),
                        strict.provisioners(),
                        strict.external(),
                        strict.remoteStates(),
                        strict.modules(),
                        strict.variables(),
                        new CapabilitySettings(false, offline, List.of())),
                JsonConfiguration.AS_LOADED);
    }

    /**
     * Reads a stack's inputs from a commit or checkout, without the modules of other repositories.
     *
     * @param repository lists a path, as {@code Repository.tree} does
     */
    public static StackInputs inputs(Function<String, List<TreeEntry>> repository, StackSpec stack) {
        return stack.movedFrom == null
                ? inPlace(repository, stack)
                : new MovedRoot(stack.movedFrom, Objects.requireNonNullElse(stack.path, ""))
                        .read(repository, files -> inPlace(files, stack));
    }

    private static StackInputs inPlace(Function<String, List<TreeEntry>> repository, StackSpec stack) {
        return stack.terragrunt == null
                ? StackInputs.read(repository, loading(stack))
                : TerragruntTree.read(repository, loading(stack), TerragruntStacks.settings(stack));
    }

    /**
     * Programs that run with the apply and stand in no plan, as provisioners of {@code removed} blocks; refused, as production
     * does. For a stack that nobody named: its backend, providers and modules are nobody's business then.
     */
    public static List<ScanFinding> unseenPrograms(Tree tree, StackSpec stack) {
        ScanPolicy asking = new ScanPolicy(
                Objects.requireNonNullElse(stack.path, ""),
                Optional.empty(),
                ScanPolicy.Permit.ASK,
                ScanPolicy.Permit.ASK,
                Set.of(),
                modules(stack));
        ScanReport report = ConfigurationScan.of(tree, asking, JsonConfiguration.AS_LOADED);
        Stream<ScanFinding> programs = report.permitted().stream()
                .filter(found -> found.weight() == ScanFinding.Weight.ASK)
                .map(found -> new ScanFinding(
                        found.rule(),
                        found.file(),
                        found.line(),
                        found.column(),
                        found.saw(),
                        "Remove it, or give a stack that permits it (`--stack FILE`).",
                        ScanFinding.Weight.REFUSE));
        return Stream.concat(programs, report.refused().stream().filter(found -> UNREAD.contains(found.rule())))
                .toList();
    }

    /**
     * A tree with the modules from elsewhere that it calls. All other methods take such a tree.
     *
     * @param own the tree as Git has it
     * @param files of a module that the stack lists, with paths from the root of its package
     */
    public static Tree.Reading whole(Tree own, StackSpec stack, Function<ModuleSpec, List<TreeEntry>> files) {
        return whole(own, stack, files, ModulePackage.Supply.NONE);
    }

    /** The same with the modules that a stack with {@code moduleDownloads} does not list. */
    public static Tree.Reading whole(
            Tree own, StackSpec stack, Function<ModuleSpec, List<TreeEntry>> files, ModulePackage.Supply downloads) {
        Function<SharedModule, List<TreeEntry>> signed = module -> files.apply(listed(stack).stream()
                .filter(one -> one.name.equals(module.name()))
                .findFirst()
                .orElseThrow());
        Tree.Reading root = stack.terragrunt == null
                ? new Tree.Reading.Sound(own)
                : OutsideUnitSource.unpack(own, loading(stack), TerragruntStacks.settings(stack), signed, downloads);
        return root instanceof Tree.Reading.Sound(var tree)
                ? SharedTree.of(tree, loading(stack), signed, downloads)
                : root;
    }

    /** How the engines read configuration in its JSON form. */
    public static SensitiveLiterals.JsonForm json() {
        return JsonConfiguration.AS_LOADED;
    }

    /** What an engine loads of a tree whose paths start at the root of the repository. */
    public static StackSource source(Tree tree, StackSpec stack) {
        return StackSource.of(tree, loading(stack));
    }

    /** The providers that the root module and the modules that it calls need. */
    public static List<ProviderRequirement> providers(Tree tree, StackSpec stack) {
        return ProviderRequirement.of(tree, loading(stack));
    }

    /** The arguments of the root module's {@code backend} block, and its {@code type}. Empty without such a block. */
    public static SortedMap<String, String> backend(Tree tree, StackSpec stack) {
        return BackendArguments.of(tree, loading(stack));
    }

    /** See {@link EditedBlocks#between}. */
    public static EditedBlocks edited(Tree before, Tree after, StackSpec stack, Set<String> replaced) {
        return EditedBlocks.between(before, after, loading(stack), replaced);
    }

    /** What changes from one tree to the next and shows in no plan. */
    public static List<QuietChange> quiet(Tree before, Tree after, StackSpec stack) {
        return QuietChanges.between(before, after, loading(stack));
    }

    /** Why a change may not be planned with the stack's secrets; empty if it may, or if the stack has none. On a stack with capabilities, a person may allow such a change instead. */
    public static List<ScanFinding> secretChanges(Optional<Tree> before, Optional<Tree> after, StackSpec stack) {
        return stack.capabilities != null ? List.of() : SecretChanges.between(before, after, loading(stack));
    }

    /** See {@link NewReads#between}. */
    public static List<String> newReads(Optional<Tree> baseline, Tree after, StackSpec stack) {
        return NewReads.between(baseline, after, loading(stack));
    }

    /** What only whoever reads a change would notice. */
    public static List<String> blindSpots(Tree before, Tree after, StackSpec stack) {
        return BlindSpots.between(before, after, loading(stack));
    }

    static Loading loading(StackSpec stack) {
        return loading(stack, false);
    }

    private static Loading loading(StackSpec stack, boolean offline) {
        boolean openTofu = stack.engine != null && stack.engine.name == EngineName.OpenTofu;
        return new Loading(
                Objects.requireNonNullElse(stack.path, ""),
                openTofu,
                JsonConfiguration.AS_LOADED,
                modules(stack),
                variables(stack),
                capabilities(stack, offline));
    }

    private static VariableSources variables(StackSpec stack) {
        StackSecrets secrets = Objects.requireNonNullElseGet(stack.secrets, StackSecrets::new);
        return new VariableSources(
                orNone(stack.varFiles),
                orNone(stack.variables).stream()
                        .collect(Collectors.toMap(one -> one.name, one -> one.value, (first, last) -> last)),
                orNone(secrets.variables).stream().map(one -> one.name).collect(Collectors.toSet()),
                !orNone(secrets.planEnv).isEmpty() || !orNone(secrets.applyEnv).isEmpty(),
                Objects.requireNonNullElse(stack.workspace, VariableSources.NONE.workspace()));
    }

    private static <T> List<T> orNone(List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }

    private static List<ModuleSpec> listed(StackSpec stack) {
        return Objects.requireNonNullElse(stack.modules, List.of());
    }

    private static SharedModules modules(StackSpec stack) {
        return new SharedModules(
                Objects.requireNonNullElse(stack.path, ""),
                listed(stack).stream()
                        .map(one -> new SharedModule(one.name, one.source, Objects.requireNonNullElse(one.version, "")))
                        .toList(),
                stack.moduleDownloads != null);
    }

    /** Texts that a tree gives to variables which it calls sensitive; empty when nobody can know them. */
    public static Optional<Set<String>> sensitive(Tree tree) {
        return SensitiveLiterals.of(tree, JsonConfiguration.LITERALLY);
    }

    /** The same with the stack's variable files and plain variables. */
    public static Optional<Set<String>> sensitive(Tree tree, StackSpec stack) {
        return SensitiveLiterals.of(
                tree, JsonConfiguration.LITERALLY, Objects.requireNonNullElse(stack.path, ""), variables(stack));
    }

    /** What a stack allows. What it does not say is no. */
    static ScanPolicy policy(StackSpec stack) {
        return policy(stack, false);
    }

    private static ScanPolicy policy(StackSpec stack, boolean offline) {
        Set<String> providers = Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of()).stream()
                .map(provider -> provider.source)
                .collect(Collectors.toSet());
        StackPermits permits = StackPermits.of(stack);
        return new ScanPolicy(
                Objects.requireNonNullElse(stack.path, ""),
                Optional.of(providers),
                permit(permits.provisioners()),
                permit(permits.external()),
                Set.copyOf(Objects.requireNonNullElse(stack.remoteStates, List.of())),
                modules(stack),
                variables(stack),
                capabilities(stack, offline));
    }

    private static ScanPolicy.Permit permit(boolean allowed) {
        return allowed ? ScanPolicy.Permit.ASK : ScanPolicy.Permit.REFUSE;
    }

    private static CapabilitySettings capabilities(StackSpec stack, boolean offline) {
        return stack.capabilities == null
                ? new CapabilitySettings(false, offline, List.of())
                : new CapabilitySettings(
                        true,
                        offline,
                        orNone(stack.capabilities.inputs),
                        orNone(stack.upstreams).stream()
                                .map(it -> it.address)
                                .filter(Objects::nonNull)
                                .collect(Collectors.toSet()),
                        isOldOpenTofu(stack.engine));
    }

    private static boolean isOldOpenTofu(EngineSpec engine) {
        return engine != null
                && engine.name == EngineName.OpenTofu
                && engine.version != null
                && VersionRange.compare(engine.version, "1.8.0") < 0;
    }

    /** The configuration files that an engine loads, by name, for each module's folder. A folder ends with a slash, or is empty. */
    static SortedMap<String, SortedMap<String, byte[]>> moduleFiles(Tree tree, StackSpec stack) {
        SortedMap<String, SortedMap<String, byte[]>> folders = new TreeMap<>();
        source(tree, stack).files().modules().values().forEach(module -> {
            String folder = module.folder().isEmpty() ? "" : module.folder() + "/";
            SortedMap<String, byte[]> files = new TreeMap<>();
            module.files()
                    .keySet()
                    .forEach(name ->
                            files.put(name, tree.files().getOrDefault(new RepoPath(folder + name), new byte[0])));
            folders.put(folder, files);
        });
        return folders;
    }
}
