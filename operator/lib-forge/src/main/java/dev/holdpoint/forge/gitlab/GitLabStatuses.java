package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.forge.gitlab.GitLabEarlierStatuses.Place;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.forge.Forge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sets Holdpoint's commit status. On GitLab a status is a job, and counts only in the pipeline that the merge request shows. That
 * pipeline may start after the status is set, or be replaced later, so a status that is not green yet is remembered and set again.
 */
final class GitLabStatuses {
    /** The most characters of a description or a link. */
    private static final int MAX_TEXT = 255;

    private static final String PENDING = "pending";
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(10);
    private static final Duration FOLLOWED_FOR = Duration.ofDays(7);

    /** A merge request shows a push or a new pipeline a moment after it happened. */
    private static final int TRIES = 3;

    private static final int PAGE_SIZE = 50;
    private static final int MAX_PAGES = 20;

    private final GitLabProject project;
    private final RestClient api;
    private final GitLabPipelines pipelines;
    private final Clock clock;
    private final Map<String, Wanted> byCommit = new HashMap<>();
    private final GitLabEarlierStatuses earlier = new GitLabEarlierStatuses();
    private Instant nextFollow = Instant.MIN;

    /** The newest pipeline that {@link #follow} has listed, or 0. */
    private long listed;

    /** The status that a commit should show. */
    private static final class Wanted {
        /** The commits whose pipelines may have our job. A merged results pipeline has its own. */
        final Set<String> commits = new HashSet<>();

        Map<String, Object> job;
        Instant until;
        long mergeRequest;
        long newestPipeline;
        int tries;
    }

    GitLabStatuses(GitLabProject project, Clock clock) {
        this.project = project;
        this.api = project.api();
        this.pipelines = new GitLabPipelines(project);
        this.clock = clock;
    }

    synchronized void set(String commit, Forge.CommitStatus status) {
        String state = switch (status.state()) {
            case PENDING -> PENDING;
            case SUCCESS -> "success";
            case FAILURE -> "failed";
        };
        Wanted wanted = byCommit.computeIfAbsent(commit, any -> new Wanted());
        wanted.job = new HashMap<>(Map.of(
                "name", Forge.STATUS_NAME, "state", state, "description", Excerpt.of(status.description(), MAX_TEXT)));
        if (!status.link().isEmpty() && status.link().length() <= MAX_TEXT) {
            wanted.job.put("target_url", status.link());
        }
        wanted.commits.add(commit);
        wanted.until = clock.instant().plus(FOLLOWED_FOR);
        wanted.tries = TRIES;
        place(commit, wanted);
    }

    /** Sets statuses again whose merge request has a new pipeline. Costs one request in ten seconds while a status is remembered. */
    synchronized void follow() {
        Instant now = clock.instant();
        byCommit.values().removeIf(wanted -> wanted.until.isBefore(now));
        if ((byCommit.isEmpty() && earlier.isEmpty()) || now.isBefore(nextFollow)) {
            return;
        }
        nextFollow = now.plus(FOLLOW_INTERVAL);
        List<JsonNode> newest = newPipelines();
        Map.copyOf(byCommit).forEach((commit, wanted) -> {
            for (JsonNode pipeline : newest) {
                if (GitLabEarlierStatuses.concerns(pipeline, wanted.mergeRequest, commit)
                        && number(pipeline, "/id") > wanted.newestPipeline) {
                    wanted.newestPipeline = number(pipeline, "/id");
                    wanted.tries = TRIES;
                }
            }
            if (wanted.tries > 0) {
                wanted.tries--;
                place(commit, wanted);
            }
        });
    }

    /** The newest pipelines. After a restart, all that were started since the last list. */
    private List<JsonNode> newPipelines() {
        String path = project.path() + "/pipelines?order_by=id&sort=desc&per_page=" + PAGE_SIZE;
        List<JsonNode> rows = new ArrayList<>();
        Optional<String> page = Optional.of(path);
        for (int count = 0; page.isPresent() && count < MAX_PAGES; count++) {
            RestClient.Response response = api.get(page.get(), 403);
            if (!response.ok()) {
                return rows;
            }
            rows.addAll(response.rows());
            page = response.nextPage(path)
                    .filter(any -> !earlier.isEmpty() && rows.stream().allMatch(it -> number(it, "/id") > listed));
        }
        earlier.see(rows, page.isEmpty());
        rows.forEach(it -> listed = Math.max(listed, number(it, "/id")));
        return rows;
    }

    /** See {@link Forge#saveStatuses}. The first word is the newest listed pipeline. */
    synchronized String save() {
        Map<Long, Place> current = new HashMap<>();
        byCommit.forEach((commit, wanted) -> {
            if (wanted.mergeRequest > 0) {
                current.put(
                        wanted.mergeRequest, wanted.tries > 0 ? Place.LOST : Place.of(commit, wanted.newestPipeline));
            }
        });
        return Stream.concat(Stream.of(Long.toString(listed)), earlier.saveWith(current))
                .collect(Collectors.joining(" "));
    }

    synchronized boolean restore(String saved) {
        List<String> words = List.of(saved.split(" ", -1));
        if (!words.getFirst().matches("[0-9]{1,18}") || !earlier.restore(words.subList(1, words.size()))) {
            return false;
        }
        listed = Long.parseLong(words.getFirst());
        byCommit.values().forEach(wanted -> earlier.forget(wanted.mergeRequest));
        return true;
    }

    /** Adds the merge requests whose status only the caller can set again. */
    synchronized Forge.Activity addLost(Forge.Activity activity) {
        return new Forge.Activity(earlier.addLost(activity.changed()), activity.cursor());
    }

    private void place(String commit, Wanted wanted) {
        Optional<JsonNode> request = mergeRequest(commit);
        boolean open = request.filter(it -> GitLabJson.state(it) == PullRequestState.Open)
                .isPresent();
        // We cannot add a job to a pipeline in a fork.
        Optional<JsonNode> shown = request.flatMap(it -> pipelines
                .current(it)
                .filter(pipeline -> number(pipeline, "/project_id") == number(it, "/target_project_id")));
        shown.ifPresent(pipeline -> wanted.commits.add(text(pipeline, "/sha")));
        Map<Long, JsonNode> own = ownJobs(wanted.commits);
        Optional<JsonNode> before = shown.map(pipeline -> own.remove(number(pipeline, "/id")));
        // A job that is left pending keeps its pipeline from ever finishing.
        own.forEach((pipeline, job) -> {
            if (text(job, "/status").equals(PENDING) && !wanted.job.get("state").equals(PENDING)) {
                post(text(job, "/sha"), with(wanted.job, "pipeline_id", pipeline));
            }
        });
        long placed = 0;
        if (shown.isPresent()) {
            placed = number(shown.get(), "/id");
            update(
                    text(shown.get(), "/sha"),
                    with(with(wanted.job, "pipeline_id", placed), "ref", text(shown.get(), "/ref")),
                    before);
        } else if (!pipelines.areExpected(
                request.map(it -> text(it, "/target_branch")).orElseGet(this::defaultBranch))) {
            // This creates a pipeline. In a project with CI, ours alone could satisfy "Pipelines must succeed".
            placed = update(
                    commit,
                    open && !GitLabJson.isFork(request.get())
                            ? with(wanted.job, "ref", text(request.get(), "/source_branch"))
                            : wanted.job,
                    own.values().stream().reduce((older, newer) -> newer).filter(any -> request.isEmpty()));
        }
        if (request.isPresent()) {
            wanted.mergeRequest = number(request.get(), "/iid");
            earlier.forget(wanted.mergeRequest);
            byCommit.values().removeIf(other -> other != wanted && other.mergeRequest == wanted.mergeRequest);
            wanted.tries = placed >= wanted.newestPipeline ? 0 : wanted.tries;
            wanted.newestPipeline = Math.max(placed, wanted.newestPipeline);
        }
        if (request.isEmpty()
                ? wanted.tries == 0
                : !open || (placed > 0 && wanted.job.get("state").equals("success"))) {
            byCommit.remove(commit);
        }
    }

    /** The merge request whose head this is; an open one if there are several. */
    private Optional<JsonNode> mergeRequest(String commit) {
        return api.all(project.path() + "/repository/commits/" + commit + "/merge_requests").stream()
                .filter(row -> GitLabJson.head(row).equals(commit))
                .max(Comparator.comparing(row -> GitLabJson.state(row) == PullRequestState.Open))
                .map(row -> api.get(project.mergeRequest(number(row, "/iid"))).body())
                .filter(whole -> GitLabJson.head(whole).equals(commit));
    }

    private String defaultBranch() {
        return api.get(project.path()).body().path("default_branch").asText("");
    }

    /** Our latest job in each pipeline of these commits. */
    private Map<Long, JsonNode> ownJobs(Set<String> commits) {
        long self = project.self();
        Map<Long, JsonNode> own = new TreeMap<>();
        for (String commit : commits) {
            for (JsonNode job :
                    api.all(project.path() + "/repository/commits/" + commit + "/statuses?name=" + Forge.STATUS_NAME)) {
                if (job.at("/author/id").asLong() == self) {
                    own.merge(
                            job.path("pipeline_id").asLong(),
                            job,
                            (one, other) -> number(one, "/id") > number(other, "/id") ? one : other);
                }
            }
        }
        own.remove(0L);
        return own;
    }

    /** Returns the id of the job's pipeline, or 0. */
    private long update(String commit, Map<String, Object> job, Optional<JsonNode> before) {
        if (before.filter(it -> text(it, "/status").equals(job.get("state"))).isPresent()) {
            if (before.get().path("description").asText("").equals(job.get("description"))) {
                return number(before.get(), "/pipeline_id");
            }
            if (job.get("state").equals(PENDING)) {
                // GitLab refuses to go from pending to pending. After a cancel, the next request adds a new job.
                post(commit, with(job, "state", "canceled"));
            }
        }
        return post(commit, job);
    }

    private long post(String commit, Map<String, Object> job) {
        String path = project.path() + "/statuses/" + commit;
        RestClient.Response response = api.send("POST", path, job, 400, 404, 409);
        if (response.status() == 409) {
            throw new Lagging("GitLab is updating another status of the commit; Holdpoint retries");
        }
        // Without references, no branch contains the commit, so no page shows its status.
        if (!response.ok() && !response.message().matches(".*(Cannot transition status|References for commit).*")) {
            throw api.refusal("POST", path, response);
        }
        return response.body().path("pipeline_id").asLong();
    }

    private static Map<String, Object> with(Map<String, Object> job, String key, Object value) {
        Map<String, Object> changed = new HashMap<>(job);
        changed.put(key, value);
        return changed;
    }
}
