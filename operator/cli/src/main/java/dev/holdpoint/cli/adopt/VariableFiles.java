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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the variable files that CI passes to a root module, and derives one deployment per environment from them. */
final class VariableFiles {
    private static final Pattern FILE = Pattern.compile("(?s)([^.].*)\\.tfvars(\\.json)?");
    private static final Pattern SAMPLE =
            Pattern.compile("(?is)(.*[-_.])?(example|sample|template|backend)s?([-_.].*)?");
    /** Passed along with every environment's own file. */
    private static final Pattern COMMON = Pattern.compile(
            "(?i)all|base|common|defaults?|globals?|main|secrets?|shared|terraform|values|variables|vars|.*\\.auto");

    private static final Pattern FOLDER =
            Pattern.compile("(?i)_?(configs?|envs?|environments?|projects|tfvars|var-files|variables|vars|workspaces)");

    private final RepositoryIndex index;
    private final RootDiscovery found;
    /** By the module whose folder contains them. */
    private final Map<String, List<String>> own = new HashMap<>();
    /** Files outside all modules, by the folder whose root modules may use them. */
    private final Map<String, List<String>> shared = new HashMap<>();
    /** The same for files named after a root module, by that folder and the name. */
    private final Map<List<String>, List<String>> named = new HashMap<>();

    private final Map<String, Set<String>> assigned = new HashMap<>();

    VariableFiles(RepositoryIndex index, RootDiscovery found) {
        this.index = index;
        this.found = found;
        Set<String> rootNames = found.roots().stream().map(RepoPaths::name).collect(Collectors.toSet());
        for (String path : all(index)) {
            if (!stem(path).isEmpty() && !SAMPLE.matcher(stem(path)).matches() && found.isOwn(RepoPaths.parent(path))) {
                String anchor = anchor(path);
                Optional<String> owner = RepoPaths.upwards(RepoPaths.parent(path)).stream()
                        .filter(found::hasConfiguration)
                        .findFirst()
                        .filter(folder -> found.roots().contains(folder) || folder.equals(RepoPaths.parent(path)));
                List<String> into = owner.isPresent()
                        ? own.computeIfAbsent(owner.get(), any -> new ArrayList<>())
                        : rootNames.contains(stem(path)) && !isCommon(path)
                                ? named.computeIfAbsent(List.of(anchor, stem(path)), any -> new ArrayList<>())
                                : shared.computeIfAbsent(anchor, any -> new ArrayList<>());
                into.add(path);
            }
        }
    }

    private static SortedSet<String> all(RepositoryIndex index) {
        return Stream.concat(index.paths().stream(), index.workingCopy().files().stream())
                .filter(path -> path.contains(".tfvars"))
                .collect(Collectors.toCollection(TreeSet::new));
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

    /** The folder that contains a file, directly or in a folder such as {@code vars} or {@code vars/prod}. */
    private static String anchor(String file) {
        return RepoPaths.upwards(RepoPaths.parent(file)).stream()
                .limit(2)
                .filter(folder -> FOLDER.matcher(RepoPaths.name(folder)).matches())
                .findFirst()
                .map(RepoPaths::parent)
                .orElse(RepoPaths.parent(file));
    }

    /** At least one deployment of a root module. */
    List<Deployment> deployments(String root) {
        List<String> common = new ArrayList<>();
        Map<String, List<String>> environments = new TreeMap<>();
        for (String file : found.isUnit(root) ? List.<String>of() : candidates(root)) {
            environment(root, file)
                    .map(name -> environments.computeIfAbsent(name, any -> new ArrayList<>()))
                    .orElse(common)
                    .add(file);
        }
        if (areParts(environments)) {
            environments.values().forEach(common::addAll);
            environments.clear();
        }
        if (environments.isEmpty()) {
            Deployment only = new Deployment(root);
            only.varFiles.addAll(common);
            return List.of(only);
        }
        List<Deployment> all = new ArrayList<>();
        environments.forEach((name, files) -> {
            Deployment one = new Deployment(root);
            one.label = environments.size() == 1 && RepoPaths.segments(root).contains(name) ? "" : name;
            one.environment = Optional.of(name);
            one.varFiles.addAll(common);
            files.stream().sorted(Comparator.comparing(file -> !isCommon(file))).forEach(one.varFiles::add);
            all.add(one);
        });
        return all;
    }

    /** Files such as network.tfvars and database.tfvars set different variables of one deployment. */
    private boolean areParts(Map<String, List<String>> environments) {
        Set<String> seen = new HashSet<>();
        return environments.size() > 1
                && environments.keySet().stream().noneMatch(Stages::isEnvironment)
                && environments.values().stream()
                        .flatMap(List::stream)
                        .flatMap(file -> assigned(file).stream())
                        .allMatch(seen::add);
    }

    private List<String> candidates(String root) {
        ModuleSummary module = found.module(root).orElseThrow();
        Set<String> missing = new HashSet<>(module.required());
        List<String> files = new ArrayList<>();
        for (String file : own.getOrDefault(root, List.of())) {
            if (isAutomatic(root, file)) {
                missing.removeAll(assigned(file));
            } else if (sets(file, module.variables())
                    || (assigned(file).isEmpty() && Stages.isEnvironment(stem(file)))) {
                files.add(file);
            }
        }
        boolean hasEnvironments =
                files.stream().anyMatch(file -> environment(root, file).isPresent());
        files.forEach(file -> missing.removeAll(assigned(file)));
        for (String folder : RepoPaths.upwards(root)) {
            List<String> byName = named.getOrDefault(List.of(folder, RepoPaths.name(root)), List.of()).stream()
                    .filter(file -> !hasEnvironments && (assigned(file).isEmpty() || sets(file, module.variables())))
                    .toList();
            Set<String> beside = byName.stream().map(RepoPaths::parent).collect(Collectors.toSet());
            List<String> others = shared.getOrDefault(folder, List.of()).stream()
                    .filter(file -> environment(root, file).isEmpty()
                            ? sets(file, missing)
                            : !hasEnvironments
                                    && (byName.isEmpty()
                                            ? sets(file, missing)
                                            : isCommon(file)
                                                    && beside.contains(RepoPaths.parent(file))
                                                    && sets(file, module.variables())))
                    .toList();
            files.addAll(0, byName);
            files.addAll(0, forOwnEnvironment(root, others));
            if (!byName.isEmpty() || !others.isEmpty()) {
                break;
            }
        }
        return files;
    }

    /** The root module live/prod/db takes vars/prod.tfvars, and not vars/staging.tfvars too. */
    private static List<String> forOwnEnvironment(String root, List<String> files) {
        List<String> segments = RepoPaths.segments(root);
        return files.stream()
                        .anyMatch(file -> environment(root, file)
                                .filter(segments::contains)
                                .isPresent())
                ? files.stream()
                        .filter(file ->
                                environment(root, file).map(segments::contains).orElse(true))
                        .toList()
                : files;
    }

    /** The environment that a file or its folder is named after; empty for a file that all environments share. */
    private static Optional<String> environment(String root, String file) {
        String folder = RepoPaths.parent(file);
        boolean plain = RepoPath.isWithin(root, folder)
                || FOLDER.matcher(RepoPaths.name(folder)).matches();
        if (isCommon(file) || stem(file).equals(RepoPaths.name(root))) {
            return plain ? Optional.empty() : Optional.of(RepoPaths.name(folder));
        }
        return Optional.of(
                !plain && Stages.isEnvironment(RepoPaths.name(folder))
                        ? RepoPaths.name(folder) + "-" + stem(file)
                        : stem(file));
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
