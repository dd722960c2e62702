package dev.holdpoint.console.login;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import dev.holdpoint.core.text.Excerpt;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** Decides who gets a session: a member of one of the named groups, in the browser that started the login. */
public final class OidcLogin {
    /** Someone who leaves a group keeps access this long at most. */
    public static final Duration SESSION = Duration.ofHours(1);

    public static final Duration ATTEMPT = Duration.ofMinutes(10);

    /** A path of this site. Browsers read a second slash or a backslash as the start of another host. */
    private static final Pattern OWN_PATH = Pattern.compile("/(?![/\\\\]|log(in|out))[!-~]{0,1000}");

    private static final int MAX_NAME = 100;
    private static final int MAX_GROUPS = 500;

    private final OidcSettings settings;
    private final OidcProvider provider;
    private final CookieSeal attempts;
    private final CookieSeal sessions;

    /** Where the browser goes next, and the cookie that it takes along. */
    public record Redirect(URI target, String cookie) {}

    public OidcLogin(OidcSettings settings, SSLSocketFactory tls, Clock clock) {
        this.settings = settings;
        this.provider = new OidcProvider(settings, tls, clock);
        this.attempts = new CookieSeal(clock, ATTEMPT);
        this.sessions = new CookieSeal(clock, SESSION);
    }

    public OidcSettings settings() {
        return settings;
    }

    /** The name of the person whose valid session this is. */
    public Optional<String> user(String sessionCookie) {
        return sessions.open(sessionCookie).map(it -> it.get("user"));
    }

    /** @param next the path to return to; anything else returns to the first page */
    public Redirect begin(String next) throws LoginFailure {
        State state = new State();
        Nonce nonce = new Nonce();
        CodeVerifier verifier = new CodeVerifier();
        return new Redirect(
                provider.authorization(state, nonce, verifier),
                attempts.seal(Map.of(
                        "state", state.getValue(),
                        "nonce", nonce.getValue(),
                        "verifier", verifier.getValue(),
                        "next", OWN_PATH.matcher(next).matches() ? next : "/")));
    }

    /** Ends the login that {@link #begin} started, with the query of the provider's redirect. */
    public Redirect finish(String attemptCookie, Map<String, String> query) throws LoginFailure {
        Map<String, String> attempt = attempts.open(attemptCookie)
                .filter(it -> it.get("state").equals(query.get("state")))
                .orElseThrow(() -> new LoginFailure(
                        400, "This login has expired, or was started in another tab or at another address."));
        String code = query.getOrDefault("code", "");
        if (code.isBlank()) {
            String error = query.getOrDefault("error", "no code");
            // Keycloak advertises each scope of the realm, and refuses those that the client lacks.
            String remedy = error.equals("invalid_scope")
                    ? " An administrator must allow this client the scopes openid, profile and email, and groups if the provider has it."
                    : "";
            throw new LoginFailure(
                    403, "The provider did not log you in (" + Excerpt.marked(error, MAX_NAME) + ")." + remedy);
        }
        Map<String, Object> claims =
                provider.claims(code, new Nonce(attempt.get("nonce")), new CodeVerifier(attempt.get("verifier")));
        String user = Stream.of("preferred_username", "email", "name", "sub")
                .map(claims::get)
                .filter(String.class::isInstance)
                .map(it -> Excerpt.marked((String) it, MAX_NAME))
                .findFirst()
                .orElseThrow();
        requireMember(user, claims.get(settings.groupsClaim()));
        return new Redirect(ownUri(attempt.get("next")), sessions.seal(Map.of("user", user)));
    }

    private void requireMember(String user, Object claim) throws LoginFailure {
        if (claim == null) {
            throw new LoginFailure(
                    403,
                    "The provider named no groups for " + user + ". An administrator must add you to a group, or have"
                            + " the provider send the claim " + settings.groupsClaim() + ".");
        }
        Collection<?> groups = claim instanceof Collection<?> several ? several : List.of(claim);
        if (settings.groups().stream().noneMatch(groups::contains)) {
            // Providers spell groups differently: as names, as paths or as IDs.
            throw new LoginFailure(
                    403,
                    user + " is in none of the groups that may use this console. The provider named "
                            + Excerpt.marked(groups.toString(), MAX_GROUPS) + ".");
        }
    }

    private static URI ownUri(String path) {
        try {
            return URI.create(path);
        } catch (IllegalArgumentException e) {
            return URI.create("/");
        }
    }
}
