package dev.holdpoint.cli.ci;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.cli.adopt.YamlValue;
import dev.holdpoint.cli.ci.CiFinding.CiRemedy;
import dev.holdpoint.core.approval.Parsed;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a repository's CI files, and checks each by its kind. */
public final class CiFiles {
    private static final Predicate<String> WORKFLOW =
            Pattern.compile("\\.(github|gitea|forgejo)/workflows/[^/]+\\.ya?ml").asMatchPredicate();
    private static final Predicate<String> ACTION =
            Pattern.compile("\\.(github|gitea|forgejo)/.+/action\\.ya?ml").asMatchPredicate();
    private static final String GITLAB = ".gitlab-ci.yml";
    private static final Predicate<String> GITLAB_INCLUDE = Pattern.compile(
                    ".*\\.gitlab-ci[^/]*\\.ya?ml|\\.gitlab(-ci|/ci)/.+\\.ya?ml")
            .asMatchPredicate();
    private static final Predicate<String> ATLANTIS =
            Pattern.compile("atlantis\\.ya?ml").asMatchPredicate();
    private static final Predicate<String> SERVICE = Pattern.compile(
                    "(digger|env0|scalr|spacelift)\\.ya?ml|\\.(terrateam|spacelift)/config\\.ya?ml")
            .asMatchPredicate();
    private static final Pattern JOBS = Pattern.compile("(?m)^(steps|stages|jobs|pipelines?|phases):");
    private static final CiRemedy BY_HAND = new CiRemedy(
            "Check by hand that these run neither Terraform nor for branches and tags below holdpoint/, apart from holdpoint/_pr/.",
            "");

    private CiFiles() {}

    public static List<CiFinding> check(RepositoryIndex index) {
        // An included file can have any name.
        String gitLab = index.text(GITLAB).flatMap(Parsed::ok).orElse("");
        return index.paths().stream()
                .filter(path ->
                        Stream.of(WORKFLOW, ACTION, GITLAB_INCLUDE, ATLANTIS).anyMatch(kind -> kind.test(path))
                                || PlainCiFile.of(path).isPresent()
                                || SERVICE.test(path)
                                || isOtherPipeline(path, index)
                                || ((path.endsWith(".yml") || path.endsWith(".yaml")) && gitLab.contains(path)))
                .flatMap(path -> switch (index.text(path)
                        .orElse(new Parsed.Bad<>("it links to no file of the repository"))) {
                    case Parsed.Ok<String>(var text) -> check(path, text).stream();
                    case Parsed.Bad<String>(var reason) ->
                        Stream.of(new CiFinding(path, 0, "was not read: " + reason, BY_HAND));
                })
                .toList();
    }

    /** A pipeline of any system, under a name that the team chose. */
    private static boolean isOtherPipeline(String path, RepositoryIndex index) {
        return path.matches("(?s)(?!.*(node_modules|\\.github)/).*\\.ya?ml")
                && index.text(path)
                        .flatMap(Parsed::ok)
                        .filter(JOBS.asPredicate())
                        .isPresent();
    }

    static List<CiFinding> check(String path, String text) {
        if (SERVICE.test(path)) {
            return List.of(
                    new CiFinding(path, 0, "configures a service that plans pull requests", CiFinding.AT_CUTOVER));
        }
        try {
            if (WORKFLOW.test(path)) {
                return new ActionsWorkflow(YamlValue.parse(path, text)).findings();
            }
            if (path.equals(GITLAB)) {
                return gitLab(YamlValue.parse(path, text));
            }
            if (ATLANTIS.test(path)) {
                return atlantis(YamlValue.parse(path, text));
            }
        } catch (UserError e) {
            return List.of(new CiFinding(
                    path,
                    0,
                    "was not read (" + e.getMessage() + ")"
                            + EngineUse.in(text).map(use -> ", but " + use).orElse(""),
                    BY_HAND));
        }
        return PlainCiFile.of(path)
                .map(kind -> kind.findings(path, text))
                .orElseGet(() -> PlainCiFile.engine(
                        path,
                        text,
                        ACTION.test(path)
                                        || (!GITLAB_INCLUDE.test(path)
                                                && JOBS.matcher(text).find())
                                ? PlainCiFile.ANY_JOBS
                                : PlainCiFile.GITLAB_JOBS))
                .toList();
    }

    private static List<CiFinding> gitLab(YamlValue config) {
        if (config.entries().keySet().equals(Set.of("spec"))) {
            throw config.wrong("the jobs after a spec header are not checked");
        }
        return new GitLabPipeline(config).findings();
    }

    /** Atlantis can filter by a pull request's base branch only. */
    private static List<CiFinding> atlantis(YamlValue config) {
        List<YamlValue> projects = config.get("projects").items();
        long planned = projects.stream()
                .filter(project -> !project.get("autoplan")
                        .get("enabled")
                        .text()
                        .orElse("")
                        .equalsIgnoreCase("false"))
                .count();
        String mode = config.get("autodiscover").get("mode").text().orElse("auto");
        boolean discovers = mode.equals("enabled") || (mode.equals("auto") && projects.isEmpty());
        if (projects.isEmpty() && !discovers) {
            return List.of();
        }
        return List.of(new CiFinding(
                config.file(),
                0,
                discovers
                        ? "Atlantis plans every root module that a pull request edits"
                        : planned == 0
                                ? "Atlantis plans when someone comments `atlantis plan`"
                                : "Atlantis plans pull requests for " + planned
                                        + (planned == 1 ? " project" : " projects"),
                new CiRemedy(
                        "Atlantis cannot filter by a pull request's branch. At each stack's cutover, remove its project and Atlantis's access to its resources. List the other projects, and add this so that Atlantis does not find it again:",
                        "autodiscover:\n  mode: disabled")));
    }
}
