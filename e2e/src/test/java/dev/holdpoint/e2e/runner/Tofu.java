package dev.holdpoint.e2e.runner;

import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The real engine as a user runs it, with a local state. */
public final class Tofu {
    private Tofu() {}

    public static Path program() {
        return PlayedPod.engine();
    }

    /** Insists on success and returns standard output; standard error is left in the file {@code stderr}. */
    public static String run(Path folder, String... arguments) {
        Stream<String> shell = Stream.of(
                "sh", "-c", "exec \"$0\" \"$@\" 2>stderr", PlayedPod.engine().toString());
        return Processes.must(folder, Stream.concat(shell, Stream.of(arguments)).toArray(String[]::new));
    }
}
