package dev.holdpoint.git;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * A remote's answer to the first HTTP request of a fetch. With protocol 2 it lists capabilities and no refs, and each later request is
 * complete and authenticated on its own. Reusing the answer halves the round trips of a poll. Thread-safe.
 */
final class CapabilityCache {
    static final String QUERY = "service=git-upload-pack";
    static final String TYPE = "application/x-git-upload-pack-advertisement";
    private static final Duration LIFE = Duration.ofMinutes(10);
    private static final int MAX_BYTES = 4096;
    private static final Pattern VERSION_2 = Pattern.compile("(?s)(001e# " + QUERY + "\n0000)?000eversion 2\n.*0000");

    private volatile Optional<Answer> last = Optional.empty();

    private record Answer(byte[] body, long at) {}

    Optional<byte[]> get() {
        return last.filter(it -> System.nanoTime() - it.at() < LIFE.toNanos()).map(Answer::body);
    }

    void clear() {
        last = Optional.empty();
    }

    /** Returns a stream with the same bytes. An answer in an older protocol contains the refs, and is never kept. */
    InputStream record(InputStream answer, boolean gzip) throws IOException {
        byte[] start = answer.readNBytes(MAX_BYTES);
        if (start.length < MAX_BYTES) {
            byte[] body = gzip ? unzip(start) : start;
            if (body.length < MAX_BYTES
                    && VERSION_2
                            .matcher(new String(body, StandardCharsets.ISO_8859_1))
                            .matches()) {
                last = Optional.of(new Answer(body, System.nanoTime()));
            }
        }
        return new SequenceInputStream(new ByteArrayInputStream(start), answer);
    }

    private static byte[] unzip(byte[] zipped) throws IOException {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            return in.readNBytes(MAX_BYTES);
        }
    }
}
