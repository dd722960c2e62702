package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the pipeline that a merge request shows. */
record GitLabPipelines(GitLabProject project) {
    /** Empty while the merge request shows none, or still the one of an earlier head. */
    Optional<JsonNode> current(JsonNode mergeRequest) {
        String head = GitLabJson.head(mergeRequest);
        return Optional.of(mergeRequest.path("head_pipeline"))
                .filter(JsonNode::isObject)
                .filter(pipeline -> JsonFields.text(pipeline, "/sha").equals(head) || isMergeOf(pipeline, head));
    }

    /** The pipeline that the merge request showed for an earlier head. Its own pipelines go before those of its branch. */
    Optional<JsonNode> at(Forge.PullRequest pull, String commit) {
        return project.api().allIfReadable(project.path() + "/pipelines?sha=" + commit, 403).orElse(List.of()).stream()
                .filter(it ->
                        isOfMergeRequest(it, pull) || it.path("ref").asText().equals(pull.head()))
                .max(Comparator.comparing((JsonNode it) -> isOfMergeRequest(it, pull))
                        .thenComparingLong(it -> JsonFields.number(it, "/id")));
    }

    static boolean isOfMergeRequest(JsonNode pipeline, Forge.PullRequest pull) {
        return pipeline.path("ref").asText().startsWith("refs/merge-requests/" + pull.number() + "/");
    }

    /** A merged results pipeline runs on a merge commit of its own. */
    private boolean isMergeOf(JsonNode pipeline, String head) {
        return pipeline.path("ref").asText().matches("refs/merge-requests/[0-9]+/(?:merge|train)")
                && project.api()
                        .get(project.path() + "/repository/commits/" + JsonFields.text(pipeline, "/sha"), 404)
                        .body()
                        .path("parent_ids")
                        .valueStream()
                        .anyMatch(parent -> parent.asText().equals(head));
    }

    /** The latest run of each job but Holdpoint's. Empty if the token cannot read the pipeline, which may be a fork's. */
    Optional<List<JsonNode>> otherJobs(JsonNode pipeline) {
        long id = JsonFields.number(pipeline, "/id");
        String path = "/projects/" + JsonFields.number(pipeline, "/project_id") + "/repository/commits/"
                + JsonFields.text(pipeline, "/sha") + "/statuses?pipeline_id=" + id;
        return project.api()
                .allIfReadable(path, 403, 404)
                .map(jobs -> jobs.stream()
                        .filter(job -> job.path("pipeline_id").asLong(id) == id)
                        .filter(job -> !job.path("name").asText().equals(Forge.STATUS_NAME))
                        .toList());
    }

    /** Whether the project's own CI has run for merge requests, or for branches other than the target. */
    boolean areExpected(String target) {
        return Stream.of("source=merge_request_event&per_page=1", "source=push&scope=branches&per_page=2")
                .map(filter -> project.api().get(project.path() + "/pipelines?" + filter, 403))
                .filter(RestClient.Response::ok)
                .anyMatch(list -> list.rows().stream()
                        .anyMatch(pipeline -> !pipeline.path("ref").asText().equals(target)));
    }
}
