package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import dev.holdpoint.e2e.forge.FakeForgeServer.Token;
import dev.holdpoint.e2e.forge.FakeGitHubCall.Route;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Request;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;

/** The Apps installed on the fake GitHub's repository: their JSON Web Tokens and their one-hour installation tokens. */
final class FakeGitHubApps {
    /** One key for all Apps, since a key takes a second to make. */
    static final KeyPair KEY = newKey();

    /** How long GitHub refuses a new token. Octokit allows for five seconds. */
    volatile Duration replication = Duration.ZERO;

    private final FakeForgeServer server;
    private final Map<Account, App> apps = new ConcurrentHashMap<>();

    /** @param permissions such as {@code contents:write} */
    record App(Account bot, String slug, Set<String> permissions) {
        long id() {
            return FakeGitHubApps.id(bot);
        }

        long installation() {
            return bot.id + 80_000;
        }
    }

    FakeGitHubApps(FakeForgeServer server) {
        this.server = server;
    }

    /** The id of the App that a bot account belongs to. */
    static long id(Account bot) {
        return bot.id + 70_000;
    }

    static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** PKCS#1, as GitHub issues it. */
    static String pem(KeyPair key) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(key.getPrivate());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    App install(String slug, Set<String> permissions) {
        Account bot = server.account(slug, true);
        bot.login = slug + "[bot]";
        App app = new App(bot, slug, permissions);
        apps.put(bot, app);
        return app;
    }

    Optional<App> of(Account account) {
        return Optional.ofNullable(apps.get(account));
    }

    static boolean grants(Set<String> permissions, String needed) {
        return needed.equals("metadata:read")
                || permissions.contains(needed)
                || permissions.contains(needed.replace(":read", ":write"));
    }

    /** The App whose valid JSON Web Token the request has. */
    Optional<Account> signer(Request request) {
        String[] parts = request.header("Authorization")
                .orElse("")
                .replaceFirst("^Bearer ", "")
                .split("\\.");
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initVerify(KEY.getPublic());
            signature.update((parts[0] + "." + parts[1]).getBytes(US_ASCII));
            JsonNode header = new ObjectMapper().readTree(Base64.getUrlDecoder().decode(parts[0]));
            JsonNode claims = new ObjectMapper().readTree(Base64.getUrlDecoder().decode(parts[1]));
            long now = server.now().getEpochSecond();
            long left = claims.path("exp").asLong() - now;
            boolean valid = signature.verify(Base64.getUrlDecoder().decode(parts[2]))
                    && header.path("alg").asText().equals("RS256")
                    && claims.path("iat").asLong(Long.MAX_VALUE) <= now
                    && left > 0
                    && left <= 600;
            return apps.values().stream()
                    .filter(app -> valid && claims.path("iss").asLong() == app.id())
                    .map(App::bot)
                    .findFirst();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    List<Route> routes() {
        return List.of(
                new Route("GET", FakeGitHubCall.REPO + "/installation", Route.JWT, this::installation),
                new Route("POST", "/app/installations/{installation_id}/access_tokens", Route.JWT, this::token));
    }

    private Response installation(FakeGitHubCall call) {
        App app = apps.get(call.account());
        Map<String, String> permissions = new HashMap<>(Map.of("metadata", "read"));
        app.permissions().forEach(it -> permissions.put(it.split(":")[0], it.split(":")[1]));
        return Response.json(
                200,
                Map.of(
                        "id",
                        app.installation(),
                        "app_id",
                        app.id(),
                        "app_slug",
                        app.slug(),
                        "permissions",
                        permissions));
    }

    private Response token(FakeGitHubCall call) {
        App app = apps.get(call.account());
        if (Long.parseLong(call.parameters().getFirst()) != app.installation()) {
            return FakeGitHubCall.notFound();
        }
        if (!call.body().path("repositories").toString().equals("[\"" + FakeGitHubState.NAME + "\"]")) {
            throw new AssertionError("the token is not narrowed to the repository: " + call.body());
        }
        Set<String> asked = call.body().path("permissions").properties().stream()
                .map(it -> it.getKey() + ":" + it.getValue().asText())
                .collect(Collectors.toSet());
        if (!asked.stream().allMatch(it -> grants(app.permissions(), it))) {
            return FakeGitHubCall.invalid("The permissions requested are not granted to this installation.");
        }
        Set<String> granted = asked.isEmpty() ? app.permissions() : asked;
        Instant expires = server.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
        Token token = server.issue(app.bot(), granted.contains("contents:write"), granted, expires);
        server.hide(token.secret(), replication);
        return Response.json(201, Map.of("token", token.secret(), "expires_at", expires.toString()));
    }
}
