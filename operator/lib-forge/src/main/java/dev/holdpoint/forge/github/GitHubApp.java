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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Gets a GitHub App's installation tokens, narrowed to one repository, and renews them before they expire. */
public final class GitHubApp implements GitHubCredential {
    /** The user name that goes with an installation token in Git over HTTPS. */
    public static final String GIT_USER = "x-access-token";

    /** A token that we hand out must outlast a Git transfer. */
    private static final Duration SHORTEST_USE = Duration.ofMinutes(4);

    private final ForgeAddress address;
    private final Optional<Long> installation;
    private final RestClient api;
    private final Clock clock;
    private final CachedToken full;
    private final CachedToken readOnly;
    private Identity identity;

    /**
     * Sends no request yet.
     *
     * @param appId the App ID or the client ID
     * @param installation without one, GitHub is asked for the repository's
     * @param pem the private key, PKCS#1 or PKCS#8
     * @throws Stalled if the id or the key cannot be read
     */
    public GitHubApp(
            ForgeAddress address,
            String appId,
            Optional<Long> installation,
            String pem,
            Optional<SSLContext> trust,
            Clock clock) {
        GitHubAppKey key = new GitHubAppKey(appId, pem);
        this.address = address;
        this.installation = installation;
        this.clock = clock;
        this.api = GitHubApi.client(
                address,
                () -> key.jwt(clock.instant()),
                trust,
                "the role's token is valid only if the private key belongs to GitHub App " + appId.strip()
                        + " and the App is installed on " + address.path() + ", so check both",
                clock);
        List<String> repository = List.of(address.name());
        this.full = new CachedToken(Map.of("repositories", repository), Duration.ofMinutes(10));
        this.readOnly = new CachedToken(
                Map.of("repositories", repository, "permissions", Map.of("contents", "read")), Duration.ofMinutes(50));
    }

    /** A token with all of the App's permissions on the repository. */
    @Override
    public String token() {
        return full.get();
    }

    /** A token that can only fetch the repository. It has 50 of its 60 minutes left, unless GitHub is down. */
    public String readToken() {
        return readOnly.get();
    }

    /** GitHub no longer accepts the token, for example because the App was reinstalled. */
    void refused() {
        full.discard();
    }

    /** The App's installation on the repository, with its permissions. */
    JsonNode installation() {
        return api.get("/repos/" + address.path() + "/installation").body();
    }

    /** @param slug the App's name in URLs; its bot user is {@code SLUG[bot]} */
    record Identity(long id, String slug) {}

    synchronized Identity identity() {
        if (identity == null) {
            JsonNode installed = installation();
            identity = new Identity(JsonFields.number(installed, "/app_id"), JsonFields.text(installed, "/app_slug"));
        }
        return identity;
    }

    private final class CachedToken {
        private final Map<String, ?> request;
        private final Duration renewBefore;
        private String token = "";
        private Instant expires = Instant.EPOCH;

        CachedToken(Map<String, ?> request, Duration renewBefore) {
            this.request = request;
            this.renewBefore = renewBefore;
        }

        synchronized String get() {
            if (!lasts(renewBefore)) {
                try {
                    renew();
                } catch (Unavailable e) {
                    // Git can work while the API is down.
                    if (!lasts(SHORTEST_USE)) {
                        throw e;
                    }
                }
            }
            return token;
        }

        synchronized void discard() {
            expires = Instant.EPOCH;
        }

        private boolean lasts(Duration time) {
            return clock.instant().plus(time).isBefore(expires);
        }

        private void renew() {
            long id = installation.orElseGet(() -> JsonFields.number(installation(), "/id"));
            Instant asked = clock.instant();
            RestClient.Response issued = api.send("POST", "/app/installations/" + id + "/access_tokens", request);
            Duration life = Duration.between(issued.requiredDate(), JsonFields.time(issued.body(), "/expires_at"));
            token = JsonFields.text(issued.body(), "/token");
            expires = asked.plus(life);
        }
    }
}
