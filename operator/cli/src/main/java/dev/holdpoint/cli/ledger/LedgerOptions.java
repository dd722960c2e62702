package dev.holdpoint.cli.ledger;

import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Whether a command fetches the ledger, and against which fingerprint it verifies it. */
public final class LedgerOptions {
    @Option(names = "--offline", description = "do not fetch")
    private boolean offline;

    @Option(names = "--root", paramLabel = "FINGERPRINT", description = "the pinned fingerprint of the first roster")
    private String root;

    public Optional<Sha256> pin() {
        return SettingsReader.digest("--root", root);
    }

    public boolean isOffline() {
        return offline;
    }
}
