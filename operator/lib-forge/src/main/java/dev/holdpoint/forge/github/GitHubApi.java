package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** GitHub's REST API for one repository and one credential. */
public final class GitHubApi {
    private static final Map<String, String> HEADERS = Map.of(
            "Accept", "application/vnd.github+json", "X-GitHub-Api-Version", "2022-11-28", "User-Agent", "holdpoint");

    /** GitHub allows 80, and blocks reads too once that limit is hit. */
    private static final int WRITES_A_MINUTE = 60;

    /** The API path of the repository. */
    final String repo;

    final GitHubQueryCache waiting;

    private final Supplier<GitHubCredential> credential;
    private final RestClient client;
    private final RestClient graphQl;
    private final ForgeAddress address;
    private final Clock clock;
    private final Deque<Instant> writes = new ArrayDeque<>();
    private volatile Optional<Self> self = Optional.empty();

    /** The account that a credential acts as. */
    private record Self(GitHubCredential credential, long id) {}

    GitHubApi(ForgeAddress address, Supplier<GitHubCredential> credential, Optional<SSLContext> trust, Clock clock) {
        this.repo = "/repos/" + address.path();
        this.credential = credential;
        this.clock = clock;
        this.waiting = new GitHubQueryCache(clock);
        this.address = address;
        Supplier<String> token = () -> credential.get().token();
        String permissions = "check that the role's App or token is valid, has access to " + address.path()
                + ", and has the permissions in docs/install/forges.md#github";
        this.client = client(address, token, trust, permissions, clock);
        // GraphQL has its own rate limit and, on Enterprise Server, its own path.
        this.graphQl = new RestClient(
                root(address).replaceFirst("/v3$", ""),
                new RestClient.Credentials("Authorization", "Bearer ", token),
                HEADERS,
                trust,
                permissions,
                clock);
    }

    public static RestClient client(
            ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, String permissions, Clock clock) {
        return new RestClient(
                root(address),
                new RestClient.Credentials("Authorization", "Bearer ", token),
                HEADERS,
                trust,
                permissions,
                clock);
    }

    /** github.com and Enterprise Cloud with data residency have an API host; Enterprise Server has a path. */
    static String root(ForgeAddress address) {
        String host = address.forge().replaceFirst("^www\\.(?=github\\.com$)", "");
        return host.matches("github\\.com|[-a-z0-9]+\\.ghe\\.com") ? "https://api." + host : address.root() + "/api/v3";
    }

    /** Empty when the credential is an account's token. */
    Optional<GitHubApp> app() {
        return credential.get() instanceof GitHubApp app ? Optional.of(app) : Optional.empty();
    }

    /** The id of our own account, which for an App is its bot user. */
    long self() {
        GitHubCredential current = credential.get();
        Self known = self.filter(it -> it.credential().equals(current)).orElseGet(() -> {
            RestClient.Response user = switch (current) {
                case GitHubApp app ->
                    get("/users/" + RestClient.encode(app.identity().slug() + "[bot]"));
                case GitHubCredential.Token token -> user();
            };
            return new Self(current, JsonFields.number(user.body(), "/id"));
        });
        self = Optional.of(known);
        return known.id();
    }

    /** The account that the token belongs to. */
    RestClient.Response user() {
        if (credential.get().token().startsWith("ghs_")) {
            throw new Stalled("the role's token is an App's installation token, for which GitHub names no account;"
                    + " put the App's id and private key into the role's Git Secret instead");
        }
        return get("/user");
    }

    RestClient.Response get(String path, int... expected) {
        return signedIn(() -> client.get(path, expected));
    }

    List<JsonNode> all(String path) {
        return signedIn(() -> client.all(path));
    }

    /** Empty when the list does not exist, or the credential may not read it. */
    Optional<List<JsonNode>> allIfReadable(String path) {
        return signedIn(() -> client.allIfReadable(path, 403, 404));
    }

    /** @param refused gets a 403 or 404, and may throw */
    Optional<List<JsonNode>> allIfReadable(String path, Consumer<RestClient.Response> refused) {
        return signedIn(() -> client.allIfReadable(path, "", refused, 403, 404));
    }

    /** @param pointer where each page has its rows */
    Optional<List<JsonNode>> allIfReadable(String path, String pointer) {
        return signedIn(() -> client.allIfReadable(path, pointer, 403, 404));
    }

    /** Runs a GraphQL query, with the repository in the variables {@code owner} and {@code name}. Empty if it is forbidden. */
    Optional<JsonNode> query(String query, Map<String, ?> variables) {
        Map<String, Object> all = new HashMap<>(variables);
        all.put("owner", address.owner());
        all.put("name", address.name());
        return graphQl(query, all);
    }

    /** Runs a query or a mutation. Empty if it is forbidden. */
    Optional<JsonNode> graphQl(String query, Map<String, ?> variables) {
        RestClient.Response response =
                signedIn(() -> graphQl.send("POST", "/graphql", Map.of("query", query, "variables", variables), 403));
        JsonNode errors = response.body().path("errors");
        if (!response.ok()
                || Set.of("FORBIDDEN", "INSUFFICIENT_SCOPES")
                        .contains(errors.at("/0/type").asText())) {
            return Optional.empty();
        }
        if (!errors.isEmpty()) {
            throw new Unavailable(
                    "GitHub's GraphQL API reports an error (" + response.message() + "); Holdpoint retries");
        }
        return Optional.of(response.body().path("data"));
    }

    /** GitHub asks for writes one at a time. */
    synchronized RestClient.Response write(String method, String path, Map<String, ?> body, int... expected) {
        Instant now = clock.instant();
        writes.removeIf(time -> !time.plus(Duration.ofMinutes(1)).isAfter(now) || time.isAfter(now));
        if (writes.size() >= WRITES_A_MINUTE) {
            throw new Unavailable("GitHub limits the writes per minute; Holdpoint retries shortly");
        }
        writes.add(now);
        return signedIn(() -> client.send(method, path, body, expected));
    }

    RuntimeException refusal(String method, String path, RestClient.Response response) {
        return client.refusal(method, path, response);
    }

    /** An installation token can be too new, or revoked before it expires. A second try may then work. */
    private <T> T signedIn(Supplier<T> call) {
        try {
            return call.get();
        } catch (Stalled e) {
            Optional<GitHubApp> app = app().filter(any -> e.getCause() instanceof RestClient.Unauthorized);
            app.orElseThrow(() -> e).refused();
            return call.get();
        }
    }
}
