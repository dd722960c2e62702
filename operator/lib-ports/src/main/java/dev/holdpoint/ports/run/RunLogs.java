package dev.holdpoint.ports.run;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.Optional;

/**
 * Stores the engine's unredacted output, encrypted with the states key. A log is a sequence of immutable parts, so it can be read
 * while it grows. Each call throws {@link Unavailable} if there is no answer, and {@link Stalled} if it is denied.
 */
public interface RunLogs {
    /** Bytes of text from the start of a run. */
    int HEAD_BYTES = 1 << 20;

    /** Bytes of text from the end of a run whose output is longer. */
    int TAIL_BYTES = 128 << 10;

    int MAX_PART_BYTES = 256 << 10;

    /** Each part is an object in etcd. */
    int MAX_PARTS = 300;

    /** @param attempt counts the round's runs of this kind that have a log, from 1 */
    record LogId(String stack, String changeUid, int round, RunKind kind, int attempt) {}

    /** Where a run pod sends its log. */
    interface LogSink {
        /** For a pod that keeps no log. */
        LogSink NONE = (part, text) -> false;

        /**
         * Safe to repeat.
         *
         * @param part from 0
         * @return false if this run's log is not kept
         */
        boolean store(int part, byte[] text);
    }

    /** False without a states key. */
    boolean isEnabled();

    /** Stores a part, unless it exists. Returns false, and stores nothing, without a states key. */
    boolean store(LogId log, int part, byte[] text);

    boolean exists(LogId log);

    Optional<byte[]> read(LogId log, int part);
}
