package dev.holdpoint.settings;

import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads takeovers from a ledger. A takeover is a signed version of the ChangeRepository with new keys for the operator
 * and the attestor, and with the states that the new cluster starts from. The former cluster has neither that version
 * nor those keys, so its settings are not in force and its ledger entries would not verify. After lost entries,
 * a takeover also names the {@link LedgerGap}, and may keep the cluster and its keys.
 */
public final class Takeovers {

    /** The kind of settings that records a takeover. */
    public static final String KIND = "ChangeRepository";

    /** Starts the attestor's message about a takeover that it does not record. */
    public static final String NOT_RECORDED = "the takeover is not recorded: ";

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

    /**
     * The ledger entry that a repository's settings ask for; empty if they name no gap.
     *
     * @throws IllegalArgumentException if the gap is not valid
     */
    public static Optional<LedgerGap> gap(RepositorySpec repository) {
        return Optional.ofNullable(repository.recovery)
                .map(it -> it.gap)
                .map(gap -> new LedgerGap(
                        gap.number,
                        head(gap.surviving),
                        Stream.ofNullable(gap.abandoned)
                                .flatMap(List::stream)
                                .map(Takeovers::head)
                                .toList(),
                        Stream.ofNullable(gap.settings)
                                .flatMap(List::stream)
                                .map(it -> new SettingsDocument.Id(it.kind, it.name, it.version))
                                .toList(),
                        repository.recovery.stacks.stream()
                                .map(Takeovers::stack)
                                .toList()));
    }

    /** The number of the gap in a repository's document; 0 if it has none. Fields of a later release are ignored. */
    public static long gapNumber(SettingsDocument document) {
        try {
            return CanonicalSettings.JSON
                    .readTree(document.canonical())
                    .at("/spec/recovery/gap/number")
                    .asLong();
        } catch (IOException e) {
            throw new Stalled(document.id() + " is not JSON", e);
        }
    }

    /** Whether the settings name a gap that is newer than the ledger's. Later versions repeat a recorded one without effect. */
    public static boolean isPending(RepositorySpec repository, List<LedgerGap> recorded) {
        return repository.recovery != null
                && repository.recovery.gap != null
                && recorded.stream().allMatch(it -> it.number() < repository.recovery.gap.number);
    }

    /** The attestor's reason for not recording a takeover, from a repository's status, which may be null. */
    public static Optional<String> refusal(SettingsStatus status) {
        return Optional.ofNullable(status).map(it -> it.undelivered).orElse(List.of()).stream()
                .map(it -> String.valueOf(it.message))
                .filter(it -> it.startsWith(NOT_RECORDED))
                .findFirst();
    }

    private static LedgerGap.Head head(LedgerHead head) {
        return new LedgerGap.Head(head.number, Sha256.parse(head.head));
    }

    private static LedgerGap.Stack stack(RecoveredStack entry) {
        return new LedgerGap.Stack(
                entry.name,
                entry.order,
                entry.accepted != null,
                Optional.ofNullable(entry.state).map(it -> new ChangeEnded.StateMove(it.lineage, it.serial, it.serial)),
                Optional.ofNullable(entry.appliedCommit),
                Optional.ofNullable(entry.mergeCommit));
    }
}
