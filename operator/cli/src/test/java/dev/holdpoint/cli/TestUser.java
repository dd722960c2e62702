package dev.holdpoint.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/** A user with a home folder of their own, so that no test reads the keys of whoever runs it. */
public record TestUser(Path home) {
    /** Copies a key pair to {@code ~/.ssh}. */
    public TestUser withKey(Path key, String name) throws IOException {
        Path ssh = Files.createDirectories(home.resolve(".ssh"));
        Files.copy(key, ssh.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Path.of(key + ".pub"), ssh.resolve(name + ".pub"));
        return this;
    }

    /** @param typed all of standard input */
    public UserSession at(Instant now, String typed) {
        return new UserSession(
                Map.of("HOME", home.toString()), InstantSource.fixed(now), new BufferedReader(new StringReader(typed)));
    }
}
