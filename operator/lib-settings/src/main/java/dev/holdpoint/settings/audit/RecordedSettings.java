package dev.holdpoint.settings.audit;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.Takeovers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings in a ledger, each verified again under the signature policy and the roster of its time. They determine
 * the key that must have signed each entry: the attestor key in the repository's settings at that time.
 */
public final class RecordedSettings {
    private static final String REPOSITORY = "ChangeRepository";

    private final CanonicalSettings texts = new CanonicalSettings();
    private final TreeMap<Long, Roster> rosters = new TreeMap<>();
    private final TreeMap<Long, SshPublicKey> attestors = new TreeMap<>();
    private Optional<SettingsDocument> roster = Optional.empty();
    private Optional<String> repository = Optional.empty();

    private long lastGap;

    /** The version of the repository whose gap is not recorded yet. Only other settings may come between the two. */
    private Optional<SettingsDocument> takeover = Optional.empty();

    private RecordedSettings() {}

    /** What judging came to. */
    public sealed interface Result {
        /** Every version came into force by right. */
        record Proven(RecordedSettings settings) implements Result {}

        /** This entry should not be there. */
        record Broken(long entry, String why) implements Result {}
    }

    /** Of a ledger without entries. */
    static RecordedSettings none() {
        return new RecordedSettings();
    }

    /**
     * Goes on from what was judged before, which stays as it is.
     *
     * @param more the entries that came on top
     * @param root fingerprint that the first roster must have
     */
    static Result extend(RecordedSettings before, List<Proven> more, Sha256 root) {
        RecordedSettings settings = new RecordedSettings();
        settings.rosters.putAll(before.rosters);
        settings.attestors.putAll(before.attestors);
        settings.roster = before.roster;
        settings.repository = before.repository;
        settings.lastGap = before.lastGap;
        settings.takeover = before.takeover;
        for (Proven proven : more) {
            List<String> problems = settings.take(proven, root);
            if (!problems.isEmpty()) {
                return new Result.Broken(proven.entry().number(), String.join("; ", problems));
            }
        }
        return new Result.Proven(settings);
    }

    private List<String> take(Proven proven, Sha256 root) {
        long number = proven.entry().number();
        if (proven.fact() instanceof LedgerGap gap) {
            return gap(gap);
        }
        if (!(proven.fact() instanceof SettingsRecorded(var document))) {
            if (takeover.isPresent()) {
                return List.of("the takeover of " + takeover.get().id() + " must be recorded first");
            }
            return attestors.isEmpty()
                    ? List.of("it was recorded before the settings of its repository, which name who may record")
                    : List.of();
        }
        if (document.id().kind().equals(SignaturePolicy.ROSTER)) {
            return roster(number, document, root);
        }
        if (rosters.isEmpty()) {
            return List.of("no roster was recorded before it");
        }
        // A History answers for its end; what was in force before this entry is kept here.
        Standing standing = SignaturePolicy.settings(
                document, Optional.empty(), rosters.lastEntry().getValue());
        return switch (standing) {
            case Standing.NotInForce(var reasons) -> reasons;
            case Standing.InForce in ->
                document.id().kind().equals(REPOSITORY) ? repository(number, document) : List.of();
        };
    }

    /** The roster that counts is the one after the lost settings, so a signer who was removed in the gap cannot sign for it. */
    private List<String> gap(LedgerGap gap) {
        try {
            if (!takeover.flatMap(Takeovers::repository).flatMap(Takeovers::gap).equals(Optional.of(gap))) {
                return List.of("no signed version of the repository names this takeover");
            }
        } catch (IllegalArgumentException e) {
            return List.of("the signed takeover is not valid: " + e.getMessage());
        }
        Standing standing = SignaturePolicy.settings(
                takeover.orElseThrow(), Optional.empty(), rosters.lastEntry().getValue());
        takeover = Optional.empty();
        lastGap = gap.number();
        return standing instanceof Standing.NotInForce(var reasons) ? reasons : List.of();
    }

    private List<String> roster(long number, SettingsDocument document, Sha256 root) {
        return switch (texts.roster(document)) {
            case Parsed.Bad<Roster>(var reason) -> List.of(reason);
            case Parsed.Ok<Roster>(var next) -> {
                Standing standing = roster.isEmpty()
                        ? SignaturePolicy.firstRoster(document, next, root)
                        : SignaturePolicy.nextRoster(
                                document,
                                next,
                                roster.get(),
                                rosters.lastEntry().getValue());
                if (standing instanceof Standing.NotInForce(var reasons)) {
                    yield reasons;
                }
                roster = Optional.of(document);
                rosters.put(number, next);
                yield List.of();
            }
        };
    }

    private List<String> repository(long number, SettingsDocument document) {
        if (repository.isPresent() && !repository.get().equals(document.id().name())) {
            return List.of(
                    "it is of the repository " + document.id().name() + ", this is the ledger of " + repository.get());
        }
        return switch (texts.attestorKey(document)) {
            case Parsed.Bad<SshPublicKey>(var reason) -> List.of(reason);
            case Parsed.Ok<SshPublicKey>(var key) -> {
                repository = Optional.of(document.id().name());
                attestors.put(number, key);
                if (Takeovers.gapNumber(document) > lastGap) {
                    takeover = Optional.of(document);
                }
                yield List.of();
            }
        };
    }

    /** Whether it is known whose signature entries must bear. */
    boolean nameAttestor() {
        return !attestors.isEmpty();
    }

    /**
     * Whose signature an entry may bear. One key, but for the entry that records a change of the key: there the one
     * before and the one after. Entries before the repository's first settings bear the key that these name.
     *
     * @return empty as long as no settings of the repository are recorded; then there is nothing but settings, which
     *     people signed
     */
    public Set<SshPublicKey> signersOf(long entry) {
        if (attestors.isEmpty()) {
            return Set.of();
        }
        Map.Entry<Long, SshPublicKey> now = attestors.floorEntry(entry);
        if (now == null) {
            return Set.of(attestors.firstEntry().getValue());
        }
        Map.Entry<Long, SshPublicKey> before = attestors.lowerEntry(entry);
        return now.getKey() == entry && before != null && !before.getValue().equals(now.getValue())
                ? Set.of(now.getValue(), before.getValue())
                : Set.of(now.getValue());
    }

    /** The roster that was in force when an entry was written. */
    public Optional<Roster> rosterAt(long entry) {
        return Optional.ofNullable(rosters.floorEntry(entry)).map(Map.Entry::getValue);
    }

    /** The key that signs the next entry; empty as long as no settings of the repository are recorded. */
    public Optional<SshPublicKey> attestor() {
        return Optional.ofNullable(attestors.lastEntry()).map(Map.Entry::getValue);
    }

    /** The name of the repository; empty as long as its settings are not recorded. */
    public Optional<String> repository() {
        return repository;
    }
}
