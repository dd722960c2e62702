package dev.holdpoint.forge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/**
 * JSON over HTTPS to one forge. Follows no redirect, so the token goes nowhere else; limits the time and size of a response; and
 * sends nothing while the forge has asked us to wait.
 */
final class RestClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_RESPONSE = 16 << 20;
    private static final Duration USUAL_PAUSE = Duration.ofSeconds(30);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final String root;
    private final String authorization;
    private final String permissions;
    private final Clock clock;
    private volatile Instant pausedUntil = Instant.MIN;

    /**
     * @param root the API's URL, without a slash at the end
     * @param authorization the value of the Authorization header
     * @param permissions what an administrator must check when the token is refused
     */
    RestClient(String root, String authorization, Optional<SSLContext> trust, String permissions, Clock clock) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        trust.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.root = root;
        this.authorization = authorization;
        this.permissions = permissions;
        this.clock = clock;
    }

    /** A response with status 2xx, or with a status that the caller expects. */
    record Response(int status, JsonNode body, HttpHeaders headers) {
        boolean ok() {
            return status / 100 == 2;
        }

        /** The forge's own clock. */
        Optional<Instant> date() {
            return headers.firstValue("Date").flatMap(RestClient::date);
        }

        /** The forge's explanation of an error, as one short line. */
        String message() {
            return Excerpt.marked(body.path("message").asText("").replaceAll("\\p{Cntrl}+", " "), 200);
        }
    }

    Response get(String path, int... expected) {
        return send("GET", path, null, expected);
    }

    /**
     * @param body sent as JSON; null for none
     * @param expected error statuses that the caller handles itself
     */
    Response send(String method, String path, Map<String, ?> body, int... expected) {
        if (clock.instant().isBefore(pausedUntil)) {
            throw rateLimited();
        }
        Response response = exchange(request(method, path, body));
        int status = response.status();
        if (status == 429
                || (status == 403
                        && response.headers().firstValue("Retry-After").isPresent())) {
            pausedUntil = clock.instant().plus(pause(response));
            throw rateLimited();
        }
        if (response.ok() || Arrays.stream(expected).anyMatch(one -> one == status)) {
            return response;
        }
        if (status >= 500 || status == 408) {
            throw new Unavailable("the forge at " + root + " answers with HTTP " + status + "; Holdpoint retries");
        }
        String message = response.message();
        throw new Stalled("the forge at " + root + " answers " + method + " " + path.replaceFirst("\\?.*", "")
                + " with HTTP " + status
                + (message.isEmpty() ? "" : " (" + message + ")") + "; "
                + (status / 100 == 3 ? "correct the repository's URL in the ChangeRepository" : permissions));
    }

    private Unavailable rateLimited() {
        return new Unavailable(
                "the forge at " + root + " limits Holdpoint's request rate; Holdpoint retries when the limit ends");
    }

    /** Retry-After is a number of seconds or a date (RFC 9110, 10.2.3). */
    private Duration pause(Response response) {
        Duration asked = response.headers()
                .firstValue("Retry-After")
                .flatMap(after -> after.matches("[0-9]{1,9}")
                        ? Optional.of(Duration.ofSeconds(Long.parseLong(after)))
                        : date(after)
                                .map(end -> Duration.between(response.date().orElseGet(clock::instant), end)))
                .orElse(USUAL_PAUSE);
        return asked.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : asked;
    }

    private static Optional<Instant> date(String text) {
        try {
            return Optional.of(ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private HttpRequest request(String method, String path, Map<String, ?> body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(root + path))
                .header("Authorization", authorization)
                .header("Accept", "application/json");
        return body == null
                ? request.method(method, HttpRequest.BodyPublishers.noBody()).build()
                : request.header("Content-Type", "application/json")
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString()))
                        .build();
    }

    /** The client's own timeout ends when the headers arrive, so a body that trickles needs this one. */
    private Response exchange(HttpRequest request) {
        FutureTask<Response> task = new FutureTask<>(() -> read(request));
        Thread.ofVirtual().start(task);
        try {
            return task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while waiting for the forge", e);
        } catch (TimeoutException e) {
            throw unreachable(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : failure(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    private RuntimeException failure(Throwable cause) {
        for (Throwable link = cause; link != null; link = link.getCause()) {
            if (link instanceof CertificateException) {
                return new Stalled(
                        "the TLS certificate of the forge at " + root
                                + " is not trusted; put its CA into spec.caBundle of the ChangeRepository",
                        cause);
            }
        }
        return unreachable(cause);
    }

    private Unavailable unreachable(Throwable cause) {
        return new Unavailable("the forge at " + root + " does not answer; Holdpoint retries", cause);
    }

    private Response read(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
        byte[] bytes;
        try (InputStream in = response.body()) {
            bytes = in.readNBytes(MAX_RESPONSE + 1);
        }
        if (bytes.length > MAX_RESPONSE) {
            throw new Stalled("the forge's response to " + request.uri().getPath() + " is larger than "
                    + (MAX_RESPONSE >> 20) + " MiB; delete the oversized comments or reviews");
        }
        try {
            return new Response(response.statusCode(), JSON.readTree(bytes), response.headers());
        } catch (JsonProcessingException e) {
            if (response.statusCode() / 100 == 2) {
                throw new Stalled(
                        root
                                + " does not answer with JSON; check spec.forge of the ChangeRepository, and any login page in"
                                + " front of the forge",
                        e);
            }
            return new Response(response.statusCode(), JSON.missingNode(), response.headers());
        }
    }
}
