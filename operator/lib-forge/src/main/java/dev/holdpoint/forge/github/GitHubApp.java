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

    /** GitHub may refuse a token for this long, until all its servers know it. */
    private static final Duration REPLICATION = Duration.ofSeconds(10);

    private static final Duration PROBE_EVERY = Duration.ofSeconds(1);

    private final ForgeAddress address;
    private final Optional<Long> installation;
    private final RestClient api;
    private final RestClient probe;
    private final Clock clock;
    private final CachedToken full;
    private final CachedToken readOnly;
    private Identity identity;
    private Issued inUse = Issued.NONE;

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
        this.probe = GitHubApi.client(
                address,
                () -> full.get().token(),
                trust,
                "check that the App is installed on " + address.path(),
                clock);
    }

    /**
     * A token with all of the App's permissions on the repository. The previous token stays in use while its successor is new.
     * Without one, this waits until GitHub accepts the new token.
     */
    @Override
    public synchronized String token() {
        Issued newest = full.get();
        if (!newest.equals(inUse) && !(newest.isNew(clock) && inUse.lasts(SHORTEST_USE, clock))) {
            awaitReplication(newest);
            inUse = newest;
        }
        return inUse.token();
    }

    /** Returns whether GitHub has accepted the token while it was new. */
    private boolean awaitReplication(Issued issued) {
        try {
            for (long left = REPLICATION.dividedBy(PROBE_EVERY); left > 0 && issued.isNew(clock); left--) {
                if (probe.get("/repos/" + address.path(), 401, 403, 404).ok()) {
                    return true;
                }
                Thread.sleep(PROBE_EVERY);
            }
            return false;
        } catch (Unavailable e) {
            // Git can work while the API is down.
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for GitHub to accept a new token", e);
        }
    }

    /** A token that can only fetch the repository. It has 50 of its 60 minutes left, unless GitHub is down. */
    public String readToken() {
        return readOnly.get().token();
    }

    /** GitHub has refused the token. A new token gets more time; an older one was revoked, as when the App is reinstalled. */
    synchronized void refused() {
        if (!awaitReplication(inUse)) {
            inUse = Issued.NONE;
            full.discard();
        }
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

    private record Issued(String token, Instant at, Instant expires) {
        static final Issued NONE = new Issued("", Instant.EPOCH, Instant.EPOCH);

        boolean isNew(Clock clock) {
            return clock.instant().isBefore(at.plus(REPLICATION));
        }

        boolean lasts(Duration time, Clock clock) {
            return clock.instant().plus(time).isBefore(expires);
        }

        /** Never includes the token. */
        @Override
        public String toString() {
            return "token of " + at;
        }
    }

    private final class CachedToken {
        private final Map<String, ?> request;
        private final Duration renewBefore;
        private Issued newest = Issued.NONE;

        CachedToken(Map<String, ?> request, Duration renewBefore) {
            this.request = request;
            this.renewBefore = renewBefore;
        }

        synchronized Issued get() {
            if (!newest.lasts(renewBefore, clock)) {
                try {
                    newest = issue();
                } catch (Unavailable e) {
                    // Git can work while the API is down.
                    if (!newest.lasts(SHORTEST_USE, clock)) {
                        throw e;
                    }
                }
            }
            return newest;
        }

        synchronized void discard() {
            newest = Issued.NONE;
        }

        private Issued issue() {
            long id = installation.orElseGet(() -> JsonFields.number(installation(), "/id"));
            Instant asked = clock.instant();
            RestClient.Response issued = api.send("POST", "/app/installations/" + id + "/access_tokens", request);
            Duration life = Duration.between(issued.requiredDate(), JsonFields.time(issued.body(), "/expires_at"));
            return new Issued(JsonFields.text(issued.body(), "/token"), clock.instant(), asked.plus(life));
        }
    }
}
