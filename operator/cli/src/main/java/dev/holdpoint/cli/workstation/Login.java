package dev.holdpoint.cli.workstation;

import dev.holdpoint.cli.host.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The home folder and environment that every program of a user starts with.
 *
 * @param home their folder
 * @param environment of their shell
 */
public record Login(Path home, Map<String, String> environment) {
    /** An ssh-agent that was forwarded over a dead connection never answers. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    public Login {
        environment = Map.copyOf(environment);
    }

    /** Of this process; other programs go by {@code HOME}, which the JVM does not. */
    public static Login current() {
        return new Login(
                Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home"))), System.getenv());
    }

    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** As people write it. */
    String shown(Path file) {
        return file.startsWith(home) ? "~/" + LocalPaths.relative(home, file) : file.toString();
    }

    /** How a program ended, and what it printed. */
    record Said(int exit, String output) {}

    /** Empty when the program is not there, or does not end. */
    Optional<Said> run(String... words) {
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            try {
                process.getOutputStream().close();
                var said = new FutureTask<>(() -> {
                    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                    return new Said(process.waitFor(), output);
                });
                Thread.ofVirtual().start(said);
                return Optional.of(said.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            } finally {
                process.destroy();
            }
        } catch (IOException | ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
