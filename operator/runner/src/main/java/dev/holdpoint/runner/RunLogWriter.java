package dev.holdpoint.runner;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Stores the engine's output while it runs, from a thread of its own. A failure is printed, and never reaches the run. */
final class RunLogWriter {
    private static final long LONGEST_PAUSE_MILLIS = 60_000;
    private static final String PARTS = "parts";
    private static final String BYTES = "bytes";

    private final Sidecar.Parts pod;
    private final EngineOutput output;
    private final Path position;
    private final LogParts parts;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private boolean wanted = true;
    private String lastProblem = "";

    /** Continues the log that an earlier sidecar of this pod began. */
    RunLogWriter(Sidecar.Parts pod) throws IOException {
        this.pod = pod;
        this.output = new EngineOutput(pod.paths(), pod.engine());
        this.position = pod.paths().sidecar().resolve("log-position");
        Map<String, Long> saved = output.offsets();
        if (Files.exists(position)) {
            for (String line : Files.readAllLines(position)) {
                String[] pair = line.split("=", 2);
                saved.put(pair[0], Long.parseLong(pair[1]));
            }
        }
        this.parts = new LogParts(
                saved.getOrDefault(PARTS, 0L).intValue(),
                saved.getOrDefault(BYTES, 0L).intValue());
    }

    void start() {
        Thread.ofPlatform().daemon().name("log").start(this::follow);
    }

    /** Stores the rest. Safe to repeat, which tries a failed part again. */
    void finish() {
        stopped.countDown();
        flush(true);
    }

    /** The pause grows with the age of the run, because each part is an object in etcd. */
    private void follow() {
        long shortest = pod.firstProgress().toMillis() / 2;
        long age = 0;
        try {
            for (long pause = shortest;
                    !stopped.await(pause, TimeUnit.MILLISECONDS);
                    pause = Math.min(Math.max(age / 20, shortest), LONGEST_PAUSE_MILLIS)) {
                age += pause;
                flush(false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void flush(boolean ended) {
        if (!wanted) {
            return;
        }
        try {
            int before = parts.sent();
            output.read(ended, parts::add);
            if (ended) {
                parts.end();
            }
            wanted = parts.sendTo(pod.output());
            if (parts.sent() > before) {
                save();
            }
        } catch (IOException | RuntimeException e) {
            // Any other message might quote the output.
            String problem = e instanceof Unavailable || e instanceof Stalled
                    ? e.getMessage()
                    : e.getClass().getName();
            if (!problem.equals(lastProblem)) {
                pod.log().println("Cannot store the engine's output; the run goes on: " + problem);
            }
            lastProblem = problem;
        }
    }

    private void save() throws IOException {
        Map<String, Long> all = new HashMap<>(output.offsets());
        all.put(PARTS, (long) parts.sent());
        all.put(BYTES, (long) parts.headBytes());
        Path unfinished = position.resolveSibling(position.getFileName() + ".new");
        Files.write(
                unfinished,
                all.entrySet().stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .toList());
        Files.move(unfinished, position, StandardCopyOption.ATOMIC_MOVE);
    }
}
