package dev.holdpoint.settings;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which roster was in force at a moment, as the ledger has it. */
public final class RosterHistory {
    private RosterHistory() {}

    /**
     * The roster at an entry.
     *
     * @param head digest of that entry in hex; null when there was none
     * @return empty when none was recorded up to then, or it cannot be read
     */
    public static Optional<Roster> at(History history, String head) {
        List<Proven> entries = history.proven();
        return head == null
                ? Optional.empty()
                : last(Sha256.tryParse(head)
                        .flatMap(it -> Proven.upTo(entries, it))
                        .orElse(entries));
    }

    /** The last roster among these entries. */
    static Optional<Roster> last(List<Proven> entries) {
        Optional<SettingsDocument> last = Optional.empty();
        for (Proven entry : entries) {
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals(SignaturePolicy.ROSTER)) {
                last = Optional.of(document);
            }
        }
        return last.flatMap(
                document -> new CanonicalSettings().roster(document) instanceof Parsed.Ok<Roster>(var roster)
                        ? Optional.of(roster)
                        : Optional.empty());
    }

    /** Whether a history has the newest roster of a known one, or a successor that was signed under it. */
    public static boolean isKept(History known, History next) {
        return rosters(known)
                .limit(1)
                .allMatch(last -> rosters(next)
                        .anyMatch(it -> SignaturePolicy.nextRoster(
                                        it,
                                        new CanonicalSettings().roster(it).orThrow(),
                                        last,
                                        new CanonicalSettings().roster(last).orThrow())
                                instanceof Standing.InForce));
    }

    /** Newest first. */
    private static Stream<SettingsDocument> rosters(History history) {
        return history.proven().reversed().stream()
                .flatMap(it -> it.fact() instanceof SettingsRecorded(var document)
                                && document.id().kind().equals(SignaturePolicy.ROSTER)
                        ? Stream.of(document)
                        : Stream.empty());
    }
}
