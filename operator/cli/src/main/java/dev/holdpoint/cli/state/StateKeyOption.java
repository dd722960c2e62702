package dev.holdpoint.cli.state;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --key} of the commands that decrypt a stored state or log. */
public final class StateKeyOption {
    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key for encrypted state (default: the operator's, if you may read its Secret)")
    private Path file;

    /** The private keys in the file; empty if the user gave none. */
    public Optional<String> pem() {
        return Optional.ofNullable(file).map(StateReader::pem);
    }

    /** Null if the user gave none. */
    Path file() {
        return file;
    }
}
