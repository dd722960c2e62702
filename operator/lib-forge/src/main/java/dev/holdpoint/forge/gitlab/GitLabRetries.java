package dev.holdpoint.forge.gitlab;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.ports.forge.Forge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Retries a pipeline once if Holdpoint's commit without edits has cancelled a required job that the new pipeline omits. No pipeline
 * would run that job otherwise; see {@link GitLabOmittedJobs}.
 */
final class GitLabRetries {
    /** GitLab creates and cancels pipelines in the background, so a push is examined after each of these times. */
    private static final List<Duration> DELAYS =
            List.of(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(5));

    private final GitLabProject project;
    private final GitLabPipelines pipelines;
    private final Clock clock;
    private final Map<String, Replaced> byNewHead = new ConcurrentHashMap<>();

    private record Replaced(Forge.PullRequest before, List<Instant> due) {}

    GitLabRetries(GitLabProject project, Clock clock) {
        this.project = project;
        this.pipelines = new GitLabPipelines(project);
        this.clock = clock;
    }

    void watch(Forge.PullRequest before, String pushed) {
        byNewHead.putIfAbsent(
                pushed,
                new Replaced(before, DELAYS.stream().map(clock.instant()::plus).toList()));
    }

    synchronized void follow() {
        Instant now = clock.instant();
        byNewHead.values().removeIf(it -> it.due().isEmpty());
        Map.copyOf(byNewHead).forEach((pushed, replaced) -> {
            if (!now.isBefore(replaced.due().getFirst())) {
                byNewHead.put(
                        pushed,
                        new Replaced(
                                replaced.before(),
                                replaced.due().stream().filter(now::isBefore).toList()));
                if (examine(replaced.before(), pushed)) {
                    byNewHead.remove(pushed);
                }
            }
        });
    }

    /** Returns false while GitLab may still cancel a job. */
    private boolean examine(Forge.PullRequest before, String pushed) {
        Optional<JsonNode> earlier = pipelines
                .at(before, before.headCommit())
                .filter(it -> it.path("source").asText().equals("push"));
        if (earlier.isEmpty()) {
            return true;
        }
        Optional<JsonNode> later = pipelines.at(before, pushed);
        if (later.isEmpty()) {
            return false;
        }
        Set<String> repeated = jobs(later.get()).stream()
                .map(job -> JsonFields.text(job, "/name"))
                .collect(Collectors.toSet());
        List<JsonNode> jobs = jobs(earlier.get());
        List<JsonNode> omitted = jobs.stream()
                .filter(job -> !repeated.contains(JsonFields.text(job, "/name"))
                        && GitLabRules.job(job).isPresent())
                .toList();
        if (omitted.stream().noneMatch(GitLabRetries::isCancelled)
                || jobs.stream().anyMatch(job -> job.path("status").asText().equals("canceling"))) {
            return omitted.isEmpty();
        }
        // A retry starts all cancelled jobs, and a person may have stopped one on purpose before the push.
        Instant started = JsonFields.time(later.get(), "/created_at");
        if (jobs.stream()
                .filter(GitLabRetries::isCancelled)
                .allMatch(job -> job.hasNonNull("finished_at")
                        && !JsonFields.time(job, "/finished_at").isBefore(started))) {
            project.api()
                    .send(
                            "POST",
                            project.path() + "/pipelines/" + JsonFields.number(earlier.get(), "/id") + "/retry",
                            null,
                            403,
                            404);
        }
        return true;
    }

    private List<JsonNode> jobs(JsonNode pipeline) {
        return pipelines.otherJobs(pipeline).orElse(List.of());
    }

    private static boolean isCancelled(JsonNode job) {
        return job.path("status").asText().equals("canceled");
    }
}
