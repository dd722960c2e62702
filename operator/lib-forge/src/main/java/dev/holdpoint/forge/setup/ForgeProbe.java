package dev.holdpoint.forge.setup;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Finds out which software a forge runs, without a token. */
public final class ForgeProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private ForgeProbe() {}

    /**
     * @param root the forge's URL, without a slash at the end
     * @return empty if it answers like none of the supported ones
     */
    public static Optional<ForgeType> type(String root, Optional<SSLContext> trust) {
        String host = URI.create(root).getHost();
        if (host.matches("(www\\.)?github\\.com|[-a-z0-9]+\\.ghe\\.com")) {
            return Optional.of(ForgeType.GitHub);
        }
        if (host.equals("gitlab.com")) {
            return Optional.of(ForgeType.GitLab);
        }
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        trust.ifPresent(builder::sslContext);
        try (HttpClient http = builder.build()) {
            // Forgejo also has Gitea's API, so it comes before Gitea.
            return Stream.of(ForgeType.GitLab, ForgeType.Forgejo, ForgeType.Gitea, ForgeType.GitHub)
                    .filter(type -> answers(http, root, type))
                    .findFirst();
        }
    }

    /** An API that demands a login still refuses in JSON, where an unknown path is a 404 or a redirect to a login page. */
    private static boolean answers(HttpClient http, String root, ForgeType type) {
        String path = switch (type) {
            case Forgejo -> "/api/forgejo/v1/version";
            case Gitea -> "/api/v1/version";
            case GitLab -> "/api/v4/version";
            case GitHub -> "/api/v3/meta";
        };
        try {
            HttpResponse<InputStream> response = http.send(
                    HttpRequest.newBuilder(URI.create(root + path))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            boolean gitHub = response.headers()
                            .firstValue("X-GitHub-Enterprise-Version")
                            .isPresent()
                    || response.headers().firstValue("X-GitHub-Request-Id").isPresent();
            boolean json =
                    response.headers().firstValue("Content-Type").orElse("").contains("json");
            return switch (type) {
                case GitHub -> gitHub;
                case Gitea, Forgejo, GitLab ->
                    !gitHub && json && Set.of(200, 401, 403).contains(response.statusCode());
            };
        } catch (IOException e) {
            throw unreachable(root, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the forge", e);
        }
    }

    static RuntimeException unreachable(String root, Throwable cause) {
        return Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                        .limit(10)
                        .anyMatch(CertificateException.class::isInstance)
                ? new Stalled("the TLS certificate of " + root + " is not trusted; pass its CA with --ca-file", cause)
                : new Unavailable(root + " does not answer over HTTPS; check the URL and your network", cause);
    }
}
