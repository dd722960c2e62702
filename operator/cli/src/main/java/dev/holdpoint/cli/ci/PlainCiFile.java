package dev.holdpoint.cli.ci;

import dev.holdpoint.cli.ci.CiFinding.CiRemedy;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.kubernetes.Namespaces;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A kind of CI file that is only searched as text. Its system builds every branch unless it is told otherwise. */
record PlainCiFile(Pattern paths, CiRemedy remedy) {
    static final CiRemedy GITLAB_JOBS = new CiRemedy(
            "Remove these jobs at the cutover, unless they have no credentials. Until then, make this the first of their rules:",
            "- if: $CI_COMMIT_REF_NAME =~ /^holdpoint\\//\n  when: never");

    static final CiRemedy ANY_JOBS = new CiRemedy(
            "Remove these steps at the cutover, unless they have no credentials. Until then, skip them for branches and pull requests from holdpoint/**.",
            "");

    private static final String AGENTS = RefNames.OWN + Namespaces.AGENTS + "/*";

    private static final List<PlainCiFile> KINDS = List.of(
            new PlainCiFile(
                    "\\.circleci/config\\.ya?ml",
                    "Add this to each job of a workflow, and the same under tags if the job has a tag filter:",
                    "filters:\n  branches:\n    ignore: " + OwnRefs.REGEX),
            new PlainCiFile(
                    "\\.woodpecker(/[^/]+)?\\.ya?ml",
                    "Add this to each item of the workflow's `when`:",
                    "evaluate: 'not (CI_COMMIT_REF matches \"^refs/(heads|tags)/holdpoint/[a-z0-9]\")'"),
            new PlainCiFile(
                    "\\.drone\\.(ya?ml|star|jsonnet)",
                    "Add this to each pipeline:",
                    "trigger:\n  ref:\n    exclude: ['refs/*/holdpoint/[a-z0-9]*/**']"),
            new PlainCiFile("\\.travis\\.yml", "Add this:", "branches:\n  except:\n    - " + OwnRefs.REGEX),
            new PlainCiFile(
                    "(.*/)?(Jenkinsfile[^/]*|[^/]+\\.[Jj]enkinsfile)",
                    "In the job's branch source, add \"Filter by name (with regular expression)\":",
                    "(?!" + OwnRefs.ALL + ").*"),
            new PlainCiFile(
                    "(?i)(.*/)?\\.?azure[-_.]?pipelines?([^/]*|/.+)\\.ya?ml",
                    "Add this, with a line for each namespace of agents:",
                    "trigger:\n  branches:\n    include: ['*']\n    exclude: ['" + AGENTS + "']"),
            new PlainCiFile(
                    "\\.buildkite/pipeline[^/]*\\.ya?ml",
                    "In the pipeline's settings, limit the branches, with a pattern for each namespace of agents:",
                    "!" + AGENTS + " !holdpoint-ledger !modules/holdpoint.downloads"),
            new PlainCiFile(
                    "bitbucket-pipelines\\.yml|\\.semaphore/[^/]+\\.ya?ml",
                    "Skip the branches and tags that match:",
                    OwnRefs.ALL),
            new PlainCiFile(
                    "(.*/)?(cloudbuild|buildspec)[^/]*\\.ya?ml",
                    "In the build's trigger, exclude the branches and tags that match:",
                    OwnRefs.ALL));

    private PlainCiFile(String paths, String advice, String filter) {
        this(Pattern.compile(paths), new CiRemedy(advice, filter));
    }

    static Optional<PlainCiFile> of(String path) {
        return KINDS.stream().filter(kind -> kind.paths.matcher(path).matches()).findFirst();
    }

    /** A file that names Holdpoint is taken to have its filter. */
    Stream<CiFinding> findings(String path, String text) {
        return Stream.concat(
                text.contains("holdpoint")
                        ? Stream.empty()
                        : Stream.of(
                                new CiFinding(path, 0, "may run for every branch; its filters were not read", remedy)),
                engine(path, text, ANY_JOBS));
    }

    static Stream<CiFinding> engine(String path, String text, CiRemedy remedy) {
        return EngineUse.in(text).map(use -> new CiFinding(path, 0, use, remedy)).stream();
    }
}
