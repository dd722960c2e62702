package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitHubCall.REPO;
import static dev.holdpoint.e2e.forge.FakeGitLab.PROJECT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeGitHubCall.Route;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.gitlab4j.api.models.Issue;

/** The issues of a fake GitHub or GitLab. */
final class FakeIssues {
    /** On GitHub, issues and pull requests share their numbers. */
    private static final long FIRST_NUMBER = 9001;

    private final FakeForgeServer server;
    private final List<Stored> all = new ArrayList<>();

    private static final class Stored {
        long number;
        Account author;
        String title;
        String body;
        boolean open = true;
    }

    FakeIssues(FakeForgeServer server) {
        this.server = server;
    }

    private Stored create(Account author, String title, String body) {
        Stored issue = new Stored();
        issue.number = FIRST_NUMBER + all.size();
        issue.author = author;
        issue.title = title;
        issue.body = body;
        all.add(issue);
        return issue;
    }

    private Response on(long number, Function<Stored, Response> handler) {
        return all.stream()
                .filter(issue -> issue.number == number)
                .findFirst()
                .map(handler)
                .orElseGet(FakeGitHubCall::notFound);
    }

    List<Route> gitHubRoutes() {
        String one = REPO + "/issues/{issue_number}";
        return List.of(
                new Route("GET", REPO + "/issues", "issues:read", this::listOnGitHub),
                new Route("POST", REPO + "/issues", "issues:write", this::createOnGitHub),
                new Route("GET", one, "issues:read", call -> on(call.id(), it -> Response.json(200, gitHub(it)))),
                new Route(
                        "PATCH",
                        one,
                        "issues:write",
                        call -> on(call.id(), issue -> {
                            issue.body = call.body().path("body").asText();
                            issue.open = call.body().path("state").asText().equals("open");
                            return Response.json(200, gitHub(issue));
                        })));
    }

    private Response listOnGitHub(FakeGitHubCall call) {
        return call.page(
                all.stream()
                        .filter(it -> it.open == call.query("state", "open").equals("open"))
                        .filter(it -> call.query("creator", it.author.login).equals(it.author.login))
                        .toList(),
                this::gitHub);
    }

    private Response createOnGitHub(FakeGitHubCall call) {
        Stored issue = create(
                call.account(),
                call.body().path("title").asText(),
                call.body().path("body").asText());
        return Response.json(201, gitHub(issue));
    }

    private ObjectNode gitHub(Stored issue) {
        return FakeGitHubJson.object()
                .put("number", issue.number)
                .put("html_url", server.url() + "/" + FakeGitHubState.PATH + "/issues/" + issue.number)
                .put("state", issue.open ? "open" : "closed")
                .put("title", issue.title)
                .put("body", issue.body)
                .set("user", FakeGitHubJson.user(issue.author));
    }

    void addRoutes(FakeGitLab gitlab) {
        String issues = PROJECT + "/issues";
        gitlab.route(
                "GET " + issues,
                Issue.class,
                call -> gitlab.page(
                        call,
                        all.stream()
                                .filter(it -> call.allows("state", it.open ? "opened" : "closed"))
                                .filter(it -> call.allows("author_id", Long.toString(it.author.id)))
                                .map(this::gitLab)
                                .toList()));
        gitlab.route("POST " + issues, Issue.class, call -> {
            Stored issue = create(
                    call.account(),
                    call.field("title").orElseThrow(),
                    description(call).orElse(""));
            return Response.json(201, gitLab(issue));
        });
        gitlab.route(
                "(?:GET|PUT) " + issues + "/([0-9]+)",
                Issue.class,
                call -> on(Long.parseLong(call.part(1)), issue -> {
                    if (call.request().method().equals("PUT")) {
                        issue.body = description(call).orElse(issue.body);
                        issue.open =
                                call.field("state_event").map("reopen"::equals).orElse(issue.open);
                    }
                    return Response.json(200, gitLab(issue));
                }));
    }

    /** GitLab runs and removes quick actions, and white space at the end. */
    private static Optional<String> description(FakeGitLab.Call call) {
        return call.field("description")
                .map(text -> text.replaceAll("(?m)^/.*\n?", "").stripTrailing());
    }

    private Map<String, Object> gitLab(Stored issue) {
        return FakeGitLabJson.object(
                "iid",
                issue.number,
                "web_url",
                server.url() + "/" + FakeGitLabProject.PATH + "/-/issues/" + issue.number,
                "state",
                issue.open ? "opened" : "closed",
                "title",
                issue.title,
                "description",
                issue.body,
                "author",
                FakeGitLabJson.user(issue.author));
    }
}
