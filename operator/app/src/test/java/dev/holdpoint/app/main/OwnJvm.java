package dev.holdpoint.app.main;

import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A class in a process of its own: for what is set, or ends, once for a whole JVM. */
public final class OwnJvm {
    private OwnJvm() {}

    /** What its {@code main} printed, and in the last line {@code code} and its exit code. */
    public static String run(Path folder, Class<?> main, String... arguments) {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        List<String> shell = List.of("sh", "-c", "\"$@\"; echo code $?", "sh");
        return Processes.must(
                folder,
                Stream.of(shell.stream(), java, Stream.of(arguments))
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }
}
