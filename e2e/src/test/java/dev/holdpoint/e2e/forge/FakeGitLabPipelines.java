package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLab.PROJECT;
import static dev.holdpoint.e2e.forge.FakeGitLab.error;
import static dev.holdpoint.e2e.forge.FakeGitLabJson.object;

import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitLab.Call;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import dev.holdpoint.ports.forge.Forge;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.gitlab4j.api.models.Commit;
import org.gitlab4j.api.models.CommitStatus;
import org.gitlab4j.api.models.Pipeline;

/** The commit statuses of {@link FakeGitLab}, after GitLab's {@code Ci::CreateCommitStatusService}. */
final class FakeGitLabPipelines {
    private static final int MAX_TEXT = 255;

    /** Another request holds the commit's lock, so the next status gets a 409. */
    volatile boolean locked;

    private final FakeGitLab gitlab;

    /** Whether the project's CI runs on a merge of each merge request into its target. */
    boolean mergedResults;

    /** The jobs with {@code changes}. With any, CI runs branch pipelines, which omit them after a push that edits no file. */
    Set<String> onChanges = Set.of();

    /** The jobs of the project's own CI that must pass. */
    private List<String> required = List.of();

    private final TreeMap<Long, Run> pipelines = new TreeMap<>();

    /** @param head differs from {@code sha} in a merged results pipeline */
    record Run(long id, String sha, String head, String ref, String source, Instant created) {}

    private final List<Job> jobs = new ArrayList<>();

    record Job(
            long id,
            long pipeline,
            Account author,
            String name,
            String state,
            String description,
            String link,
            Instant updated) {}

    FakeGitLabPipelines(FakeGitLab gitlab) {
        this.gitlab = gitlab;
        gitlab.project.onNewHead = this::startFor;
    }

    void addRoutes() {
        gitlab.route("POST " + PROJECT + "/statuses/([0-9a-f]+)", CommitStatus.class, this::create);
        gitlab.route("POST " + PROJECT + "/pipelines/([0-9]+)/retry", Pipeline.class, call -> {
            Run run = pipelines.get(Long.valueOf(call.part(1)));
            move(run, Set.of("failed", "canceled"), "pending");
            return Response.json(201, json(run));
        });
        gitlab.route(
                "GET " + PROJECT + "/repository/commits/([0-9a-f]+)/statuses",
                CommitStatus.class,
                call -> gitlab.project.git.has(call.part(1))
                        ? gitlab.page(
                                call,
                                jobs.stream()
                                        .filter(job -> pipelines
                                                .get(job.pipeline())
                                                .sha()
                                                .equals(call.part(1)))
                                        .filter(job -> call.allows("pipeline_id", String.valueOf(job.pipeline())))
                                        .filter(job -> call.allows("name", job.name()))
                                        .map(this::json)
                                        .toList())
                        : error(404, "404 Commit Not Found"));
        gitlab.route(
                "GET " + PROJECT + "/pipelines",
                Pipeline.class,
                call -> gitlab.page(
                        call,
                        pipelines.descendingMap().values().stream()
                                .filter(run -> call.allows("sha", run.sha()) && call.allows("source", run.source()))
                                .map(this::json)
                                .toList()));
        gitlab.route(
                "GET " + PROJECT + "/repository/commits/([0-9a-f]+)",
                Commit.class,
                call -> Response.json(
                        200,
                        object(
                                "parent_ids",
                                gitlab.project
                                        .git
                                        .git("rev-parse", call.part(1) + "^@")
                                        .lines()
                                        .toList())));
    }

    /** From now on the project's CI starts these jobs for each head of a merge request. */
    void configure(List<String> names) {
        required = names;
        gitlab.project.mergeRequests.values().stream()
                .filter(FakeMergeRequest::isOpen)
                .forEach(this::startFor);
    }

    private void startFor(FakeMergeRequest request) {
        if (!required.isEmpty()) {
            String head = request.latest().head();
            String sha = mergedResults
                    ? gitlab.project.git.mergeCommit(
                            gitlab.project.head(request.target).orElseThrow(), head, "Merge")
                    : head;
            long id = !onChanges.isEmpty()
                    ? start(head, head, request.source, "push")
                    : start(
                            sha,
                            head,
                            "refs/merge-requests/" + request.iid + (mergedResults ? "/merge" : "/head"),
                            "merge_request_event");
            required.stream()
                    .filter(name -> !onChanges.contains(name) || editsFiles(request))
                    .forEach(name -> put(id, gitlab.server.account(HostedRepository.BOT), name, "pending", "", ""));
            cancelRedundant(pipelines.get(id));
        }
    }

    /** A new pipeline cancels the ref's pipelines for earlier commits. All jobs here are interruptible. */
    private void cancelRedundant(Run newest) {
        pipelines.values().stream()
                .filter(run -> run.ref().equals(newest.ref()) && !run.head().equals(newest.head()))
                .forEach(run -> move(run, Set.of("pending", "running"), "canceled"));
    }

    private void move(Run run, Set<String> from, String to) {
        jobs(run.id()).stream()
                .filter(job -> required.contains(job.name()) && from.contains(job.state()))
                .forEach(job -> put(run.id(), job.author(), job.name(), to, "", ""));
    }

    private boolean editsFiles(FakeMergeRequest request) {
        int pushes = request.versions.size();
        return pushes == 1
                || !gitlab.project
                        .git
                        .git(
                                "diff",
                                "--name-only",
                                request.versions.get(pushes - 2).head(),
                                request.latest().head())
                        .isEmpty();
    }

    /** Starts a branch pipeline, as the project's own CI does. */
    long start(String commit) {
        return start(commit, commit, branchOf(commit).orElse("deleted"), "push");
    }

    long start(String sha, String head, String ref, String source) {
        long id = gitlab.project.nextId();
        pipelines.put(id, new Run(id, sha, head, ref, source, gitlab.server.now()));
        return id;
    }

    private Optional<String> branchOf(String commit) {
        return gitlab.project
                .git
                .git("branch", "--format=%(refname:short)", "--contains", commit)
                .lines()
                .findFirst();
    }

    /** A job of the project's own CI changes its state. */
    void report(String commit, String name, String state) {
        put(
                shownFor(commit).orElseGet(() -> start(commit)),
                gitlab.server.account(HostedRepository.BOT),
                name,
                state,
                "",
                "");
    }

    Optional<Long> newest(String commit) {
        return pipelines.descendingMap().values().stream()
                .filter(run -> run.sha().equals(commit))
                .map(Run::id)
                .findFirst();
    }

    /** The pipeline of the merge request with this head, or else the commit's newest. */
    Optional<Long> shownFor(String commit) {
        return gitlab.project.mergeRequests.values().stream()
                .flatMap(request -> forHead(request, commit).stream())
                .map(Run::id)
                .findFirst()
                .or(() -> newest(commit));
    }

    /** {@code head_pipeline}, which stays that of an earlier head until the new one has a pipeline. */
    Optional<Run> shownBy(FakeMergeRequest request) {
        return request.versions.reversed().stream()
                .flatMap(version -> forHead(request, version.head()).stream())
                .findFirst();
    }

    /** PipelinesForMergeRequestFinder: a merge request's own pipelines go before those of its branch, whatever their age. */
    private Optional<Run> forHead(FakeMergeRequest request, String head) {
        String own = "refs/merge-requests/" + request.iid + "/";
        return pipelines.values().stream()
                .filter(run -> run.head().equals(head)
                        && (run.ref().startsWith(own) || run.ref().equals(request.source)))
                .max(Comparator.comparing((Run run) -> run.ref().startsWith(own))
                        .thenComparingLong(Run::id));
    }

    String status(Run run) {
        List<Job> all = jobs(run.id());
        if (all.isEmpty()
                || all.stream().anyMatch(job -> Set.of("pending", "running").contains(job.state()))) {
            return all.isEmpty() ? "skipped" : "running";
        }
        return all.stream().allMatch(job -> job.state().equals("success") || mayFail(job)) ? "success" : "failed";
    }

    private boolean mayFail(Job job) {
        return !job.name().equals(Forge.STATUS_NAME) && !required.contains(job.name());
    }

    Map<String, Object> json(Run run) {
        return object(
                "id",
                run.id(),
                "project_id",
                FakeGitLabProject.ID,
                "sha",
                run.sha(),
                "ref",
                run.ref(),
                "source",
                run.source(),
                "created_at",
                run.created().toString(),
                "status",
                status(run));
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
        Optional<Run> matching = pipelines.descendingMap().values().stream()
                .filter(run -> run.sha().equals(commit))
                .filter(run -> call.field("ref").map(run.ref()::equals).orElse(true))
                .filter(run -> call.field("pipeline_id")
                        .map(String.valueOf(run.id())::equals)
                        .orElse(true))
                .findFirst();
        if (matching.isEmpty() && call.field("pipeline_id").isPresent()) {
            return error(404, "404 Pipeline for pipeline_id, sha and ref Not Found");
        }
        Optional<String> ref =
                call.field("ref").or(() -> matching.map(Run::ref)).or(() -> branchOf(commit));
        if (ref.isEmpty()) {
            return error(404, "404 References for commit Not Found");
        }
        long pipeline = matching.map(Run::id).orElseGet(() -> start(commit, commit, ref.get(), "external"));
        Optional<Job> before =
                jobs(pipeline).stream().filter(job -> job.name().equals(name)).findFirst();
        if (state.equals("pending")
                && before.filter(job -> job.author().id == call.account().id
                                && job.state().equals("pending"))
                        .isPresent()) {
            return error(
                    400, "Cannot transition status via :enqueue from :pending (Reason(s): Status cannot transition)");
        }
        return Response.json(201, json(put(pipeline, call.account(), name, state, description, link)));
    }

    private Job put(long pipeline, Account author, String name, String state, String description, String link) {
        jobs.removeIf(job -> job.pipeline() == pipeline && job.name().equals(name));
        jobs.add(new Job(
                gitlab.project.nextId(), pipeline, author, name, state, description, link, gitlab.server.now()));
        return jobs.getLast();
    }

    private Map<String, Object> json(Job job) {
        return object(
                "allow_failure",
                mayFail(job),
                "id",
                job.id(),
                "pipeline_id",
                job.pipeline(),
                "sha",
                pipelines.get(job.pipeline()).sha(),
                "author",
                FakeGitLabJson.user(job.author()),
                "name",
                job.name(),
                "status",
                job.state(),
                "finished_at",
                Set.of("success", "failed", "canceled").contains(job.state())
                        ? job.updated().toString()
                        : null,
                "description",
                job.description(),
                "target_url",
                job.link());
    }
}
