package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.RootFolders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that CI passes to {@code init -backend-config}, and gives each deployment its own. */
final class BackendFiles {
    private static final Pattern FILE =
            Pattern.compile("(?s)([^.].*?|)\\.(tfbackend|tfvars|tfvars\\.json|hcl|conf|config)");
    private static final Pattern BACKEND = Pattern.compile("(?is)(.*[-_.])?backends?([-_.].*)?");

    /** Words of a name that tell no state from another. */
    private static final Pattern FILLER = Pattern.compile(
            "(?i)backends?|configs?|conf|partial|remote|state|tfstate|terraform|s3|gcs|azurerm|http|consul|pg|oss|cos|oci|common|shared|default|");

    private static final Set<String> ADDRESS = Set.of(
            "bucket",
            "key",
            "prefix",
            "storage_account_name",
            "container_name",
            "address",
            "organization",
            "schema_name",
            "secret_suffix");

    private final RepositoryIndex index;
    private final RootDiscovery found;
    private final List<String> all;

    /** @param words the environment that it is named after; empty if it is for all */
    private record Named(String path, List<String> words) {}

    BackendFiles(RepositoryIndex index, RootDiscovery found) {
        this.index = index;
        this.found = found;
        this.all = index.paths().stream().filter(this::isBackendFile).toList();
    }

    boolean has(String path) {
        return all.contains(path);
    }

    /** Apart from its own ending, a name only suggests it: {@code backend} may as well be a service. */
    private boolean isBackendFile(String path) {
        Matcher name = FILE.matcher(RepoPaths.name(path));
        String folder = RepoPaths.parent(path);
        if (!name.matches() || VariableFiles.isSample(name.group(1)) || !found.isOwn(folder) || found.isUnit(folder)) {
            return false;
        }
        boolean named = BACKEND.matcher(name.group(1)).matches();
        boolean inFolder = RepoPaths.name(folder).matches("(?i)_?backends?([-_]?(configs?|vars))?")
                && !found.hasConfiguration(folder);
        return name.group(2).equals("tfbackend")
                || ((named || inFolder)
                        && index.body(path)
                                .map(body -> body.attributes().stream().anyMatch(it -> ADDRESS.contains(it.name())))
                                .orElse(named && name.group(2).startsWith("tfvars")));
    }

    /** The same deployments with their backend files, and one more for each file that names another environment. */
    List<Deployment> addTo(String root, List<Deployment> deployments) {
        Optional<ModuleSummary> module = found.module(root).filter(it -> it.backend() && !found.isUnit(root));
        if (module.isEmpty()) {
            return deployments;
        }
        List<Named> own = all.stream()
                .filter(path -> moduleOf(path).equals(Optional.of(root)))
                .map(path -> named(root, path))
                .toList();
        List<Named> files = !own.isEmpty() || !module.get().partialBackend() ? own : shared(root);
        Map<Boolean, List<Named>> common = files.stream()
                .collect(Collectors.partitioningBy(it -> it.words().isEmpty()));
        List<Named> left = new ArrayList<>(common.get(false));
        Deployment first = deployments.getFirst();
        boolean single = deployments.size() == 1 && first.environment.isEmpty();
        boolean allPaired = true;
        for (Deployment one : deployments) {
            common.get(true).forEach(file -> use(one, file));
            List<Named> paired = common.get(false).stream()
                    .filter(file -> isFor(one, file))
                    .sorted(Comparator.comparingInt(file -> file.words().size()))
                    .toList();
            paired.forEach(file -> use(one, file));
            left.removeAll(paired);
            allPaired &= !paired.isEmpty();
        }
        List<Named> others = left.stream()
                .filter(file -> left.stream()
                        .noneMatch(
                                deeper -> deeper.words().size() > file.words().size()
                                        && deeper.words().containsAll(file.words())))
                .toList();
        // The files outside a root module such as live/prod are for the other root modules.
        boolean foreign = own.isEmpty()
                && (!single
                        || allPaired
                        || Stages.stated(RepoPaths.segments(root)).isPresent());
        if (others.isEmpty() || foreign || (!single && !allPaired)) {
            return deployments;
        }
        List<Deployment> result = new ArrayList<>(allPaired ? deployments : List.of());
        for (Named file : others) {
            Deployment one = new Deployment(root);
            one.names.addAll(file.words());
            one.label = others.size() + (allPaired ? deployments.size() : 0) == 1 ? "" : String.join("-", file.words());
            if (single) {
                one.varFiles.addAll(first.varFiles);
                one.notes.addAll(first.notes);
            }
            files.stream()
                    .filter(it -> file.words().containsAll(it.words()))
                    .sorted(Comparator.comparingInt(it -> it.words().size()))
                    .forEach(it -> use(one, it));
            result.add(one);
        }
        return result;
    }

    /** The files in the nearest folder above the root module that has any outside all modules. */
    private List<Named> shared(String root) {
        Set<String> otherRoots = found.roots().stream().map(RepoPaths::name).collect(Collectors.toSet());
        otherRoots.removeAll(RepoPaths.segments(root));
        return RepoPaths.upwards(root).stream()
                .map(folder -> all.stream()
                        .filter(path -> RepoPath.isWithin(path, folder)
                                && moduleOf(path).isEmpty()
                                && !RootFolders.isExample(RepoPaths.parent(path)))
                        .map(path -> named(root, path))
                        .filter(file -> !otherRoots.contains(String.join("-", file.words()))
                                && Collections.disjoint(file.words(), otherRoots))
                        .toList())
                .filter(files -> !files.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Optional<String> moduleOf(String file) {
        return RepoPaths.upwards(RepoPaths.parent(file)).stream()
                .filter(found.roots()::contains)
                .findFirst();
    }

    private static Named named(String root, String path) {
        Stream<String> folders = RepoPaths.segments(RepoPaths.relative(root, RepoPaths.parent(path))).stream()
                .filter(name -> !VariableFiles.namesNoEnvironment(name));
        List<String> words = Stream.concat(
                        folders, Stream.of(FILE.matcher(RepoPaths.name(path)).replaceFirst("$1")))
                .flatMap(name -> words(name).stream())
                .filter(word -> !FILLER.matcher(word).matches())
                .distinct()
                .toList();
        List<String> ofRoot = words(RepoPaths.name(root));
        return new Named(
                path,
                words.stream()
                        .filter(word ->
                                !ofRoot.contains(word) || Stages.isEnvironment(word) || !words.containsAll(ofRoot))
                        .toList());
    }

    private static List<String> words(String name) {
        return List.of(StackNames.slug(name).split("-", -1));
    }

    private static boolean isFor(Deployment one, Named file) {
        return words(one.path + "-" + String.join("-", one.names)).containsAll(file.words());
    }

    private void use(Deployment one, Named file) {
        one.backendConfig.add(RepoPaths.relative(one.path, file.path()));
        if (!file.words().isEmpty()) {
            index.body(file.path()).stream()
                    .flatMap(body -> body.attributes().stream())
                    .filter(it -> ADDRESS.contains(it.name()))
                    .forEach(it -> it.value().literal().ifPresent(one.addressParts::add));
        }
        one.notes.add(
                "The state's address is inferred from the names of backend files. Compare it with the -backend-config arguments of your CI.");
    }

    /** The backend files that no stack reads, apart from those of examples. */
    List<String> unused(List<StackDraft> drafts) {
        Set<String> used = new HashSet<>();
        drafts.forEach(draft -> draft.deployment.backendConfig.forEach(
                file -> RepoPaths.resolve(draft.deployment.path, file).ifPresent(used::add)));
        return all.stream()
                .filter(file -> !used.contains(file) && !RootFolders.isExample(RepoPaths.parent(file)))
                .toList();
    }
}
