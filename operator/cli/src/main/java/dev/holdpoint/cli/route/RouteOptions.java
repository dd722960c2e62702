package dev.holdpoint.cli.route;

import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.settings.SigningKeyOption;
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

    @Mixin
    private SigningKeyOption key = new SigningKeyOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for Holdpoint (default: ${DEFAULT-VALUE})")
    private int timeout = 120;

    @Mixin
    private CloneOptions clone = new CloneOptions();

    public Optional<Path> key() {
        return key.file();
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeout);
    }

    public LedgerSettings ledger(UserTerminal terminal, Optional<Sha256> root) {
        return LedgerSettings.of(clone, terminal, root);
    }

    public Optional<LedgerSettings> ledgerIfInRepository(UserTerminal terminal) {
        return LedgerSettings.ifInRepository(clone, terminal);
    }
}
