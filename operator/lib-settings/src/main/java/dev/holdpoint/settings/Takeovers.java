package dev.holdpoint.settings;

import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads takeovers from a ledger. A takeover is a signed version of the ChangeRepository with new keys for the operator
 * and the attestor, and with the states that the new cluster starts from. The former cluster has neither that version
 * nor those keys, so its settings are not in force and its ledger entries would not verify.
 */
public final class Takeovers {

    /** The kind of settings that records a takeover. */
    public static final String KIND = "ChangeRepository";

    private Takeovers() {}

    /** The spec of a ChangeRepository's document, without signatures; empty for other kinds. */
    public static Optional<RepositorySpec> repository(SettingsDocument document) {
        if (!document.id().kind().equals(KIND)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CanonicalSettings.JSON.treeToValue(
                    CanonicalSettings.JSON.readTree(document.canonical()).path("spec"), RepositorySpec.class));
        } catch (IOException e) {
            throw new Stalled(document.id() + " cannot be read; use the release of Holdpoint that recorded it", e);
        }
    }

    /** Every recorded version of the ledger's repository, oldest first. */
    public static List<RepositorySpec> versions(History history) {
        return history.proven().stream()
                .map(Proven::fact)
                .filter(SettingsRecorded.class::isInstance)
                .flatMap(fact -> repository(((SettingsRecorded) fact).document()).stream())
                .toList();
    }

    /** The states that people signed for a recovery of this stack, oldest first. */
    public static List<RecoveredStack.State> signedStates(String stack, History history) {
        return versions(history).stream()
                .filter(version -> version.recovery != null)
                .flatMap(version -> version.recovery.stack(stack).stream())
                .filter(entry -> entry.state != null)
                .map(entry -> entry.state)
                .toList();
    }

    /**
     * Says that another cluster has taken over; empty if none has.
     *
     * @param own settings of any kind, as this cluster has them
     * @param recorded the ledger's last version of those settings
     */
    public static Optional<String> superseded(SettingsDocument own, Optional<SettingsDocument> recorded) {
        return recorded.filter(last -> last.id().version() >= own.id().version()
                        && !last.fingerprint().equals(own.fingerprint()))
                .flatMap(Takeovers::repository)
                .filter(last -> last.recovery != null
                        && !last.attestorKey.equals(repository(own).orElseThrow().attestorKey))
                .map(last -> "another cluster has taken over this repository with version " + last.version
                        + ", so this cluster plans, applies and records nothing for it. Use the new cluster, and remove"
                        + " Holdpoint from this one (docs/operate/disaster-recovery.md)");
    }
}
