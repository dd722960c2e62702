package dev.holdpoint.cli.ci;

import dev.holdpoint.cli.adopt.YamlValue;
import dev.holdpoint.cli.ci.CiFinding.CiRemedy;
import dev.holdpoint.core.change.RefNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a workflow of GitHub, Gitea or Forgejo Actions. */
record ActionsWorkflow(YamlValue workflow) {
    private static final String QUOTED = "'" + OwnRefs.GLOB + "'";
    private static final Set<String> NOT_CODE =
            Set.of("name", "if", "needs", "description", "working-directory", "body");
    private static final Set<String> ON_PULL_REQUESTS = Set.of(
            "pull_request",
            "pull_request_target",
            "pull_request_review",
            "pull_request_review_comment",
            "workflow_call");
    private static final CiRemedy SKIP_JOB = new CiRemedy(
            "Remove these at the cutover, unless they have no credentials. Until then, add this to each job, with && if it has a condition:",
            "if: ${{ !startsWith(github.event.pull_request.head.ref || github.ref_name, 'holdpoint/') }}");

    List<CiFinding> findings() {
        List<CiFinding> found = new ArrayList<>();
        YamlValue on = workflow.get("on");
        Set<String> events = on.isMapping() ? on.entries().keySet() : Set.copyOf(on.oneOrMore());
        YamlValue push = on.isMapping() ? on.get("push") : on.absent();
        if (events.contains("push")) {
            pushFilter(push, on.isMapping() ? on.lineOf("push") : workflow.lineOf("on"))
                    .ifPresent(found::add);
        }
        boolean onPullRequests = !Collections.disjoint(events, ON_PULL_REQUESTS);
        boolean onOwnBranches = events.contains("push") && starts(push, "branches", OwnRefs.PULL_REQUEST_BRANCH);
        if (events.contains("push")
                && !onPullRequests
                && !onOwnBranches
                && push.get("branches").oneOrMore().contains("*")) {
            found.add(finding(
                    push.lineOf("branches"),
                    "does not run for Holdpoint's pull requests, because * matches no slash",
                    new CiRemedy("If this is a required check, add to the branches:", "- 'holdpoint/_pr/**'")));
        }
        if (onOwnBranches && !onPullRequests) {
            Stream.of("paths", "paths-ignore")
                    .filter(key -> push.get(key).isPresent())
                    .forEach(key -> found.add(finding(
                            push.lineOf(key),
                            "does not run for Holdpoint's plan commits, which edit no file",
                            new CiRemedy(
                                    "If this is a required check, approved changes would wait for it. Add this under `on`:",
                                    "pull_request:"))));
        }
        YamlValue jobs = workflow.get("jobs");
        jobs.entries().forEach((name, job) -> {
            if (job.get("if")
                    .text()
                    .filter(condition -> condition.contains("'" + RefNames.OWN))
                    .isPresent()) {
                return;
            }
            // A workflow of this repository is checked on its own.
            Optional<String> called = job.get("uses").text().filter(it -> !it.startsWith("./"));
            EngineUse.in(job.allText(NOT_CODE))
                    .or(() -> called.flatMap(EngineUse::inReferences))
                    .ifPresentOrElse(
                            use -> found.add(finding(
                                    jobs.lineOf(name),
                                    "job " + name + " " + use,
                                    onPullRequests || onOwnBranches || events.contains("create")
                                            ? SKIP_JOB
                                            : CiFinding.AT_CUTOVER)),
                            () -> {
                                if (events.contains("create")) {
                                    found.add(
                                            finding(
                                                    jobs.lineOf(name),
                                                    "job " + name + " runs for every new branch and tag",
                                                    new CiRemedy(
                                                            "The event create takes no filter. Add this to each job:",
                                                            "if: ${{ github.event_name != 'create' || !startsWith(github.ref_name, 'holdpoint/') }}")));
                                }
                            });
        });
        return found;
    }

    private Optional<CiFinding> pushFilter(YamlValue push, int line) {
        List<String> kinds = new ArrayList<>();
        List<String> filter = new ArrayList<>();
        for (String kind : List.of("branches", "tags")) {
            if (starts(push, kind, kind.equals("tags") ? OwnRefs.TAG : OwnRefs.REVIEW_BRANCH)) {
                kinds.add(kind);
                // An event cannot have both lists of one kind.
                boolean listed = push.get(kind).isPresent();
                String key = listed ? kind : kind + "-ignore";
                filter.add("  " + key + ": "
                        + Stream.concat(
                                        push.get(key).oneOrMore().stream().map(it -> "'" + it.replace("'", "''") + "'"),
                                        Stream.of(listed ? "'!" + OwnRefs.GLOB + "'" : QUOTED))
                                .collect(Collectors.joining(", ", "[", "]")));
            }
        }
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of(finding(
                        line,
                        "runs for Holdpoint's " + String.join(" and ", kinds),
                        new CiRemedy(
                                "Set this under `on`, and keep the other events and filters:",
                                "push:\n" + String.join("\n", filter))));
    }

    /** A push event with a filter for only branches, or only tags, never runs for the other kind. */
    private static boolean starts(YamlValue push, String kind, String ref) {
        if (push.get(kind).isPresent()) {
            return matches(push.get(kind), ref);
        }
        if (push.get(kind + "-ignore").isPresent()) {
            return !matches(push.get(kind + "-ignore"), ref);
        }
        return Stream.of("branches", "branches-ignore", "tags", "tags-ignore")
                .noneMatch(key -> push.get(key).isPresent());
    }

    /** The last pattern that matches decides. */
    private static boolean matches(YamlValue patterns, String ref) {
        boolean matched = false;
        for (String pattern : patterns.oneOrMore()) {
            boolean negated = pattern.startsWith("!");
            try {
                if (ref.matches(regex(pattern.substring(negated ? 1 : 0)))) {
                    matched = !negated;
                }
            } catch (PatternSyntaxException e) {
                throw patterns.wrong(pattern + " is not a valid pattern");
            }
        }
        return matched;
    }

    private static String regex(String glob) {
        return Pattern.compile("\\*\\*/?|\\[[-\\w]+]|\\\\?.")
                .matcher(glob)
                .results()
                .map(token -> switch (token.group()) {
                    case "**/" -> "(?:.*/)?";
                    case "**" -> ".*";
                    case "*" -> "[^/]*";
                    case "?", "+" -> token.group();
                    default ->
                        token.group().startsWith("[")
                                ? token.group()
                                : Pattern.quote(token.group().replaceFirst("^\\\\(?=.)", ""));
                })
                .collect(Collectors.joining());
    }

    private CiFinding finding(int line, String problem, CiRemedy remedy) {
        return new CiFinding(workflow.file(), line, problem, remedy);
    }
}
