package dev.holdpoint.forge.http;

import dev.holdpoint.ports.notifications.NotificationSender;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Posts notifications with the process's proxy and trust store. It follows no redirect. Exceptions and response bodies may quote
 * the URL, so a failure is described in fixed words.
 */
public final class HttpNotificationSender implements NotificationSender {
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final int MAX_CAUSES = 10;

    private final Duration timeout;
    private final Clock clock;

    public HttpNotificationSender(Duration timeout, Clock clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Messages are rare, so no client is kept between them. */
    @Override
    public Optional<Failure> post(URI url, String json) {
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
        try {
            HttpResponse<InputStream> response = http.send(
                    HttpRequest.newBuilder(url)
                            .timeout(timeout)
                            .header("Content-Type", "application/json; charset=utf-8")
                            .header("User-Agent", "holdpoint")
                            .POST(HttpRequest.BodyPublishers.ofString(json))
                            .build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            return status / 100 == 2
                    ? Optional.empty()
                    : Optional.of(new Failure(
                            "the webhook answers with HTTP " + status + "; " + advice(status), retryAfter(response)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(new Failure(unreachable(e), Duration.ZERO));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(new Failure("the operator was stopped while it waited for the webhook", Duration.ZERO));
        } finally {
            http.shutdownNow();
        }
    }

    private static String advice(int status) {
        if (status / 100 == 3) {
            return "redirects are not followed, so set the URL that it redirects to";
        }
        return switch (status) {
            case 400, 415, 422 -> "check that it accepts the chosen format, slack or json";
            case 401, 403, 404, 405, 410 ->
                "check that the URL is complete, and that the webhook and its channel still exist";
            case 407 -> "the proxy asks for a login, which Holdpoint does not support";
            case 429 -> "it limits the rate of messages";
            default -> "check the service behind it";
        };
    }

    private String unreachable(Exception e) {
        if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(CertificateException.class::isInstance)) {
            return "the webhook's TLS certificate is not trusted; check the host name, or add its CA to the chart value extraCAs";
        }
        return (e instanceof HttpTimeoutException
                        ? "the webhook does not answer within " + timeout.toSeconds() + " s"
                        : "the webhook cannot be reached (" + e.getClass().getSimpleName() + ")")
                + "; check its host name, the chart value proxy, and any egress rules for holdpoint-system";
    }

    /** Retry-After is a number of seconds or a date (RFC 9110, 10.2.3). */
    private Duration retryAfter(HttpResponse<?> response) {
        Duration asked = response.headers()
                .firstValue("Retry-After")
                .flatMap(after -> after.matches("[0-9]{1,9}")
                        ? Optional.of(Duration.ofSeconds(Long.parseLong(after)))
                        : RateLimit.date(after).map(end -> Duration.between(clock.instant(), end)))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
        return asked.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : asked;
    }
}
