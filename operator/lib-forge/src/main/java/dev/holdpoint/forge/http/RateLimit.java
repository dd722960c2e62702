package dev.holdpoint.forge.http;

import dev.holdpoint.ports.Unavailable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** Recognises a forge's rate limit in its responses, and blocks further requests until the limit ends. */
final class RateLimit {
    /** GitHub asks for at least a minute when it names no time, and for longer pauses if the limit persists. */
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private static final int LOW_SHARE = 5;

    private final String root;
    private final Clock clock;
    private Instant pausedUntil = Instant.MIN;
    private Duration nextPause = FIRST_PAUSE;
    private Instant lowUntil = Instant.MIN;

    RateLimit(String root, Clock clock) {
        this.root = root;
        this.clock = clock;
    }

    /** @throws Unavailable during a pause */
    synchronized void check() {
        if (clock.instant().isBefore(pausedUntil)) {
            throw limited();
        }
    }

    /** @throws Unavailable if the response reports a rate limit */
    synchronized void observe(RestClient.Response response) {
        Optional<Long> limit = count(response, "RateLimit-Limit");
        if (count(response, "RateLimit-Remaining")
                .filter(left -> left * LOW_SHARE < limit.orElse(0L))
                .isPresent()) {
            lowUntil = clock.instant()
                    .plus(capped(count(response, "RateLimit-Reset")
                            .map(reset -> until(Instant.ofEpochSecond(reset), response))
                            .orElse(FIRST_PAUSE)));
        }
        if (response.status() != 429 && response.status() != 403) {
            nextPause = FIRST_PAUSE;
            return;
        }
        Optional<Duration> asked = retryAfter(response).or(() -> untilReset(response));
        if (response.status() == 403
                && asked.isEmpty()
                && !response.message().toLowerCase(Locale.ROOT).contains("rate limit")) {
            return;
        }
        Instant now = clock.instant();
        // Requests that were already on their way report the same limit again.
        if (!now.isBefore(pausedUntil)) {
            pausedUntil = now.plus(capped(asked.orElse(nextPause)));
            nextPause = capped(nextPause.multipliedBy(2));
        }
        throw limited();
    }

    /** Whether GitLab's headers have shown that less than a fifth of the limit is left until its reset. */
    synchronized boolean isLow() {
        return clock.instant().isBefore(lowUntil);
    }

    private static Optional<Long> count(RestClient.Response response, String header) {
        return response.headers()
                .firstValue(header)
                .filter(text -> text.matches("[0-9]{1,12}"))
                .map(Long::parseLong);
    }

    private static Duration capped(Duration pause) {
        return pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    }

    /** Retry-After is a number of seconds or a date (RFC 9110, 10.2.3). */
    private Optional<Duration> retryAfter(RestClient.Response response) {
        return response.headers()
                .firstValue("Retry-After")
                .flatMap(after -> after.matches("[0-9]{1,9}")
                        ? Optional.of(Duration.ofSeconds(Long.parseLong(after)))
                        : date(after).map(end -> until(end, response)));
    }

    /** GitHub's hourly limit. */
    private Optional<Duration> untilReset(RestClient.Response response) {
        return response.headers()
                .firstValue("X-RateLimit-Remaining")
                .filter("0"::equals)
                .flatMap(none -> response.headers().firstValue("X-RateLimit-Reset"))
                .filter(reset -> reset.matches("[0-9]{1,12}"))
                .map(reset -> until(Instant.ofEpochSecond(Long.parseLong(reset)), response));
    }

    /** By the forge's clock, which may differ from ours. */
    private Duration until(Instant end, RestClient.Response response) {
        return Duration.between(response.date().orElseGet(clock::instant), end);
    }

    static Optional<Instant> date(String text) {
        try {
            return Optional.of(ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Unavailable limited() {
        return new Unavailable(
                "the forge at " + root + " limits Holdpoint's request rate; Holdpoint retries when the limit ends");
    }
}
