package dev.holdpoint.forge;

import static dev.holdpoint.forge.JsonFields.number;
import static dev.holdpoint.forge.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Unavailable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sets Holdpoint's commit status. On GitLab a status is a job of a pipeline, and a commit can have several pipelines. The merge
 * request shows the newest, and a job that is left pending keeps an older one from ever finishing.
 */
final class GitLabStatuses {
    /** The most characters of a description or a link. */
    private static final int MAX_TEXT = 255;

    private static final String PENDING = "pending";

    private final GitLabProject project;
    private final RestClient api;

    GitLabStatuses(GitLabProject project) {
        this.project = project;
        this.api = project.api();
    }

    void set(String commit, Forge.CommitStatus status) {
        String state = switch (status.state()) {
            case PENDING -> PENDING;
            case SUCCESS -> "success";
            case FAILURE -> "failed";
        };
        Map<String, Object> job = new HashMap<>(Map.of(
                "name", Forge.STATUS_NAME, "state", state, "description", Excerpt.of(status.description(), MAX_TEXT)));
        if (!status.link().isEmpty() && status.link().length() <= MAX_TEXT) {
            job.put("target_url", status.link());
        }
        Map<Long, JsonNode> own = ownJobs(commit);
        List<JsonNode> newest = api.get(project.path() + "/pipelines?order_by=id&sort=desc&per_page=1&sha=" + commit)
                .rows();
        if (newest.isEmpty()) {
            post(commit, job);
            return;
        }
        long shown = number(newest.getFirst(), "/id");
        own.forEach((pipeline, before) -> {
            if (pipeline != shown && text(before, "/status").equals(PENDING) && !state.equals(PENDING)) {
                post(commit, with(job, "pipeline_id", pipeline));
            }
        });
        update(commit, with(job, "pipeline_id", shown), Optional.ofNullable(own.get(shown)));
    }

    /** Our latest job in each pipeline. */
    private Map<Long, JsonNode> ownJobs(String commit) {
        long self = project.self();
        Map<Long, JsonNode> own = new TreeMap<>();
        for (JsonNode job :
                api.all(project.path() + "/repository/commits/" + commit + "/statuses?name=" + Forge.STATUS_NAME)) {
            if (job.at("/author/id").asLong() == self) {
                own.merge(
                        job.path("pipeline_id").asLong(),
                        job,
                        (one, other) -> number(one, "/id") > number(other, "/id") ? one : other);
            }
        }
        own.remove(0L);
        return own;
    }

    private void update(String commit, Map<String, Object> job, Optional<JsonNode> before) {
        if (before.filter(it -> text(it, "/status").equals(job.get("state"))).isPresent()) {
            if (before.get().path("description").asText("").equals(job.get("description"))) {
                return;
            }
            if (job.get("state").equals(PENDING)) {
                // GitLab refuses to go from pending to pending. Once the job is canceled, the next request adds a new
                // one.
                post(commit, with(job, "state", "canceled"));
            }
        }
        post(commit, job);
    }

    /** 404: no branch contains the commit any more, so no page shows its status. */
    private void post(String commit, Map<String, Object> job) {
        String path = project.path() + "/statuses/" + commit;
        RestClient.Response response = api.send("POST", path, job, 400, 404, 409);
        if (response.status() == 409) {
            throw new Unavailable("GitLab is updating another status of the commit; Holdpoint retries");
        }
        if (response.status() == 400 && !response.message().contains("Cannot transition status")) {
            throw api.refusal("POST", path, response);
        }
    }

    private static Map<String, Object> with(Map<String, Object> job, String key, Object value) {
        Map<String, Object> changed = new HashMap<>(job);
        changed.put(key, value);
        return changed;
    }
}
