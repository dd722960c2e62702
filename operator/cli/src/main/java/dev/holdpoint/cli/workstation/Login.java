package dev.holdpoint.cli.workstation;

import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    /** Empty when the program is not there, or does not end. */
    Optional<ProgramCall.Result> run(String... words) {
        try {
            return Optional.of(new ProgramCall(List.of(words))
                    .withOnly(environment)
                    .within(PATIENCE)
                    .run());
        } catch (IOException | Unavailable e) {
            return Optional.empty();
        }
    }
}
