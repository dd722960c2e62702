package dev.holdpoint.cli.route;

import dev.holdpoint.cli.ledger.CloneOptions;
import dev.holdpoint.core.digest.Sha256;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that sign settings by pull request. */
public final class RouteOptions {
    public static final String EXIT =
            "Exit 0 when the edit is in force; 2 for bad input; 3 when people must sign or merge; 4 when it cannot come into force; 5 when it is not in force yet.";

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "sign with this key; by default the one in ~/.ssh that may sign settings")
    private Path key;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for Holdpoint (default: ${DEFAULT-VALUE})")
    private int timeout = 120;

    @Mixin
    private CloneOptions clone = new CloneOptions();

    public Optional<Path> key() {
        return Optional.ofNullable(key);
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeout);
    }

    public LedgerSettings ledger(Dialog dialog, Optional<Sha256> root) {
        return LedgerSettings.of(clone, dialog, root);
    }
}
