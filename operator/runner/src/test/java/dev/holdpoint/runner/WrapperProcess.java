package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A process that has the wrapper's lock until it is killed. File locks cannot be tested within one process. */
final class WrapperProcess implements AutoCloseable {
    private final Process process;

    /** Returns once the process has the lock. */
    WrapperProcess(RunPaths paths) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WrapperProcess.class.getName(),
                        paths.root().toString())
                .start();
        assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("held");
    }

    public static void main(String[] args) throws IOException {
        WrapperLock lock = new WrapperLock(new RunPaths(Path.of(args[0])));
        lock.hold();
        System.out.println("held");
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } finally {
            Reference.reachabilityFence(lock);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
