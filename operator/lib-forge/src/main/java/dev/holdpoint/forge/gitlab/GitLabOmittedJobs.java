package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.UnmetRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the jobs that a commit without edits hides. In a branch pipeline, {@code changes} compares with the previous push, so such a
 * commit's pipeline passes without them. Each job counts with its newest result.
 */
record GitLabOmittedJobs(GitLabProject project) {
    /** @param earlier newest first */
    List<UnmetRule> unmet(Forge.PullRequest pull, List<String> earlier) {
        if (!project.api()
                .get(project.path())
                .body()
                .path("only_allow_merge_if_pipeline_succeeds")
                .asBoolean()) {
            return List.of();
        }
        GitLabPipelines pipelines = new GitLabPipelines(project);
        Set<String> seen = new HashSet<>();
        List<UnmetRule> unmet = new ArrayList<>();
        for (String commit :
                Stream.concat(Stream.of(pull.headCommit()), earlier.stream()).toList()) {
            boolean head = commit.equals(pull.headCommit());
            Optional<JsonNode> pipeline = head
                    ? pipelines.current(project.api()
                            .get(project.mergeRequest(pull.number()))
                            .body())
                    : pipelines.at(pull, commit);
            List<JsonNode> jobs = pipeline.flatMap(pipelines::otherJobs).orElse(List.of());
            if (!head) {
                unmet.addAll(omitted(jobs, seen, commit));
            }
            jobs.forEach(job -> seen.add(JsonFields.text(job, "/name")));
            // A merge request pipeline compares with the target branch, so it omits nothing.
            if (!jobs.isEmpty() && GitLabPipelines.isOfMergeRequest(pipeline.orElseThrow(), pull)) {
                break;
            }
        }
        return unmet;
    }

    /** A job that was skipped because another one failed has checked nothing. */
    private static List<UnmetRule> omitted(List<JsonNode> jobs, Set<String> seen, String commit) {
        boolean stopped = jobs.stream()
                .flatMap(job -> GitLabRules.job(job).stream())
                .anyMatch(rule -> rule.kind() == UnmetRule.Kind.CHECK_FAILED);
        return jobs.stream()
                .filter(job -> !seen.contains(JsonFields.text(job, "/name")))
                .flatMap(job -> stopped
                                && JsonFields.text(job, "/status").equals("skipped")
                                && !job.path("allow_failure").asBoolean()
                        ? Stream.of(UnmetRules.skipped(JsonFields.text(job, "/name")))
                        : GitLabRules.job(job).stream())
                .map(rule -> new UnmetRule(
                        rule.kind(),
                        rule.text() + " on commit " + UnmetRules.shortId(commit)
                                + (rule.kind() == UnmetRule.Kind.CHECK_FAILED
                                        ? ", and later pipelines omit it: push a fix, or retry that pipeline"
                                        : "")))
                .toList();
    }
}
