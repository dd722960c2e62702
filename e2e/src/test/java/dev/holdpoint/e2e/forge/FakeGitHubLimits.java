package dev.holdpoint.e2e.forge;

import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** GitHub's documented rate limits, for one account. */
final class FakeGitHubLimits {
    private static final int POINTS_A_MINUTE = 900;
    private static final int POINTS_OF_A_WRITE = 5;
    private static final int WRITES_A_MINUTE = 80;
    private static final int WRITES_AN_HOUR = 500;

    /** The primary limit. */
    int requestsAnHour = 5000;

    /** All requests so far that counted against the primary limit. */
    long counted;

    private int used;
    private Instant reset = Instant.MIN;
    private final Deque<Instant> points = new ArrayDeque<>();
    private final Deque<Instant> writes = new ArrayDeque<>();

    /** The refusal, if a limit is reached. A secondary limit counts a 304 too, and does not always name a time. */
    Optional<Response> admit(boolean write, Instant now) {
        if (!now.isBefore(reset)) {
            reset = now.plus(Duration.ofHours(1));
            used = 0;
        }
        if (used >= requestsAnHour) {
            return Optional.of(FakeGitHubCall.error(403, "API rate limit exceeded"));
        }
        Instant minuteAgo = now.minus(Duration.ofMinutes(1));
        points.removeIf(time -> !time.isAfter(minuteAgo));
        writes.removeIf(time -> !time.isAfter(now.minus(Duration.ofHours(1))));
        Response secondary = FakeGitHubCall.error(403, "You have exceeded a secondary rate limit.");
        if (points.size() >= POINTS_A_MINUTE) {
            return Optional.of(secondary.with("Retry-After", 60));
        }
        if (write
                && (writes.size() >= WRITES_AN_HOUR
                        || writes.stream().filter(minuteAgo::isBefore).count() >= WRITES_A_MINUTE)) {
            return Optional.of(secondary);
        }
        for (int point = 0; point < (write ? POINTS_OF_A_WRITE : 1); point++) {
            points.add(now);
        }
        if (write) {
            writes.add(now);
        }
        return Optional.empty();
    }

    /** Counts a response other than 304. */
    void count() {
        used++;
        counted++;
    }

    Response withHeaders(Response response) {
        return response.with("X-RateLimit-Limit", requestsAnHour)
                .with("X-RateLimit-Remaining", Math.max(0, requestsAnHour - used))
                .with("X-RateLimit-Reset", reset.getEpochSecond());
    }
}
