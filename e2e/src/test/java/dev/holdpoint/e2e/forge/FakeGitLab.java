package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitLabJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Token;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * GitLab with one project, on loopback, built from GitLab's documentation and source. This class has what all endpoints share:
 * tokens, scopes, the rate limit, pages and ETags.
 */
final class FakeGitLab implements AutoCloseable {
    /** Higher than every role. GitLab itself uses 0. */
    static final int NO_ONE = 100;

    static final int REPORTER = 20;
    static final int DEVELOPER = 30;
    static final int MAINTAINER = 40;

    /** The start of a project's routes, by path or by id. */
    static final String PROJECT =
            "/projects/(?:" + FakeGitLabProject.PATH.replace("/", "%2F") + "|" + FakeGitLabProject.ID + ")";

    final FakeForgeServer server;
    final FakeGitLabProject project;
    final FakeGitLabPipelines pipelines;

    volatile String version = "19.4.1";
    volatile int largestPage = 100;
    volatile int requestsPerMinute = 2000;

    private final List<Route> routes = new ArrayList<>();
    private final Map<String, Integer> used = new HashMap<>();

    private record Route(Pattern line, Class<?> model, Function<Call, Response> handler) {}

    /** A request by a valid token. */
    record Call(Request request, Token token, Matcher line) {
        Account account() {
            return token.account();
        }

        /** A group of the route's pattern. */
        String part(int group) {
            return URLDecoder.decode(line.group(group), UTF_8);
        }

        Optional<String> query(String name) {
            return Optional.ofNullable(request.query().get(name));
        }

        /** Whether the query has no such filter, or has it with this value. */
        boolean allows(String filter, String value) {
            return query(filter).map(value::equals).orElse(true);
        }

        Optional<String> field(String name) {
            return Optional.ofNullable(request.json().get(name)).map(value -> value.asText());
        }
    }

    FakeGitLab(Path folder, Instant start, boolean premium) throws IOException {
        server = new FakeForgeServer(folder, start, this::answer);
        project = new FakeGitLabProject(server, premium);
        pipelines = new FakeGitLabPipelines(this);
        new FakeGitLabMergeRequests(this).addRoutes();
        new FakeGitLabSettings(this).addRoutes();
        pipelines.addRoutes();
        new FakeIssues(server).addRoutes(this);
    }

    /** @param line the method and a pattern of the path below {@code /api/v4}
     * @param model gitlab4j's class for the response, or for each of its rows */
    void route(String line, Class<?> model, Function<Call, Response> handler) {
        routes.add(new Route(Pattern.compile(line.replaceFirst(" ", " /api/v4")), model, handler));
    }

    int role(Account account) {
        return project.members.getOrDefault(account, 0);
    }

    private Response answer(Request request, Optional<Token> token) {
        if (token.isEmpty()) {
            return error(401, "401 Unauthorized");
        }
        long second = server.now().getEpochSecond();
        int left = requestsPerMinute - used.merge(token.get().account().id + " " + second / 60, 1, Integer::sum);
        if (left < 0) {
            return new Response(429, Map.of(), "Retry later\n".getBytes(UTF_8)).with("Retry-After", 60 - second % 60);
        }
        return admitted(request, token.get())
                .with("RateLimit-Limit", requestsPerMinute)
                .with("RateLimit-Remaining", left)
                .with("RateLimit-Reset", second + 60 - second % 60);
    }

    private Response admitted(Request request, Token token) {
        boolean reads = request.method().equals("GET");
        if (!token.scopes().contains("api")
                && !(reads && token.scopes().contains("read_api"))
                && !(reads
                        && token.scopes().contains("read_user")
                        && request.path().matches("/api/v4/users?(/.*)?"))
                && !request.path().endsWith("/personal_access_tokens/self")) {
            return Response.json(403, object("error", "insufficient_scope"));
        }
        boolean inProject = request.path().startsWith("/api/v4/projects/");
        if (inProject && (role(token.account()) == 0 || !request.path().matches("/api/v4" + PROJECT + "(/.*)?"))) {
            return error(404, "404 Project Not Found");
        }
        if (!reads && role(token.account()) < DEVELOPER) {
            return error(403, "403 Forbidden");
        }
        for (Route route : routes) {
            Matcher line = route.line().matcher(request.method() + " " + request.path());
            if (line.matches()) {
                Response response = route.handler().apply(new Call(request, token, line));
                if (response.status() == 200 || response.status() == 201) {
                    GitLabModels.read(response.json(), route.model());
                }
                return reads && response.status() == 200 ? conditional(request, response) : response;
            }
        }
        throw new AssertionError("the fake GitLab has no " + request.method() + " " + request.path());
    }

    /** Rack::ETag digests the body alone. A 304 has the headers of today, and counts for the rate limit. */
    private static Response conditional(Request request, Response response) {
        String tag = "W/\"" + Sha256.of(response.body()).hex().substring(0, 32) + "\"";
        return (request.header("If-None-Match").equals(Optional.of(tag))
                        ? new Response(304, response.headers(), new byte[0])
                        : response)
                .with("ETag", tag);
    }

    /** One page of a list, with the headers of offset pagination. */
    Response page(Call call, List<Map<String, Object>> rows) {
        int size = Math.min(
                largestPage, call.query("per_page").map(Integer::parseInt).orElse(20));
        int page = call.query("page").map(Integer::parseInt).orElse(1);
        boolean more = page * size < rows.size();
        Response response = Response.json(
                        200, rows.stream().skip((page - 1L) * size).limit(size).toList())
                .with("X-Page", page)
                .with("X-Per-Page", size)
                .with("X-Total", rows.size())
                .with("X-Next-Page", more ? page + 1 : "");
        String query = Optional.ofNullable(call.request().uri().getRawQuery())
                .orElse("")
                .replaceFirst("(^|&)page=[0-9]+", "");
        String link = "<" + server.url() + call.request().path() + "?" + query + "&page=";
        return response.with(
                "Link", (more ? link + (page + 1) + ">; rel=\"next\", " : "") + link + "1>; rel=\"first\"");
    }

    static Response error(int status, Object message) {
        return Response.json(status, object("message", message));
    }

    @Override
    public void close() {
        server.close();
    }
}
