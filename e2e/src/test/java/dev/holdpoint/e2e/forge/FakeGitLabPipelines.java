package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLab.PROJECT;
import static dev.holdpoint.e2e.forge.FakeGitLab.error;
import static dev.holdpoint.e2e.forge.FakeGitLabJson.object;

import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitLab.Call;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.gitlab4j.api.models.CommitStatus;
import org.gitlab4j.api.models.Pipeline;

/** The commit statuses of {@link FakeGitLab}, after GitLab's {@code Ci::CreateCommitStatusService}. */
final class FakeGitLabPipelines {
    private static final int MAX_TEXT = 255;

    /** Another request holds the commit's lock, so the next status gets a 409. */
    volatile boolean locked;

    private final FakeGitLab gitlab;

    /** By id, the commit of each pipeline. */
    private final TreeMap<Long, String> pipelines = new TreeMap<>();

    private final List<Job> jobs = new ArrayList<>();

    record Job(long id, long pipeline, Account author, String name, String state, String description, String link) {}

    FakeGitLabPipelines(FakeGitLab gitlab) {
        this.gitlab = gitlab;
    }

    void addRoutes() {
        gitlab.route("POST " + PROJECT + "/statuses/([0-9a-f]+)", CommitStatus.class, this::create);
        gitlab.route(
                "GET " + PROJECT + "/repository/commits/([0-9a-f]+)/statuses",
                CommitStatus.class,
                call -> gitlab.project.git.has(call.part(1))
                        ? gitlab.page(
                                call,
                                jobs.stream()
                                        .filter(job ->
                                                pipelines.get(job.pipeline()).equals(call.part(1)))
                                        .filter(job -> call.allows("name", job.name()))
                                        .map(FakeGitLabPipelines::json)
                                        .toList())
                        : error(404, "404 Commit Not Found"));
        gitlab.route(
                "GET " + PROJECT + "/pipelines",
                Pipeline.class,
                call -> gitlab.page(
                        call,
                        pipelines.descendingMap().entrySet().stream()
                                .filter(pipeline -> call.allows("sha", pipeline.getValue()))
                                .map(pipeline -> object("id", pipeline.getKey(), "sha", pipeline.getValue()))
                                .toList()));
    }

    /** Starts a pipeline, as the project's own CI does. */
    long start(String commit) {
        long id = gitlab.project.nextId();
        pipelines.put(id, commit);
        return id;
    }

    Optional<Long> newest(String commit) {
        return pipelines.descendingKeySet().stream()
                .filter(id -> pipelines.get(id).equals(commit))
                .findFirst();
    }

    /** The jobs that were not replaced by a later one of the same name. */
    List<Job> jobs(long pipeline) {
        return jobs.stream().filter(job -> job.pipeline() == pipeline).toList();
    }

    private Response create(Call call) {
        String commit = call.part(1);
        String state = call.field("state").orElseThrow();
        String name = call.field("name").orElse("default");
        String description = call.field("description").orElse("");
        String link = call.field("target_url").orElse("");
        if (locked) {
            locked = false;
            return error(409, "Another update to this commit status is in progress");
        }
        if (!Set.of("pending", "running", "success", "failed", "canceled").contains(state)) {
            return Response.json(400, object("error", "state does not have a valid value"));
        }
        if (description.length() > MAX_TEXT || link.length() > MAX_TEXT) {
            return error(400, object("description", List.of("is too long (maximum is 255 characters)")));
        }
        if (newest(commit).isEmpty()
                && gitlab.project.git.git("branch", "--contains", commit).isEmpty()) {
            return error(404, "404 References for commit Not Found");
        }
        long pipeline = call.field("pipeline_id")
                .map(Long::parseLong)
                .or(() -> newest(commit))
                .orElseGet(() -> start(commit));
        Optional<Job> before =
                jobs(pipeline).stream().filter(job -> job.name().equals(name)).findFirst();
        if (state.equals("pending")
                && before.filter(job -> job.author().id == call.account().id
                                && job.state().equals("pending"))
                        .isPresent()) {
            return error(
                    400, "Cannot transition status via :enqueue from :pending (Reason(s): Status cannot transition)");
        }
        before.ifPresent(jobs::remove);
        jobs.add(new Job(gitlab.project.nextId(), pipeline, call.account(), name, state, description, link));
        return Response.json(201, json(jobs.getLast()));
    }

    private static Map<String, Object> json(Job job) {
        return object(
                "id", job.id(),
                "pipeline_id", job.pipeline(),
                "author", FakeGitLabJson.user(job.author()),
                "name", job.name(),
                "status", job.state(),
                "description", job.description(),
                "target_url", job.link());
    }
}
