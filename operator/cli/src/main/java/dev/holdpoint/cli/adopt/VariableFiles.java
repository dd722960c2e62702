package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Attribute;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the variable files that CI may pass to a root module. {@link Environments} groups them. */
final class VariableFiles {
    private static final Pattern FILE = Pattern.compile("(?s)([^.].*)\\.tfvars(\\.json)?");
    private static final Pattern SAMPLE = Pattern.compile("(?is)(.*[-_.])?(example|sample|template)s?([-_.].*)?");
    private static final Pattern BACKEND = Pattern.compile("(?is)(.*[-_.])?backends?([-_.].*)?");
    /** Passed along with every environment's own file. */
    private static final Pattern COMMON = Pattern.compile(
            "(?i)all|base|common|defaults?|globals?|main|secrets?|shared|terraform|values|variables|vars|.*\\.auto");

    private static final Pattern COMMON_FOLDER = Pattern.compile("(?i)_?(all|base|common|defaults?|globals?|shared)");
    private static final Pattern FOLDER = Pattern.compile(
            "(?i)_?(configs?|envs?|environments?|projects|stages|tfvars|var-files|variables|vars|workspaces)");

    private final RepositoryIndex index;
    private final RootDiscovery found;
    private final BackendFiles backends;
    /** The root modules, and the folders that contain one. */
    private final Set<String> aboveRoots = new HashSet<>();

    private final Set<String> rootNames = new HashSet<>();
    /** By the module whose folder contains them. */
    private final Map<String, List<String>> own = new HashMap<>();
    /** Files outside all modules, by the folder whose root modules may use them. */
    private final Map<String, List<String>> shared = new HashMap<>();

    private final Map<String, Set<String>> assigned = new HashMap<>();

    VariableFiles(RepositoryIndex index, RootDiscovery found, BackendFiles backends) {
        this.backends = backends;
        this.index = index;
        this.found = found;
        found.roots().forEach(root -> aboveRoots.addAll(RepoPaths.upwards(root)));
        found.roots().forEach(root -> rootNames.add(RepoPaths.name(root)));
        for (String path : all(index)) {
            if (isReal(path) && !BACKEND.matcher(stem(path)).matches()) {
                moduleOf(path)
                        .filter(folder -> found.roots().contains(folder) || folder.equals(RepoPaths.parent(path)))
                        .map(owner -> own.computeIfAbsent(owner, any -> new ArrayList<>()))
                        .or(() -> anchor(path).map(folder -> shared.computeIfAbsent(folder, any -> new ArrayList<>())))
                        .ifPresent(files -> files.add(path));
            }
        }
    }

    private static SortedSet<String> all(RepositoryIndex index) {
        return Stream.concat(index.paths().stream(), index.workingCopy().files().stream())
                .filter(path -> path.contains(".tfvars"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isReal(String path) {
        return !stem(path).isEmpty()
                && !isSample(stem(path))
                && !backends.has(path)
                && found.isOwn(RepoPaths.parent(path));
    }

    static boolean isSample(String stem) {
        return SAMPLE.matcher(stem).matches();
    }

    static boolean namesNoEnvironment(String folder) {
        return folder.isEmpty()
                || folder.equals("..")
                || FOLDER.matcher(folder).matches()
                || COMMON_FOLDER.matcher(folder).matches();
    }

    private Optional<String> moduleOf(String file) {
        return RepoPaths.upwards(RepoPaths.parent(file)).stream()
                .filter(found::hasConfiguration)
                .findFirst();
    }

    /** The files that the engine loads for a deployment, in its order: a later one overrides an earlier one. */
    static List<String> loaded(Deployment deployment, RepositoryIndex index) {
        return Stream.concat(
                        all(index).stream()
                                .filter(file -> isAutomatic(deployment.path, file))
                                .sorted(Comparator.comparing(file -> stem(file).endsWith(".auto"))),
                        deployment.varFiles.stream())
                .toList();
    }

    /** The variable files of the repository that no stack reads, apart from those of modules and examples. */
    List<String> unused(List<StackDraft> drafts) {
        Set<String> used = new HashSet<>();
        Set<String> roots = new HashSet<>();
        for (StackDraft draft : drafts) {
            roots.add(draft.deployment.path);
            used.addAll(draft.deployment.varFiles);
            used.addAll(draft.unitFiles);
            draft.deployment.backendConfig.forEach(
                    file -> RepoPaths.resolve(draft.deployment.path, file).ifPresent(used::add));
        }
        List<String> files =
                all(index).stream().filter(index::has).filter(this::isReal).toList();
        files.stream()
                .filter(file -> roots.contains(RepoPaths.parent(file)) && isAutomatic(RepoPaths.parent(file), file))
                .forEach(used::add);
        List.copyOf(used).forEach(file -> index.real(file).ifPresent(used::add));
        return files.stream()
                .filter(file -> !used.contains(file))
                .filter(file -> moduleOf(file)
                        .filter(module -> !roots.contains(module) && !aboveRoots.contains(module))
                        .isEmpty())
                .toList();
    }

    /** The nearest folder with root modules; empty if the way there shows no sign of environments, as in {@code docs/a}. */
    private Optional<String> anchor(String file) {
        String folder = RepoPaths.parent(file);
        String anchor = RepoPaths.upwards(folder).stream()
                .filter(aboveRoots::contains)
                .findFirst()
                .orElse("");
        List<String> way = RepoPaths.segments(RepoPaths.relative(anchor, folder));
        if (way.isEmpty()) {
            return Optional.of(FOLDER.matcher(RepoPaths.name(anchor)).matches() ? RepoPaths.parent(anchor) : anchor);
        }
        boolean plausible = !way.getFirst().matches("tests?|testing|examples?|docs")
                && way.stream().anyMatch(name -> FOLDER.matcher(name).matches() || Stages.isEnvironment(name));
        return Optional.of(anchor).filter(any -> plausible);
    }

    /** At least one deployment of a root module. */
    List<Deployment> deployments(String root) {
        return Environments.of(root, found.isUnit(root) ? List.of() : candidates(root));
    }

    private List<VariableFile> candidates(String root) {
        ModuleSummary module = found.module(root).orElseThrow();
        Set<String> missing = new HashSet<>(module.required());
        List<VariableFile> files = new ArrayList<>();
        for (String file : own.getOrDefault(root, List.of())) {
            if (isAutomatic(root, file)) {
                missing.removeAll(assigned(file));
            } else if (sets(file, module.variables())
                    || (assigned(file).isEmpty() && Stages.isEnvironment(stem(file)))) {
                files.add(seenFrom(root, file));
            }
        }
        boolean hasEnvironments = files.stream().anyMatch(file -> !file.words().isEmpty());
        files.forEach(file -> missing.removeAll(file.assigned()));
        for (String folder : RepoPaths.upwards(root)) {
            List<VariableFile> near = shared.getOrDefault(folder, List.of()).stream()
                    .filter(file -> isCommon(file)
                            || !rootNames.contains(stem(file))
                            || stem(file).equals(RepoPaths.name(root)))
                    .map(file -> seenFrom(root, file))
                    .toList();
            List<VariableFile> taken = hasEnvironments
                    ? near.stream()
                            .filter(file ->
                                    file.words().isEmpty() && !isNamedAfter(root, file) && sets(file.path(), missing))
                            .toList()
                    : forOwnEnvironment(root, fitting(root, near, module.variables(), missing));
            if (!taken.isEmpty()) {
                files.addAll(0, taken);
                break;
            }
        }
        return files;
    }

    /** Of the files outside a root module, those that seem to be written for it. */
    private List<VariableFile> fitting(
            String root, List<VariableFile> near, Set<String> declared, Set<String> missing) {
        List<VariableFile> byName = near.stream()
                .filter(file -> isNamedAfter(root, file) && (file.assigned().isEmpty() || sets(file.path(), declared)))
                .toList();
        List<VariableFile> others =
                near.stream().filter(file -> !isNamedAfter(root, file)).toList();
        // A file that also sets another module's variables is no evidence, unless this module needs it.
        boolean meant = others.stream()
                .anyMatch(file -> !file.words().isEmpty()
                        && (sets(file.path(), missing)
                                || (!file.assigned().isEmpty() && declared.containsAll(file.assigned()))));
        Predicate<VariableFile> belongs = byName.isEmpty()
                ? file -> meant
                : file -> file.name().isEmpty()
                        && byName.stream()
                                .anyMatch(named -> RepoPath.isWithin(named.path(), RepoPaths.parent(file.path())));
        return Stream.concat(
                        others.stream()
                                .filter(file -> (file.words().isEmpty() && sets(file.path(), missing))
                                        || (belongs.test(file) && sets(file.path(), declared))),
                        byName.stream())
                .toList();
    }

    /** The root module live/prod/db takes vars/prod.tfvars, and never vars/staging.tfvars. */
    private static List<VariableFile> forOwnEnvironment(String root, List<VariableFile> files) {
        List<String> segments = RepoPaths.segments(root);
        List<VariableFile> left = new ArrayList<>(files);
        for (VariableFile file : files) {
            List<String> words = file.words();
            IntStream.range(0, words.size())
                    .filter(i -> segments.contains(words.get(i)))
                    .forEach(i -> left.removeIf(other -> other.words().size() > i
                            && !segments.contains(other.words().get(i))));
        }
        Stages.stated(segments)
                .ifPresent(stage -> left.removeIf(file -> Stages.stated(file.words())
                        .filter(other -> other != stage)
                        .isPresent()));
        return left;
    }

    private VariableFile seenFrom(String root, String file) {
        List<String> folders = RepoPaths.segments(RepoPaths.relative(root, RepoPaths.parent(file))).stream()
                .filter(name -> !namesNoEnvironment(name))
                .toList();
        String name = isCommon(file) || stem(file).equals(RepoPaths.name(root)) ? "" : stem(file);
        return new VariableFile(file, folders, name, assigned(file));
    }

    private static boolean isNamedAfter(String root, VariableFile file) {
        return stem(file.path()).equals(RepoPaths.name(root)) && !isCommon(file.path());
    }

    private static boolean isAutomatic(String root, String file) {
        return RepoPaths.parent(file).equals(root)
                && (stem(file).equals("terraform") || stem(file).endsWith(".auto"));
    }

    private static boolean isCommon(String file) {
        return COMMON.matcher(stem(file)).matches();
    }

    /** A file that cannot be parsed counts, so that the scan reports it. */
    private boolean sets(String file, Set<String> variables) {
        return assigned(file).stream().anyMatch(variables::contains)
                || (assigned(file).isEmpty()
                        && !variables.isEmpty()
                        && index.body(file).isEmpty());
    }

    private Set<String> assigned(String file) {
        return assigned.computeIfAbsent(
                file,
                any -> index.body(file).stream()
                        .flatMap(body -> body.attributes().stream())
                        .map(Attribute::name)
                        .collect(Collectors.toSet()));
    }

    /** The name without its ending; empty for a file that is no variable file. */
    private static String stem(String path) {
        Matcher name = FILE.matcher(RepoPaths.name(path));
        return name.matches() ? name.group(1) : "";
    }
}
