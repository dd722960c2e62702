package dev.holdpoint.cli.settings;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The SSH key with which a command signs settings. */
public final class SigningKeyOption {
    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your key; by default the one in ~/.ssh that may sign settings")
    private Path key;

    public Optional<Path> file() {
        return Optional.ofNullable(key);
    }
}
