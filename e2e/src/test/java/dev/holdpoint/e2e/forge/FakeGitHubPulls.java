package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitHubCall.REPO;
import static dev.holdpoint.e2e.forge.FakeGitHubCall.invalid;
import static dev.holdpoint.e2e.forge.FakeGitHubCall.notFound;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitHubCall.Route;
import dev.holdpoint.e2e.forge.FakeGitHubState.Comment;
import dev.holdpoint.e2e.forge.FakeGitHubState.Pull;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The fake GitHub's operations on pull requests, comments and labels. */
record FakeGitHubPulls(FakeGitHubState state, FakeGitHubJson json) {
    private static final String READ = "pull_requests:read";
    private static final String WRITE = "pull_requests:write";
    private static final String PULL = REPO + "/pulls/{pull_number}";
    private static final String ISSUE = REPO + "/issues/{issue_number}";
    private static final String COMMENT = REPO + "/issues/comments/{comment_id}";
    private static final int MAX_TEXT = 65_536;

    List<Route> routes() {
        return List.of(
                new Route("GET", REPO + "/pulls", READ, this::list),
                new Route("POST", REPO + "/pulls", WRITE, this::open),
                new Route("GET", PULL, READ, onPull((call, pull) -> Response.json(200, json.pull(pull)))),
                new Route("PATCH", PULL, WRITE, onPull(this::update)),
                new Route("PUT", PULL + "/merge", "contents:write", onPull(this::merge)),
                new Route("GET", PULL + "/comments", READ, onPull(this::lineComments)),
                new Route(
                        "GET",
                        PULL + "/reviews",
                        READ,
                        onPull((call, pull) -> call.page(pull.reviews, FakeGitHubJson::review))),
                new Route("GET", PULL + "/commits", READ, onPull(this::commits)),
                new Route("POST", PULL + "/requested_reviewers", WRITE, onPull(this::requestReviews)),
                new Route("GET", REPO + "/issues/comments", READ, this::allComments),
                new Route(
                        "GET", COMMENT, READ, onComment((call, comment) -> Response.json(200, json.comment(comment)))),
                new Route("PATCH", COMMENT, WRITE, onComment(this::edit)),
                new Route(
                        "GET",
                        ISSUE + "/events",
                        READ,
                        onPull((call, pull) -> call.page(
                                pull.reviews.stream()
                                        .filter(review -> review.dismissed != null)
                                        .toList(),
                                FakeGitHubJson::dismissal))),
                new Route("GET", ISSUE + "/comments", READ, onPull(this::comments)),
                new Route("POST", ISSUE + "/comments", WRITE, onPull(this::comment)),
                new Route("POST", REPO + "/labels", WRITE, this::createLabel),
                new Route("POST", ISSUE + "/labels", WRITE, onPull(this::addLabels)),
                new Route("DELETE", ISSUE + "/labels/{name}", WRITE, onPull(this::removeLabel)));
    }

    private Function<FakeGitHubCall, Response> onPull(BiFunction<FakeGitHubCall, Pull, Response> handler) {
        return call ->
                state.pull(call.id()).map(pull -> handler.apply(call, pull)).orElseGet(FakeGitHubCall::notFound);
    }

    private Function<FakeGitHubCall, Response> onComment(BiFunction<FakeGitHubCall, Comment, Response> handler) {
        return call ->
                state.comment(call.id()).map(it -> handler.apply(call, it)).orElseGet(FakeGitHubCall::notFound);
    }

    private Response list(FakeGitHubCall call) {
        String wanted = call.query("state", "open");
        Stream<Pull> pulls = state.pulls.stream()
                .filter(pull -> wanted.equals("all") || wanted.equals("open") == pull.open)
                .filter(pull -> call.query("base", pull.base).equals(pull.base))
                .filter(pull -> call.query("head", label(pull)).equals(label(pull)));
        return call.page(sorted(call, pulls, pull -> pull.created, pull -> pull.updated, "desc"), json::listedPull);
    }

    private static String label(Pull pull) {
        return pull.source.split("/")[0] + ":" + pull.head;
    }

    private static <T> List<T> sorted(
            FakeGitHubCall call,
            Stream<T> rows,
            Function<T, Instant> created,
            Function<T, Instant> updated,
            String direction) {
        List<T> sorted = rows.sorted(
                        Comparator.comparing(call.query("sort", "created").equals("updated") ? updated : created))
                .toList();
        return call.query("direction", direction).equals("desc") ? sorted.reversed() : sorted;
    }

    private Response open(FakeGitHubCall call) {
        JsonNode body = call.body();
        String head = body.path("head").asText();
        String base = body.path("base").asText();
        Optional<String> commit = state.git.at(FakeGitHubState.HEADS + head);
        Optional<String> target = state.git.at(FakeGitHubState.HEADS + base);
        if (commit.isEmpty() || target.isEmpty() || state.git.contains(target.get(), commit.get())) {
            return invalid("No commits between " + base + " and " + head);
        }
        if (state.pulls.stream()
                .anyMatch(it -> it.open && !it.isFork() && it.head.equals(head) && it.base.equals(base))) {
            return invalid("A pull request already exists for " + FakeGitHubState.OWNER + ":" + head + ".");
        }
        if (body.path("title").asText().length() > 256 || isTooLong(call)) {
            return invalid("title or body is too long");
        }
        Pull pull = state.open(
                call.account(),
                FakeGitHubState.PATH,
                head,
                base,
                body.path("title").asText(),
                body.path("body").asText());
        pull.draft = body.path("draft").asBoolean();
        return Response.json(201, json.pull(pull));
    }

    private static boolean isTooLong(FakeGitHubCall call) {
        return call.body().path("body").asText().codePoints().count() > MAX_TEXT;
    }

    private Response merge(FakeGitHubCall call, Pull pull) {
        JsonNode body = call.body();
        if (!body.path("sha").asText(pull.commit).equals(pull.commit)) {
            return FakeGitHubCall.error(409, "Head branch was modified. Review and try the merge again.");
        }
        String method = body.path("merge_method").asText("merge");
        return new FakeGitHubRules(state)
                .refusal(pull, call.account(), method)
                .map(why -> FakeGitHubCall.error(405, why))
                .orElseGet(() -> {
                    String message = body.path("commit_title").asText() + "\n\n"
                            + body.path("commit_message").asText();
                    return Response.json(
                            200, Map.of("merged", true, "sha", state.merge(pull, call.account(), method, message)));
                });
    }

    private Response lineComments(FakeGitHubCall call, Pull pull) {
        return call.page(
                pull.reviews.stream()
                        .flatMap(review -> review.lines.stream().map(line -> FakeGitHubJson.lineComment(review, line)))
                        .toList(),
                row -> row);
    }

    private Response update(FakeGitHubCall call, Pull pull) {
        pull.title = call.body().path("title").asText(pull.title);
        pull.body = call.body().path("body").asText(pull.body);
        pull.updated = state.now();
        if (pull.open && call.body().path("state").asText().equals("closed")) {
            state.close(pull, Optional.empty());
        }
        return Response.json(200, json.pull(pull));
    }

    /** The fake links no e-mail address to an account, and credits the head commit to the pull request's author. */
    private Response commits(FakeGitHubCall call, Pull pull) {
        return call.page(
                List.of(pull.commit), commit -> Map.of("sha", commit, "author", FakeGitHubJson.user(pull.author)));
    }

    private Response requestReviews(FakeGitHubCall call, Pull pull) {
        List<String> names = call.body()
                .path("reviewers")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        List<Account> accounts = state.collaborators.keySet().stream()
                .filter(account -> names.contains(account.login) && !account.equals(pull.author))
                .toList();
        if (accounts.size() < names.size()) {
            return invalid("Reviews may only be requested from collaborators other than the author.");
        }
        pull.requested.addAll(accounts);
        pull.updated = state.now();
        return Response.json(201, json.listedPull(pull));
    }

    private Response allComments(FakeGitHubCall call) {
        return call.page(
                sorted(call, state.comments.stream(), it -> it.created, it -> it.updated, "asc"), json::comment);
    }

    private Response comments(FakeGitHubCall call, Pull pull) {
        return call.page(
                state.comments.stream().filter(it -> it.pull.equals(pull)).toList(), json::comment);
    }

    private Response comment(FakeGitHubCall call, Pull pull) {
        return isTooLong(call)
                ? invalid("Body is too long (maximum is 65536 characters)")
                : Response.json(
                        201,
                        json.comment(state.comment(
                                pull, call.account(), call.body().path("body").asText())));
    }

    private Response edit(FakeGitHubCall call, Comment comment) {
        if (isTooLong(call)) {
            return invalid("Body is too long (maximum is 65536 characters)");
        }
        state.edit(comment, call.body().path("body").asText());
        return Response.json(200, json.comment(comment));
    }

    private Response createLabel(FakeGitHubCall call) {
        String name = call.body().path("name").asText();
        String color = call.body().path("color").asText();
        return !color.matches("[0-9a-f]{6}") || state.labels.putIfAbsent(name, color) != null
                ? invalid("the colour is invalid, or the label already exists")
                : Response.json(201, json.label(name));
    }

    private Response addLabels(FakeGitHubCall call, Pull pull) {
        for (JsonNode name : call.body().path("labels")) {
            state.labels.putIfAbsent(name.asText(), "ededed");
            pull.labels.add(name.asText());
        }
        return labelsChanged(pull);
    }

    private Response removeLabel(FakeGitHubCall call, Pull pull) {
        return pull.labels.remove(call.parameters().getLast()) ? labelsChanged(pull) : notFound();
    }

    private Response labelsChanged(Pull pull) {
        pull.updated = state.now();
        return Response.json(200, pull.labels.stream().map(json::label).toList());
    }
}
