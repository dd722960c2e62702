package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptReport.AdoptedStack;
import dev.holdpoint.cli.adopt.AdoptReport.Skipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Turns a checkout into stack files. Root modules are read one at a time, so memory does not grow with their files. */
public final class Adoption {
    private static final int MAX_FILES = 20;
    private final RepositoryIndex index;
    private final RootDiscovery found;
    private final Map<String, String> skipped;
    private final List<String> notes;
    private final VariableFiles variables;
    private final BackendFiles backends;

    private Adoption(RepositoryIndex index, List<String> notes) {
        this.index = index;
        this.found = new RootDiscovery(index);
        this.skipped = new TreeMap<>(found.skipped());
        this.notes = new ArrayList<>(notes);
        this.notes.addAll(new CdkApps(index, found).notes());
        this.backends = new BackendFiles(index, found);
        this.variables = new VariableFiles(index, found, backends);
    }

    /**
     * Writes the stacks into {@code out}.
     *
     * @param notes the caller's own, for the report
     * @throws UserError before any file is written, if an option or {@code atlantis.yaml} is invalid
     */
    public static AdoptReport run(RepositoryIndex index, AdoptOptions options, Path out, List<String> notes)
            throws IOException {
        Adoption adoption = new Adoption(index, notes);
        StackFiles files = new StackFiles(out);
        List<StackDraft> drafts =
                adoption.drafts(options, files, (spec, state, s3) -> {}, (stack, spec, use) -> Optional.empty());
        Files.createDirectories(out);
        List<AdoptedStack> stacks = new ArrayList<>();
        for (StackDraft draft : drafts) {
            String file = files.write(draft);
            if (!file.endsWith(".yaml")) {
                adoption.notes.add("Kept " + draft.name + ".yaml, which differs. Compare it with " + file + ".");
            }
            if (draft.guard.isPresent()) {
                adoption.notes.add("The guard for the prevent_destroy of " + draft.name + " is in "
                        + files.write(draft.guard.get()) + ". Sign and apply it with the stack.");
            }
            stacks.add(reported(draft, file));
        }
        return adoption.report(stacks);
    }

    /** Edits a stack before it is validated. */
    public interface Adjustment {
        /**
         * @param state the address of the stack's present state
         * @param s3 the arguments of its backend; empty unless that is S3
         */
        void apply(StackSpec spec, Optional<String> state, Map<String, String> s3);
    }

    /** The stacks of a checkout before any is written. */
    public record Preview(AdoptReport report, List<DraftedStack> drafts, Map<String, String> staging) {}

    /**
     * @param file gives the text of the stack's file, with any later edit of {@code spec}
     * @param s3 the arguments of its backend; empty unless that is S3
     * @param resourceTypes of the modules that were read
     * @param guard the guard that replaces a protection of the repository, if it has one
     */
    public record DraftedStack(
            AdoptedStack stack,
            StackSpec spec,
            Supplier<String> file,
            Map<String, String> s3,
            Set<String> resourceTypes,
            Set<String> dataSourceTypes,
            List<LocalValues.Value> localValues,
            Optional<Path> localState,
            Optional<GuardSpec> guard,
            Optional<String> stateAddress,
            Set<String> remoteStates) {
        public String text() {
            return file.get();
        }
    }

    /**
     * Like {@link #run}, but writes nothing. Stacks that {@code out} already has keep their names.
     *
     * @param heading the first comment of each file
     */
    public static Preview preview(
            RepositoryIndex index,
            AdoptOptions options,
            Path out,
            List<String> notes,
            String heading,
            Adjustment adjust,
            CloudUse.Identities identities,
            BiPredicate<String, StackSpec> mayBeStaging) {
        Adoption adoption = new Adoption(index, notes);
        List<StackDraft> all = adoption.drafts(options, new StackFiles(out), adjust, identities);
        Map<String, String> staging = StagingPairs.connect(all, mayBeStaging);
        List<DraftedStack> drafts = all.stream()
                .map(draft -> new DraftedStack(
                        reported(draft, draft.name + ".yaml"),
                        draft.spec,
                        () -> StackFiles.text(draft, heading),
                        WriteBackArguments.of(draft),
                        draft.resourceTypes,
                        draft.dataSourceTypes,
                        draft.localValues,
                        draft.localState.map(LocalState::file),
                        draft.guard,
                        draft.stateAddress,
                        draft.remoteStates))
                .toList();
        return new Preview(
                adoption.report(drafts.stream().map(DraftedStack::stack).toList()), drafts, staging);
    }

    private List<StackDraft> drafts(
            AdoptOptions options, StackFiles files, Adjustment adjust, CloudUse.Identities identities) {
        check(options, files);
        SortedMap<String, StackSpec> known = new TreeMap<>(files.stacks());
        known.putAll(options.earlier());
        known.values().removeIf(spec -> !options.repository().equals(spec.repository));
        EarlierStacks earlier = new EarlierStacks(known);
        SortedMap<String, Deployment> named = StackNames.of(
                deployments(), index.name(), name -> files.pathOf(name).or(() -> earlier.pathOf(name)));
        notes.addAll(earlier.rename(named));
        StackDrafter drafter = new StackDrafter(index, found, options, named, earlier);
        List<StackDraft> drafts = new ArrayList<>();
        named.forEach((name, one) -> drafts.add(drafter.draft(name, one)));
        StackLinks.connect(drafts);
        for (StackDraft draft : drafts) {
            draft.roles.settle(draft, options.observe());
            if (options.observe()) {
                ObservedBackend.applyTo(draft);
            }
            adjust.apply(draft.spec, draft.ownState, WriteBackArguments.of(draft));
            // Two writers would overwrite each other's state.
            draft.spec.backend = draft.sharesState ? null : draft.spec.backend;
            if (draft.reasons.isEmpty()) {
                draft.spec.cloud =
                        identities.of(draft.name, draft.spec, draft.cloudUse).orElse(null);
            }
            CloudNeeds.report(draft);
            BackendLogin.report(draft);
            files.problem(draft.spec)
                    .ifPresent(problem -> draft.refuse(
                            "adopt-stack-invalid", problem + ". Correct the stack, or split the root module."));
            skipped.remove(draft.spec.path);
        }
        List<String> unused = variables.unused(drafts);
        if (!unused.isEmpty()) {
            notes.add("No stack uses these variable files: " + AdoptText.some(unused, MAX_FILES)
                    + ". If your CI passes one with -var-file, add it to that stack's varFiles.");
        }
        List<String> unpaired = backends.unused(drafts);
        if (!unpaired.isEmpty()) {
            notes.add("No stack uses these backend files: " + AdoptText.some(unpaired, MAX_FILES)
                    + ". If one names a state of its own, copy a stack for it.");
        }
        notes.addAll(UnitEnvironment.notes(options.unitEnvironment(), drafts));
        return drafts;
    }

    private static AdoptedStack reported(StackDraft draft, String file) {
        return new AdoptedStack(
                draft.name,
                RepoPaths.shown(draft.spec.path),
                file,
                draft.status(),
                draft.needs(),
                List.copyOf(draft.reasons),
                List.copyOf(draft.notes),
                draft.guessedStage == draft.spec.stage ? draft.guessedStage : Stage.Production,
                draft.complete);
    }

    private AdoptReport report(List<AdoptedStack> stacks) {
        index.unreadable().forEach(path -> notes.add(path + " cannot be read, so root modules in it were not found."));
        return new AdoptReport(
                AdoptReport.FORMAT,
                stacks,
                skipped.entrySet().stream()
                        .map(one -> new Skipped(one.getKey(), one.getValue()))
                        .toList(),
                notes);
    }

    private static void check(AdoptOptions options, StackFiles files) {
        StackSpec given = new StackSpec();
        given.repository = options.repository();
        given.policies = options.policies();
        given.requesters = options.requesters();
        files.problem(given).ifPresent(problem -> {
            throw UserError.badInputLine("correct --repository, --policy or --requester: " + problem);
        });
    }

    private List<Deployment> deployments() {
        Optional<AtlantisConfig> atlantis = AtlantisConfig.of(index, found);
        List<Deployment> all =
                new ArrayList<>(atlantis.map(AtlantisConfig::deployments).orElse(List.of()));
        atlantis.ifPresent(config -> notes.addAll(config.notes()));
        Set<String> projects = all.stream().map(one -> one.path).collect(Collectors.toSet());
        Predicate<String> discovers = atlantis.map(AtlantisConfig::discovers).orElse(root -> true);
        for (String root : found.roots()) {
            if (!discovers.test(root)) {
                skipped.put(root, "not a project of atlantis.yaml");
            } else if (!projects.contains(root)) {
                all.addAll(
                        found.isTerragruntStack(root)
                                ? List.of(new Deployment(root))
                                : backends.addTo(root, variables.deployments(root)));
            }
        }
        return all;
    }
}
