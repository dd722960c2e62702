package dev.holdpoint.kubernetes;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Decompresses a gzip response (RFC 1952) that arrives in chunks. The checksum is left to TLS, and a missing end to the parser. */
final class GzipChunks {

    static final byte FIRST_BYTE = 0x1f;

    private static final int HEADER_BYTES = 10;
    private static final int FLAGS = 3;

    @FunctionalInterface
    interface Sink {
        /** Must read all of the chunk, whose buffer is used again. */
        void take(ByteBuffer chunk) throws IOException;
    }

    private final Inflater inflater = new Inflater(true);
    private final ByteBuffer plain = ByteBuffer.allocate(65_536);
    private final Sink sink;
    private int header;
    private boolean ended;

    GzipChunks(Sink sink) {
        this.sink = sink;
    }

    void take(ByteBuffer chunk) throws IOException {
        for (; header < HEADER_BYTES && chunk.hasRemaining(); header++) {
            if (chunk.get() != 0 && header == FLAGS) {
                throw new IOException(
                        "a proxy has compressed the API server's response with optional gzip headers; turn its compression off");
            }
        }
        if (ended) {
            return;
        }
        inflater.setInput(chunk);
        try {
            while (inflater.inflate(plain.clear()) > 0) {
                sink.take(plain.flip());
            }
        } catch (DataFormatException e) {
            throw new IOException("the API server's compressed response is damaged", e);
        }
        if (inflater.finished()) {
            ended = true;
            inflater.end();
        }
    }
}
