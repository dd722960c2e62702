package dev.holdpoint.e2e.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Holds an engine in the middle of an apply until the test creates a file in its working directory. The barrier is part
 * of the configuration, so it is closed before the engine starts and no test has to be quicker than the engine.
 *
 * <p>Provisioners are refused, so the engine polls in HCL and sleeps by computing {@code bcrypt}, which a plan never
 * evaluates. A round takes about half a second while the barrier is closed and a millisecond once it is open. A barrier
 * that nobody opens therefore ends after about eight minutes.
 */
public final class ApplyBarrier {
    private static final String FILE = "barrier-open";

    private ApplyBarrier() {}

    /** An HCL number whose evaluation waits at the barrier if the HCL condition is true. */
    public static String expression(String condition) {
        return "length([for i in range(%s ? 1000 : 0) : bcrypt(\"wait\", fileexists(\"%s\") ? 4 : 13)])"
                .formatted(condition, FILE);
    }

    public static void open(ProcessHandle engine) {
        create(engine, FILE);
    }

    /** Creates an empty file in the engine's working directory, where the configuration can test for it. */
    public static void create(ProcessHandle engine, String file) {
        Path directory = Path.of("/proc", Long.toString(engine.pid()), "cwd");
        try {
            Files.writeString(directory.resolve(file), "");
        } catch (IOException e) {
            // An engine that was just killed has no working directory any more.
            if (Files.exists(directory)) {
                throw new UncheckedIOException("cannot create " + file + " for process " + engine.pid(), e);
            }
        }
    }
}
