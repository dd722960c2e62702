package dev.holdpoint.runner;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.run.RunLogs;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** Cuts a log into parts within the limits of {@link RunLogs}. Of a longer log it keeps the start and the end, where errors are. */
final class LogParts {
    private static final int MAX_LINE_CHARS = 32 << 10;
    private static final int MAX_LIVE_PARTS = RunLogs.MAX_PARTS - 3;

    private final Deque<byte[]> unsent = new ArrayDeque<>();
    private final ByteArrayOutputStream open = new ByteArrayOutputStream();
    private final Deque<byte[]> tail = new ArrayDeque<>();
    private int tailBytes;
    private boolean dropped;
    private int sent;
    private int headBytes;

    /** The arguments are zero, unless the sidecar was restarted. */
    LogParts(int sent, int headBytes) {
        this.sent = sent;
        this.headBytes = headBytes;
    }

    int sent() {
        return sent;
    }

    int headBytes() {
        return headBytes;
    }

    void add(String text) {
        byte[] line = bytes(Excerpt.marked(text, MAX_LINE_CHARS));
        if (headBytes < RunLogs.HEAD_BYTES) {
            if (headBytes + line.length < RunLogs.HEAD_BYTES && sent + unsent.size() < MAX_LIVE_PARTS) {
                headBytes += line.length;
                write(line);
                return;
            }
            headBytes = RunLogs.HEAD_BYTES;
            write(bytes("[Holdpoint: the log has reached its limit. Its last lines follow when the run ends.]"));
        }
        tail.add(line);
        tailBytes += line.length;
        while (tailBytes > RunLogs.TAIL_BYTES) {
            tailBytes -= tail.remove().length;
            dropped = true;
        }
    }

    /** Adds the last lines of a log that has reached its limit. */
    void end() {
        if (dropped) {
            write(bytes("[Holdpoint: lines are left out here.]"));
        }
        tail.forEach(this::write);
        tail.clear();
        tailBytes = 0;
        dropped = false;
    }

    /**
     * Sends what is new. After an exception, the next call sends the same part again.
     *
     * @return false if the sink keeps no log
     */
    boolean sendTo(RunLogs.LogSink sink) {
        closePart();
        while (!unsent.isEmpty()) {
            if (!sink.store(sent, unsent.element())) {
                return false;
            }
            unsent.remove();
            sent++;
        }
        return true;
    }

    private void write(byte[] line) {
        if (open.size() + line.length > RunLogs.MAX_PART_BYTES) {
            closePart();
        }
        open.writeBytes(line);
    }

    private void closePart() {
        if (open.size() > 0) {
            unsent.add(open.toByteArray());
            open.reset();
        }
    }

    private static byte[] bytes(String line) {
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
