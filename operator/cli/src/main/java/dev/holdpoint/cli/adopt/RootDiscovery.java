package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.RootFolders;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sorts the folders of a checkout into root modules, Terragrunt units, and folders that get no stack. */
final class RootDiscovery {
    static final String UNIT_FILE = "terragrunt.hcl";
    static final String STACK_FILE = "terragrunt.stack.hcl";

    private static final Set<String> GENERATED = Set.of(
            "node_modules", "cdk.out", "cdktf.out", ".terragrunt-cache", ".terragrunt-stack", ".external_modules");

    private final RepositoryIndex index;
    private final Map<String, ModuleSummary> modules = new TreeMap<>();
    private final Set<String> units = new TreeSet<>();
    private final Set<String> called = new HashSet<>();
    private final Set<String> unitSources = new HashSet<>();
    /** The files that other folders link to, or that units read. */
    private final Set<String> linkedTo = new HashSet<>();

    private final Set<String> roots = new TreeSet<>();
    private final Map<String, String> skipped = new TreeMap<>();

    RootDiscovery(RepositoryIndex index) {
        this.index = index;
        Map<String, List<String>> files = new TreeMap<>();
        for (String path : index.paths()) {
            String folder = RepoPaths.parent(path);
            if (RepositoryIndex.isConfiguration(path) && isOwn(folder)) {
                files.computeIfAbsent(folder, any -> new ArrayList<>()).add(path);
                index.real(path)
                        .filter(real -> !RepoPaths.parent(real).equals(folder))
                        .ifPresent(linkedTo::add);
            } else if (RepoPaths.name(path).equals(UNIT_FILE) && isOwn(folder)) {
                units.add(folder);
            } else if (RepoPaths.name(path).equals(STACK_FILE) && isOwn(folder) && !RootFolders.isExample(folder)) {
                roots.add(folder);
            }
        }
        files.forEach((folder, names) -> modules.put(folder, ModuleSummary.of(index, folder, names)));
        modules.values().forEach(module -> called.addAll(module.calls()));
        dropIncludedFiles();
        units.forEach(this::noteSource);
        classify(files);
    }

    /** Whether a folder is the repository's own, not a tool's download or another checkout. */
    boolean isOwn(String folder) {
        return RepoPaths.upwards(folder).stream()
                .noneMatch(at -> GENERATED.contains(RepoPaths.name(at))
                        || index.nestedCheckouts().contains(at));
    }

    /** Older layouts name the file that units include terragrunt.hcl too. */
    private void dropIncludedFiles() {
        Set<String> parents = new HashSet<>();
        units.stream()
                .filter(unit -> !unit.isEmpty())
                .forEach(unit -> parents.addAll(RepoPaths.upwards(RepoPaths.parent(unit))));
        for (String unit : List.copyOf(units)) {
            Body body = index.body(RepoPaths.child(unit, UNIT_FILE)).orElse(Blocks.merged(List.of()));
            if (parents.contains(unit)
                    && !modules.containsKey(unit)
                    && body.blocks("include").isEmpty()
                    && body.blocks("terraform").stream()
                            .noneMatch(block -> Blocks.literal(block, "source").isPresent())) {
                units.remove(unit);
                skipped.put(unit, "included by Terragrunt units");
            }
        }
    }

    private void noteSource(String unit) {
        try {
            TerragruntUnit read = TerragruntUnit.read(index::list, unit);
            read.moduleFolder().ifPresent(unitSources::add);
            linkedTo.addAll(read.files());
        } catch (UncheckedIOException e) {
            // The unit's stack reports the file.
        }
    }

    private void classify(Map<String, List<String>> files) {
        Set<String> examples = new TreeSet<>();
        units.forEach(unit ->
                (RootFolders.isExampleOrTest(unit) && !unit.matches("(.*/)?test/.*") ? examples : roots).add(unit));
        modules.forEach((folder, module) -> {
            if (units.contains(folder)) {
                return;
            }
            if (RootFolders.isRolesModule(folder, index::has)) {
                skipped.put(folder, "the roles of Holdpoint's runs");
            } else if (unitSources.contains(folder)) {
                skipped.put(folder, "the source of a Terragrunt unit");
            } else if (module.backend() && !RootFolders.isExample(folder) && !linkedTo.containsAll(files.get(folder))) {
                roots.add(folder);
            } else if (called.contains(folder) || linkedTo.containsAll(files.get(folder))) {
                skipped.put(folder, "used by another configuration");
            } else if (module.empty()) {
                skipped.put(folder, "only declares variables or settings");
            } else if (RootFolders.isInModulesFolder(folder)) {
                skipped.put(folder, "in a modules folder, without a backend");
            } else if (isPartOfAnother(folder, module)) {
                skipped.put(folder, "inside another configuration, without a backend or a provider");
            } else {
                (RootFolders.isExampleOrTest(folder) ? examples : roots).add(folder);
            }
        });
        // In a module's own repository, the examples are all that can be planned.
        if (roots.isEmpty()) {
            roots.addAll(examples);
        } else {
            examples.forEach(folder -> skipped.put(folder, "an example or test"));
        }
    }

    /** Hidden files that CI copies into a module, or a module that its root calls by a URL or no longer. */
    private boolean isPartOfAnother(String folder, ModuleSummary module) {
        Optional<String> above = RepoPaths.upwards(folder).stream()
                .skip(1)
                .filter(modules::containsKey)
                .findFirst();
        if (module.backend() || module.provider() || above.isEmpty()) {
            return false;
        }
        return RepoPaths.name(folder).startsWith(".")
                || (modules.get(above.get()).backend()
                        && !module.required().isEmpty()
                        && index.paths().stream()
                                .noneMatch(path -> path.contains(".tfvars") && RepoPath.isWithin(path, folder)));
    }

    /** Root modules and units, sorted. */
    Set<String> roots() {
        return roots;
    }

    /** The other folders with configuration, and why each is no root. */
    Map<String, String> skipped() {
        return skipped;
    }

    boolean isTerragruntStack(String folder) {
        return !hasConfiguration(folder) && index.has(RepoPaths.child(folder, STACK_FILE));
    }

    boolean isUnit(String folder) {
        return units.contains(folder);
    }

    Optional<ModuleSummary> module(String folder) {
        return Optional.ofNullable(modules.get(folder));
    }

    boolean hasConfiguration(String folder) {
        return modules.containsKey(folder) || units.contains(folder);
    }
}
