package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.CacheLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheLockTest {
    /** Another process: takes the lock, says so, and lets go when its input ends. */
    static final class Other {
        private Other() {}

        public static void main(String[] arguments) {
            CacheLock.alone(Path.of(arguments[0]), () -> {}, () -> {
                try {
                    System.out.println("mine");
                    System.in.read();
                    Files.writeString(Path.of(arguments[1]), "made");
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }

    @Test
    void whoever_comes_second_says_so_and_finds_what_the_first_made(@TempDir Path folder) throws Exception {
        Path lock = folder.resolve("tool.lock");
        Path made = folder.resolve("tool");
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        lock.toString(),
                        made.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(other.inputReader().readLine()).isEqualTo("mine");
            List<String> seen = new ArrayList<>();
            CacheLock.alone(
                    lock,
                    () -> {
                        seen.add(Files.exists(made) ? "too late" : "waiting");
                        finish(other);
                    },
                    () -> seen.add(Files.exists(made) ? "made" : "not made"));
            assertThat(seen).containsExactly("waiting", "made");
        } finally {
            other.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        }
    }

    private static void finish(Process other) {
        try {
            other.getOutputStream().close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
