package dev.holdpoint.kubernetes;

import dev.holdpoint.ports.ServerTime;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks the API server's time from the {@code Date} header (RFC 9110, 6.6.1) of responses to ordinary requests.
 * Between responses it advances by the monotonic clock, which nobody can set.
 */
public final class ApiServerTime implements Interceptor, ServerTime {
    private static final long KEPT = Duration.ofMinutes(1).toNanos();

    private final LongSupplier nanos;
    private Optional<Said> last = Optional.empty();

    /** @param nanos as {@link System#nanoTime} */
    public ApiServerTime(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private record Said(Instant time, long at) {
        Instant after(long now) {
            return time.plusNanos(now - at);
        }
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        Optional.ofNullable(response.header("Date"))
                .flatMap(ApiServerTime::read)
                .ifPresent(this::hear);
    }

    private static Optional<Instant> read(String date) {
        try {
            return Optional.of(Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date)));
        } catch (DateTimeException e) {
            // Some answer without a date is as good as none.
            return Optional.empty();
        }
    }

    /** An answer that lay about says an earlier time than it is, so for a while the latest counts. */
    synchronized void hear(Instant time) {
        long now = nanos.getAsLong();
        boolean late = last.filter(
                        said -> now - said.at() < KEPT && said.after(now).isAfter(time))
                .isPresent();
        if (!late) {
            last = Optional.of(new Said(time, now));
        }
    }

    @Override
    public synchronized Optional<Instant> now() {
        return last.map(said -> said.after(nanos.getAsLong()));
    }
}
