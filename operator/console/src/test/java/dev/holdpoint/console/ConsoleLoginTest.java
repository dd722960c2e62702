package dev.holdpoint.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.login.OidcLogin;
import dev.holdpoint.console.login.OidcSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins with tokens that no real provider would issue. {@code ConsoleBrowserTest} and {@code KeycloakLoginTest} use real ones. */
@Tag("slow")
@Tag("release")
class ConsoleLoginTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ConsoleShop shop;
    private static ConsoleServer server;
    private static HttpServer provider;
    private static String issuer;
    private static ECKey key;
    private static volatile String idToken;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        key = new ECKeyGenerator(Curve.P_256).generate();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        serve("/.well-known/openid-configuration", () -> """
                {"issuer": "@", "authorization_endpoint": "@/auth", "token_endpoint": "@/token", "jwks_uri": "@/keys",
                 "userinfo_endpoint": "@/info", "subject_types_supported": ["public"]}""".replace("@", issuer));
        serve("/keys", () -> new JWKSet(key.toPublicJWK()).toString());
        serve(
                "/token",
                () -> "{\"token_type\": \"Bearer\", \"access_token\": \"a\", \"id_token\": \"" + idToken + "\"}");
        serve("/info", () -> "{\"sub\": \"ada\", \"groups\": [\"platform\"]}");
        provider.start();
        shop = new ConsoleShop(folder);
        server = shop.serve(
                0,
                Optional.of(new OidcLogin(
                        settings("http://localhost:8090", issuer, List.of("platform")),
                        HttpsURLConnection.getDefaultSSLSocketFactory(),
                        shop.clock)));
    }

    private static OidcSettings settings(String url, String issuer, List<String> groups) {
        return new OidcSettings(
                URI.create(url), URI.create(issuer), "console", () -> Optional.of("s"), groups, "groups");
    }

    private static void serve(String path, Supplier<String> json) {
        provider.createContext(path, exchange -> {
            byte[] body = json.get().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.stop(0);
        shop.close();
    }

    private static HttpResponse<String> get(String path, String cookie) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                        .header("Cookie", cookie)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String cookie(HttpResponse<String> response, String name) {
        return response.headers().allValues("Set-Cookie").stream()
                .filter(it -> it.startsWith(name))
                .map(it -> it.split(";")[0])
                .findFirst()
                .orElse("none=1");
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElse("");
    }

    private static String signed(JWTClaimsSet.Builder claims, ECKey signer) {
        try {
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims.build());
            token.sign(new ECDSASigner(signer));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpResponse<String> logIn(String start, Function<JWTClaimsSet.Builder, String> token)
            throws Exception {
        HttpResponse<String> begun = get(start, "none=1");
        AuthenticationRequest request = AuthenticationRequest.parse(URI.create(location(begun)));
        assertThat(request.getCodeChallengeMethod()).hasToString("S256");
        long now = Instant.now().getEpochSecond();
        idToken = token.apply(new JWTClaimsSet.Builder()
                .issuer(issuer)
                .subject("ada")
                .audience("console")
                .claim("iat", now)
                .claim("exp", now + 300)
                .claim("nonce", request.getNonce().getValue())
                .claim("groups", List.of("other", "platform")));
        return get("/login/callback?code=c&state=" + request.getState(), cookie(begun, "holdpoint-login"));
    }

    @Test
    void a_member_returns_to_the_page_and_has_a_session_for_an_hour() throws Exception {
        HttpResponse<String> done = logIn("/stacks", claims -> signed(claims, key));
        String session = cookie(done, "holdpoint-session");

        assertThat(location(done)).isEqualTo("/stacks");
        assertThat(done.headers().allValues("Set-Cookie")).allMatch(it -> it.contains("HttpOnly; SameSite=Lax"));
        assertThat(get("/stacks", session).body()).contains("Unlocked", "ada");
        assertThat(get("/stacks", session.replace("..", "..A")).statusCode()).isEqualTo(303);
        shop.now = shop.now.plus(OidcLogin.SESSION);
        assertThat(get("/stacks", session).statusCode()).isEqualTo(303);
    }

    @Test
    void groups_come_from_user_info_if_the_token_has_none() throws Exception {
        assertThat(location(logIn("/", claims -> signed(claims.claim("groups", null), key))))
                .isEqualTo("/");
    }

    @Test
    void no_page_is_shown_without_a_session() throws Exception {
        String attempt = cookie(get("/login", "none=1"), "holdpoint-login").replace("login=", "session=");
        String change = "/changes/" + ChangeRow.of(shop.work.change()).id();
        for (String path : List.of("/", "/changes", "/changes?q=a", change, "/stacks", "/stacks/shop", "/ledger")) {
            HttpResponse<String> answer = get(path, attempt);
            assertThat(answer.statusCode()).as(path).isIn(303, 403);
            assertThat(answer.body()).doesNotContain("shop", "<nav");
        }
        assertThat(get("/login/callback?code=c&state=other", attempt.replace("session=", "login="))
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void a_wrong_token_or_group_gets_no_session() throws Exception {
        ECKey other = new ECKeyGenerator(Curve.P_256).generate();
        List<Function<JWTClaimsSet.Builder, String>> tokens = List.of(
                claims -> signed(claims, other),
                claims -> new PlainJWT(claims.build()).serialize(),
                claims -> signed(claims.audience("another"), key),
                claims -> signed(claims.issuer("https://other.example"), key),
                claims -> signed(claims.claim("nonce", "old"), key),
                claims -> signed(claims.claim("exp", 1000L), key),
                claims -> signed(claims.claim("groups", List.of("platform-2")), key),
                claims -> signed(claims.claim("groups", null).subject("ben"), key));
        for (var token : tokens) {
            HttpResponse<String> done = logIn("/", token);
            assertThat(done.statusCode()).as(done.body()).isEqualTo(403);
            assertThat(done.headers().allValues("Set-Cookie")).isEmpty();
        }
    }

    @Test
    void a_login_never_ends_at_another_site() throws Exception {
        for (String next :
                List.of("//other.example", "/%5Cother.example", "https://other.example", "/%09/other.example")) {
            assertThat(location(logIn("/login?next=" + next, claims -> signed(claims, key))))
                    .isEqualTo("/");
        }
    }

    @Test
    void settings_that_would_expose_the_console_are_refused() {
        assertThatThrownBy(() -> settings("http://console.example", issuer, List.of("a")))
                .hasMessageContaining("--url");
        assertThatThrownBy(() -> settings("https://console.example", "http://id.example", List.of("a")))
                .hasMessageContaining("--oidc-issuer");
        assertThatThrownBy(() -> settings("https://console.example", issuer, List.of()))
                .hasMessageContaining("--oidc-group");
    }
}
