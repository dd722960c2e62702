package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Parsed;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The projects of a repository's {@code atlantis.yaml}. */
final class AtlantisConfig {
    private static final Pattern GLOB = Pattern.compile("[*?\\[{]");

    /** The other keys of a project are reported. */
    private static final Set<String> READ = Set.of(
            "name",
            "dir",
            "workspace",
            "workflow",
            "terraform_version",
            "terraform_distribution",
            "depends_on",
            "branch",
            "execution_order_group");

    private static final Set<String> READ_AT_TOP = Set.of("version", "projects", "workflows", "autodiscover");

    private final RepositoryIndex index;
    private final RootDiscovery found;
    private final YamlValue config;
    private final List<String> notes = new ArrayList<>();

    private AtlantisConfig(RepositoryIndex index, RootDiscovery found, YamlValue config) {
        this.index = index;
        this.found = found;
        this.config = config;
    }

    static Optional<AtlantisConfig> of(RepositoryIndex index, RootDiscovery found) {
        return Stream.of("atlantis.yaml", "atlantis.yml")
                .filter(index::has)
                .findFirst()
                .map(file -> switch (index.text(file)
                        .orElse(new Parsed.Bad<>("it links to no file of the repository"))) {
                    case Parsed.Ok<String>(var text) -> new AtlantisConfig(index, found, YamlValue.parse(file, text));
                    case Parsed.Bad<String>(var reason) -> throw UserError.badInputLine(file + ": " + reason);
                });
    }

    /** One deployment per project, in the order of the file. */
    List<Deployment> deployments() {
        List<Deployment> all = new ArrayList<>();
        unread(config, READ_AT_TOP)
                .ifPresent(keys ->
                        notes.add("These settings of " + config.file() + " are not carried over: " + keys + "."));
        for (YamlValue project : config.get("projects").items()) {
            String dir = project.get("dir").text().orElseThrow(() -> project.wrong("this project has no dir; add it"));
            Optional<String> path = RepoPaths.resolve("", dir.replaceFirst("^/+", ""));
            List<String> folders = path.isEmpty()
                    ? List.of()
                    : found.hasConfiguration(path.get()) ? List.of(path.get()) : matching(path.get(), project);
            if (folders.isEmpty()) {
                notes.add(project.wrong("the project's dir " + dir + " has no configuration, so it gets no stack.")
                        .getMessage());
            }
            folders.forEach(folder -> all.add(deployment(folder, project)));
        }
        return all;
    }

    private List<String> matching(String pattern, YamlValue project) {
        return !GLOB.matcher(pattern).find()
                ? List.of()
                : Stream.concat(found.roots().stream(), found.skipped().keySet().stream())
                        .filter(found::hasConfiguration)
                        .filter(glob(pattern, project))
                        .sorted()
                        .toList();
    }

    private Deployment deployment(String folder, YamlValue project) {
        Deployment one = new Deployment(folder);
        one.project = project.get("name").text().orElse("");
        String workspace = project.get("workspace").text().orElse("default");
        one.workspace = Optional.of(workspace);
        one.engineVersion = project.get("terraform_version").text();
        one.engine = project.get("terraform_distribution")
                .text()
                .map(name -> name.equalsIgnoreCase("opentofu") ? EngineName.OpenTofu : EngineName.Terraform);
        one.dependsOn.addAll(project.get("depends_on").texts());
        Optional<String> name = project.get("workflow").text();
        YamlValue workflow = config.get("workflows").get(name.orElse("default"));
        if (name.isPresent() && !workflow.isPresent() && !name.get().equals("default")) {
            one.notes.add("The Atlantis workflow " + name.get()
                    + " is defined on the server. Copy its -var and -var-file" + " arguments to variables and varFiles"
                    + (workspace.equals("default") ? "." : ", and remove workspace if it selects none."));
        }
        AtlantisWorkflow steps = new AtlantisWorkflow(one);
        steps.read(workflow);
        // Atlantis passes this file after all other arguments.
        String automatic = RepoPaths.child(folder, "env/" + workspace + ".tfvars");
        if (steps.hasBuiltInPlan() && index.has(automatic) && !one.varFiles.contains(automatic)) {
            one.varFiles.add(automatic);
        }
        // Generators of atlantis.yaml name a workspace after its folder, only to give the project a lock of its own.
        one.label = Stream.of(one.workspace.orElseThrow(), workspace)
                .filter(it -> !it.equals("default") && !StackNames.slug(it).equals(StackNames.slug(folder)))
                .findFirst()
                .orElse("");
        noteDropped(one, project);
        return one;
    }

    private void noteDropped(Deployment one, YamlValue project) {
        project.get("branch")
                .text()
                .filter(branch -> !branch.matches("/\\^?\\.[*+]\\$?/"))
                .ifPresent(
                        branch -> one.notes.add(
                                "Atlantis applies this project only from a branch that matches " + branch
                                        + ". Holdpoint applies a stack from the baseBranch"
                                        + " of its ChangeRepository; if that is another branch, give the stack a ChangeRepository of its own."));
        project.get("execution_order_group")
                .text()
                .ifPresent(group -> one.notes.add("The Atlantis execution_order_group " + group
                        + " is not carried over. List the stacks that must be applied first in upstreams."));
        unread(project, READ)
                .ifPresent(keys ->
                        one.notes.add("These settings of the Atlantis project are not carried over: " + keys + "."));
    }

    private static Optional<String> unread(YamlValue settings, Set<String> read) {
        return settings.entries().keySet().stream()
                .filter(key -> !read.contains(key))
                .sorted()
                .reduce((all, key) -> all + ", " + key);
    }

    /** Whether Atlantis also plans root modules that are no project. */
    Predicate<String> discovers() {
        YamlValue settings = config.get("autodiscover");
        String mode = settings.get("mode").text().orElse("auto");
        boolean enabled = mode.equals("enabled")
                || (mode.equals("auto") && config.get("projects").items().isEmpty());
        List<Predicate<String>> ignored = settings.get("ignore_paths").texts().stream()
                .map(pattern -> glob(pattern, settings))
                .toList();
        return folder -> enabled && ignored.stream().noneMatch(pattern -> pattern.test(folder));
    }

    private static Predicate<String> glob(String pattern, YamlValue place) {
        try {
            // In Atlantis, ** also matches no folder at all.
            List<PathMatcher> matchers = Stream.of(
                            pattern, pattern.replace("**/", ""), pattern.replaceFirst("/\\*\\*$", ""))
                    .map(one -> FileSystems.getDefault().getPathMatcher("glob:" + ascii(one)))
                    .toList();
            return folder -> matchers.stream().anyMatch(matcher -> matcher.matches(Path.of(ascii(folder))));
        } catch (PatternSyntaxException e) {
            throw place.wrong(pattern + " is not a valid pattern: " + e.getDescription());
        }
    }

    /** A Path cannot contain other characters where the locale is C. */
    private static String ascii(String text) {
        return text.chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : "%" + c)
                .collect(Collectors.joining());
    }

    List<String> notes() {
        return notes;
    }
}
