package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Token;
import dev.holdpoint.e2e.forge.FakeGitHubCall.Route;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A GitHub on loopback with one private repository. Every request is validated against the descriptions of github.com and of
 * Enterprise Server, and every response against that of github.com; {@link #close} reports a mismatch.
 */
final class FakeGitHub implements AutoCloseable {
    static final Duration LATENCY = Duration.ofMillis(200);

    final FakeForgeServer server;
    final FakeGitHubState state;
    final FakeGitHubApps apps;

    volatile int largestPage = 100;

    /** How far each request moves the clock. */
    volatile Duration latency = LATENCY;

    private final GitHubDescription description = GitHubDescription.of(GitHubDescriptionFiles.GITHUB_COM);
    private final GitHubDescription enterprise = GitHubDescription.of(GitHubDescriptionFiles.ENTERPRISE_SERVER);
    private final List<Route> routes;
    private final Map<Account, FakeGitHubLimits> limits = new ConcurrentHashMap<>();

    FakeGitHub(Path folder, Instant start) throws IOException {
        server = new FakeForgeServer(folder, start, this::answer);
        state = new FakeGitHubState(server);
        apps = new FakeGitHubApps(server);
        FakeGitHubJson json = new FakeGitHubJson(state);
        routes = Stream.of(
                        apps.routes(),
                        new FakeGitHubPulls(state, json).routes(),
                        new FakeIssues(server).gitHubRoutes(),
                        new FakeGitHubRepos(state, json, apps).routes())
                .flatMap(List::stream)
                .toList();
    }

    FakeGitHubLimits limits(Account account) {
        return limits.computeIfAbsent(account, any -> new FakeGitHubLimits());
    }

    void resetLimits() {
        limits.clear();
    }

    /** The requests of all accounts so far that counted against the hourly limit. */
    long counted() {
        synchronized (server) {
            return limits.values().stream().mapToLong(it -> it.counted).sum();
        }
    }

    private Response answer(Request request, Optional<Token> token) {
        server.advance(latency);
        if (request.path().equals("/api/graphql")) {
            return new FakeGitHubRules(state).graphQl(request, token);
        }
        Route route = routes.stream()
                .filter(it -> it.match(request).isPresent())
                .findFirst()
                .orElseThrow(() -> new AssertionError("the fake has no " + request.method() + " " + request.path()));
        try {
            description.validate(route.template(), request);
            enterprise.validate(route.template(), request);
            return limited(route, request, token);
        } catch (IllegalArgumentException e) {
            throw new AssertionError(
                    request.method() + " " + request.uri() + " differs from GitHub's description: " + e, e);
        }
    }

    private Response limited(Route route, Request request, Optional<Token> token) {
        Optional<Account> account =
                route.permission().equals(Route.JWT) ? apps.signer(request) : token.map(Token::account);
        if (account.isEmpty()) {
            return completed(route, FakeGitHubCall.error(401, "Bad credentials"));
        }
        FakeGitHubLimits limit = limits(account.get());
        Optional<Response> refusal = limit.admit(!request.method().equals("GET"), server.now());
        if (refusal.isPresent()) {
            return limit.withHeaders(completed(route, refusal.get()));
        }
        Response response = authorized(
                route,
                new FakeGitHubCall(request, account.get(), route.match(request).orElseThrow(), largestPage),
                token);
        if (request.method().equals("GET") && response.status() == 200) {
            // GitHub's ETag covers the token too, so a renewed token starts with an empty cache.
            String etag = "W/\""
                    + Digest.of(request.header("Authorization").orElseThrow() + new String(response.body(), UTF_8))
                    + "\"";
            if (request.header("If-None-Match").equals(Optional.of(etag))) {
                return limit.withHeaders(Response.empty(304).with("ETag", etag));
            }
            response = response.with("ETag", etag);
        }
        limit.count();
        return limit.withHeaders(completed(route, response));
    }

    private Response authorized(Route route, FakeGitHubCall call, Optional<Token> token) {
        if (route.template().startsWith(FakeGitHubCall.REPO) && !isVisible(call)) {
            return FakeGitHubCall.notFound();
        }
        return route.permission().equals(Route.JWT)
                        || FakeGitHubApps.grants(token.orElseThrow().scopes(), route.permission())
                ? route.handler().apply(call)
                : FakeGitHubCall.error(
                        403,
                        "Resource not accessible by " + (call.account().bot ? "integration" : "personal access token"));
    }

    private boolean isVisible(FakeGitHubCall call) {
        return call.repository().equals(FakeGitHubState.PATH)
                ? state.collaborators.containsKey(call.account())
                        || apps.of(call.account()).isPresent()
                : state.forks.containsKey(call.repository()) && !state.privateForks;
    }

    private Response completed(Route route, Response response) {
        String body = description
                .response(route.method(), route.template(), response.status(), response.json())
                .toString();
        return new Response(response.status(), response.headers(), body.getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.close();
    }
}
