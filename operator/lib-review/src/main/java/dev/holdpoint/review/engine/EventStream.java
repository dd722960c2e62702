package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * Splits the machine-readable UI of OpenTofu and Terraform into events, one JSON object a line
 * (https://opentofu.org/docs/internals/machine-readable-ui). Lines that are cut off or are no events are skipped.
 */
final class EventStream {
    /** The longest line that is looked at; events about resources are short, outputs and details need not be. */
    private static final int MAX_LINE = 1 << 20;

    private static final long MAX_STREAM = 512L << 20;
    private static final ObjectReader JSON = new ObjectMapper().reader();

    private EventStream() {}

    /** Returns false if the stream is too long to be read to its end. */
    static boolean read(InputStream stream, Consumer<JsonNode> events) throws IOException {
        InputStream in = new BufferedInputStream(stream, 1 << 16);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long total = 0;
        boolean tooLong = false;
        for (int c = in.read(); c >= 0; c = in.read()) {
            if (++total > MAX_STREAM) {
                return false;
            }
            if (c != '\n') {
                tooLong |= line.size() >= MAX_LINE;
                if (!tooLong) {
                    line.write(c);
                }
                continue;
            }
            if (!tooLong) {
                parse(line.toByteArray(), events);
            }
            line.reset();
            tooLong = false;
        }
        parse(line.toByteArray(), events);
        return true;
    }

    private static void parse(byte[] line, Consumer<JsonNode> events) throws IOException {
        if (line.length == 0 || line[0] != '{') {
            return;
        }
        JsonNode event;
        try {
            event = JSON.readTree(line);
        } catch (JsonProcessingException cutOffOrNoEvent) {
            return;
        }
        events.accept(event);
    }
}
