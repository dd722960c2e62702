package dev.holdpoint.devtools.cluster;

import java.io.FileReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The environment of the user's shell, which only downloads get: they need the user's proxy, certificates and mirrors.
 * The launcher starts the demo and {@code dev up} with a few listed variables and a private home, so that no server,
 * engine or Git command can use a real credential. It passes the user's variables on a pipe, which no child inherits.
 */
public final class UserEnvironment {
    private static final Map<String, String> VARIABLES = read(System.getProperty("holdpoint.userEnvironment"));

    private UserEnvironment() {}

    public static Map<String, String> variables() {
        return VARIABLES;
    }

    public static Path home() {
        return Path.of(VARIABLES.getOrDefault("HOME", System.getProperty("user.home")));
    }

    /** @param pipe has the output of {@code env -0}; null if this process has the user's environment itself */
    private static Map<String, String> read(String pipe) {
        if (pipe == null) {
            return System.getenv();
        }
        try (Reader in = new FileReader(pipe, StandardCharsets.UTF_8)) {
            StringWriter all = new StringWriter();
            in.transferTo(all);
            return Stream.of(all.toString().split("\0"))
                    .map(entry -> entry.split("=", 2))
                    .filter(entry -> entry.length == 2)
                    .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> entry[1], (first, last) -> last));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the user's environment from " + pipe, e);
        }
    }
}
