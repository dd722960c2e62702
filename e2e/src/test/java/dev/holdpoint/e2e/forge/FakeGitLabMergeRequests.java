package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLab.PROJECT;
import static dev.holdpoint.e2e.forge.FakeGitLab.error;
import static dev.holdpoint.e2e.forge.FakeGitLabJson.object;
import static dev.holdpoint.e2e.forge.FakeGitLabJson.user;
import static dev.holdpoint.e2e.forge.FakeGitLabJson.with;

import dev.holdpoint.e2e.forge.FakeGitLab.Call;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.gitlab4j.api.models.Label;
import org.gitlab4j.api.models.MergeRequest;
import org.gitlab4j.api.models.MergeRequestVersion;
import org.gitlab4j.api.models.Note;

/** The endpoints of {@link FakeGitLab} for merge requests, their notes and their approvals. */
final class FakeGitLabMergeRequests {
    private static final int MAX_TITLE = 255;
    private static final int MAX_NOTE = 1_000_000;

    private final FakeGitLab gitlab;
    private final FakeGitLabProject project;
    private final FakeGitLabMerges merges;

    FakeGitLabMergeRequests(FakeGitLab gitlab) {
        this.gitlab = gitlab;
        this.project = gitlab.project;
        this.merges = new FakeGitLabMerges(gitlab);
    }

    void addRoutes() {
        gitlab.route("GET " + PROJECT + "/merge_requests", MergeRequest.class, this::list);
        gitlab.route("POST " + PROJECT + "/merge_requests", MergeRequest.class, this::create);
        gitlab.route(
                "GET " + PROJECT + "/repository/commits/([0-9a-f]+)/merge_requests",
                MergeRequest.class,
                call -> gitlab.page(
                        call,
                        project.mergeRequests.values().stream()
                                .filter(it -> project.git.contains(it.latest().head(), call.part(1))
                                        && !project.git.contains(it.latest().base(), call.part(1)))
                                .map(this::row)
                                .toList()));
        gitlab.route("POST " + PROJECT + "/labels", Label.class, this::createLabel);
        route("GET", "", MergeRequest.class, (call, request) -> Response.json(200, whole(request)));
        route("PUT", "", MergeRequest.class, this::update);
        route(
                "PUT",
                "/merge",
                MergeRequest.class,
                (call, request) -> merges.merge(call, request).orElseGet(() -> Response.json(200, whole(request))));
        route("GET", "/approvals", MergeRequest.class, (call, request) -> approvals(request));
        route("PUT", "/reset_approvals", MergeRequest.class, this::resetApprovals);
        route("GET", "/versions", MergeRequestVersion.class, this::versions);
        route("GET", "/notes", Note.class, this::notes);
        route("POST", "/notes", Note.class, this::createNote);
        route("(?:GET|PUT)", "/notes/([0-9]+)", Note.class, this::oneNote);
    }

    private void route(
            String method, String rest, Class<?> model, BiFunction<Call, FakeMergeRequest, Response> handler) {
        gitlab.route(
                method + " " + PROJECT + "/merge_requests/([0-9]+)" + rest,
                model,
                call -> Optional.ofNullable(project.mergeRequests.get(Long.parseLong(call.part(1))))
                        .map(request -> handler.apply(call, request))
                        .orElseGet(() -> error(404, "404 Not found")));
    }

    private Map<String, Object> row(FakeMergeRequest request) {
        return FakeGitLabJson.mergeRequest(request, gitlab.server.url() + "/" + FakeGitLabProject.PATH);
    }

    /** Lists leave these fields out, or have outdated values in them. */
    private Map<String, Object> whole(FakeMergeRequest request) {
        return with(
                row(request),
                "detailed_merge_status",
                merges.status(request),
                "has_conflicts",
                merges.conflicts(request),
                "blocking_discussions_resolved",
                !merges.isBlockedByThread(request),
                "diverged_commits_count",
                merges.isBehind(request) ? 1 : 0,
                "head_pipeline",
                gitlab.pipelines.shownBy(request).map(gitlab.pipelines::json).orElse(null),
                "diff_refs",
                object(
                        "base_sha",
                        request.latest().base(),
                        "head_sha",
                        request.latest().head()));
    }

    private static <T> Comparator<T> order(Call call, Function<T, Instant> created, Function<T, Instant> updated) {
        Comparator<T> order = Comparator.comparing(call.allows("order_by", "created_at") ? created : updated);
        return call.allows("sort", "desc") ? order.reversed() : order;
    }

    private Response list(Call call) {
        Instant after = call.query("updated_after").map(Instant::parse).orElse(Instant.MIN);
        return gitlab.page(
                call,
                project.mergeRequests.values().stream()
                        .filter(it -> call.allows("state", "all") || call.allows("state", it.state))
                        .filter(it ->
                                call.allows("source_branch", it.source) && call.allows("target_branch", it.target))
                        .filter(it -> !it.updated.isBefore(after))
                        .sorted(order(call, (FakeMergeRequest it) -> it.created, it -> it.updated))
                        .map(this::row)
                        .toList());
    }

    private Response create(Call call) {
        String source = call.field("source_branch").orElseThrow();
        String target = call.field("target_branch").orElseThrow();
        String title = call.field("title").orElseThrow();
        if (title.length() > MAX_TITLE) {
            return error(400, object("title", List.of("is too long (maximum is 255 characters)")));
        }
        if (project.head(source).isEmpty()) {
            return error(400, object("source_branch", List.of("does not exist")));
        }
        if (project.mergeRequests.values().stream()
                .anyMatch(it -> it.isOpen() && !it.fork && it.source.equals(source) && it.target.equals(target))) {
            return error(409, List.of("Another open merge request already exists for this source branch"));
        }
        String description = call.field("description").orElse("");
        return Response.json(201, whole(project.open(call.account(), source, target, title, description)));
    }

    private Response update(Call call, FakeMergeRequest request) {
        call.field("title").ifPresent(title -> request.title = title);
        call.field("description").ifPresent(text -> project.describe(request, call.account(), text));
        call.field("remove_labels").ifPresent(names -> request.labels.removeAll(List.of(names.split(",", -1))));
        call.field("add_labels").ifPresent(names -> request.labels.addAll(List.of(names.split(",", -1))));
        if (call.field("reviewer_ids").isPresent()) {
            request.reviewers.clear();
            call.request()
                    .json()
                    .path("reviewer_ids")
                    .valueStream()
                    .limit(project.premium ? Long.MAX_VALUE : 1)
                    .flatMap(id -> project.members.keySet().stream().filter(member -> member.id == id.asLong()))
                    .forEach(request.reviewers::add);
        }
        boolean closes = call.field("state_event").equals(Optional.of("close")) && request.isOpen();
        project.setState(request, closes ? "closed" : request.state);
        return Response.json(200, whole(request));
    }

    private Response createLabel(Call call) {
        String name = call.field("name").orElseThrow();
        String color = call.field("color").orElseThrow();
        if (!color.matches("#\\p{XDigit}{6}")) {
            return error(400, object("color", List.of("must be a valid color code")));
        }
        return project.labelColors.putIfAbsent(name, color) == null
                ? Response.json(201, object("id", project.nextId(), "name", name, "color", color))
                : error(409, "Label already exists");
    }

    private Response approvals(FakeMergeRequest request) {
        boolean timed = gitlab.version.compareTo("18.5") >= 0;
        List<Map<String, Object>> approvals = request.approvals.entrySet().stream()
                .map(it -> timed
                        ? object(
                                "user",
                                user(it.getKey()),
                                "approved_at",
                                it.getValue().given())
                        : object("user", user(it.getKey())))
                .toList();
        Map<String, Object> free = object("approved_by", approvals);
        return Response.json(
                200,
                project.premium
                        ? with(
                                free,
                                "approvals_required",
                                project.requiredApprovals,
                                "approvals_left",
                                merges.approvalsLeft(request))
                        : free);
    }

    /** Leaves no note, and does not move {@code updated_at}. */
    private Response resetApprovals(Call call, FakeMergeRequest request) {
        if (!call.account().bot) {
            return error(401, "401 Unauthorized");
        }
        request.approvals.clear();
        return Response.json(202, 202);
    }

    private Response versions(Call call, FakeMergeRequest request) {
        return gitlab.page(
                call,
                request.versions.reversed().stream()
                        .map(FakeGitLabJson::version)
                        .toList());
    }

    private Response notes(Call call, FakeMergeRequest request) {
        return gitlab.page(
                call,
                request.notes.stream()
                        .filter(note -> call.allows("activity_filter", note.system ? "only_activity" : "only_comments"))
                        .sorted(order(call, (FakeMergeRequest.Note note) -> note.created, note -> note.updated))
                        .map(FakeGitLabJson::note)
                        .toList());
    }

    private Response createNote(Call call, FakeMergeRequest request) {
        String body = call.field("body").orElseThrow();
        return body.length() > MAX_NOTE
                ? error(400, "400 Bad request - Note {:note=>[\"is too long\"]}")
                : Response.json(201, FakeGitLabJson.note(project.comment(request, call.account(), body)));
    }

    private Response oneNote(Call call, FakeMergeRequest request) {
        Optional<FakeMergeRequest.Note> found = request.note(Long.parseLong(call.part(2)));
        if (found.isEmpty()) {
            return error(404, "404 Not found");
        }
        FakeMergeRequest.Note note = found.get();
        if (call.request().method().equals("PUT")) {
            if (note.system
                    || (note.author.id != call.account().id && gitlab.role(call.account()) < FakeGitLab.MAINTAINER)) {
                return error(403, "403 Forbidden");
            }
            project.edit(request, note, call.account(), call.field("body").orElseThrow());
        }
        return Response.json(200, FakeGitLabJson.note(note));
    }
}
