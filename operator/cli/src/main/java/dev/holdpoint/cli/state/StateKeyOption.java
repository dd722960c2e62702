package dev.holdpoint.cli.state;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** {@code --key} of the commands that decrypt a stored state. */
final class StateKeyOption {
    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "private key for encrypted state (default: the operator's, if you may read its Secret)")
    private Path file;

    /** Null if the user gave none. */
    Path file() {
        return file;
    }
}
