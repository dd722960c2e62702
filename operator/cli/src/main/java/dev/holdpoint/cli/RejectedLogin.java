package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the API server's "Unauthorized" with the way to a new login. It runs after the attempt to renew a token. */
final class RejectedLogin implements Interceptor {
    private static final Pattern AGENT =
            Pattern.compile("system:serviceaccount:" + Namespaces.AGENTS + ":([a-z0-9.-]{1,253})");

    private final Config config;

    RejectedLogin(Config config) {
        this.config = config;
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder headers, HttpResponse<?> response, RequestTags tags) {
        return response.code() == HttpURLConnection.HTTP_UNAUTHORIZED
                ? fail(response, explanation())
                : CompletableFuture.completedFuture(false);
    }

    /** Ends a request as a 401 with this message. */
    static CompletableFuture<Boolean> fail(HttpResponse<?> response, String message) {
        if (response.body() instanceof AsyncBody body) {
            body.cancel();
        }
        return CompletableFuture.failedFuture(new KubernetesClientException(new StatusBuilder()
                .withCode(HttpURLConnection.HTTP_UNAUTHORIZED)
                .withReason("Unauthorized")
                .withMessage(message)
                .build()));
    }

    private String explanation() {
        JsonNode claims = claims(Objects.requireNonNullElse(config.getAutoOAuthToken(), ""));
        Matcher agent = AGENT.matcher(claims.path("sub").asText());
        if (!agent.matches()) {
            return "the cluster rejects your login (Unauthorized), which has probably expired; sign in again, and"
                    + " check it with `kubectl auth whoami`";
        }
        long expiry = claims.path("exp").asLong();
        boolean expired = expiry > 0 && expiry <= Instant.now().getEpochSecond();
        return "the token of the agent " + agent.group(1)
                + (expired ? " expired at " + Instant.ofEpochSecond(expiry) : " was revoked or is for another cluster")
                + "; an installer issues a new one with `holdpoint agent kubeconfig " + agent.group(1) + " --out "
                + (config.getFileWithAuthInfo() == null
                        ? "FILE"
                        : ShellWord.of(config.getFileWithAuthInfo().toPath()))
                + "`";
    }

    /** Unverified, and missing unless the token is a JWT. */
    private static JsonNode claims(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                    ? Mappers.JSON.readTree(Base64.getUrlDecoder().decode(parts[1]))
                    : MissingNode.getInstance();
        } catch (IOException | IllegalArgumentException e) {
            return MissingNode.getInstance();
        }
    }
}
