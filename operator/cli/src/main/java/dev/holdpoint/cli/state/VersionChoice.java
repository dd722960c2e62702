package dev.holdpoint.cli.state;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import picocli.CommandLine.Option;

/** {@code --serial} and {@code --candidate}, which select a stored state other than the current one. */
final class VersionChoice {

    @Option(
            names = "--serial",
            paramLabel = "N",
            description = "a version from `state list` (default: the current one)")
    private Long serial;

    @Option(names = "--candidate", paramLabel = "ID", description = "a state that an apply could not store")
    private String candidate;

    boolean isCurrent() {
        return serial == null && candidate == null;
    }

    byte[] read(VersionReader reader) {
        if (serial != null && candidate != null) {
            throw new UserError(Exit.BAD_INPUT, "pass --serial or --candidate, not both");
        }
        if (candidate != null) {
            return reader.read(reader.candidate(candidate));
        }
        return reader.read(serial == null ? reader.current() : reader.version(serial));
    }
}
