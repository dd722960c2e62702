package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Parsed;
import java.time.DateTimeException;
import java.util.Map;

/**
 * The content of one ledger entry as a typed value; the only place where entries are written and parsed. A writer
 * creates a fact, and a reader gets the same fact back, or the reason that the entry is invalid.
 */
public sealed interface Fact
        permits SettingsRecorded,
                VoteRecorded,
                ReviewWitnessed,
                RejectionLifted,
                ChangeRefused,
                PlanApproved,
                PodIntended,
                ChangeEnded,
                Intervention,
                BackendRecorded,
                LedgerGap,
                Checkpoint {

    /** Which kind of entry holds it. */
    EntryKind kind();

    /** One line each. */
    Map<String, String> fields();

    /** What lies beside the entry, by file name; of a remembered fact without the texts for people. */
    Map<String, byte[]> attachments();

    /** As a history keeps it: all that any rule asks for, and of texts for people the digest. */
    default Fact remembered() {
        return this;
    }

    /**
     * Reads a fact back.
     *
     * @param attachments the bytes, already compared with the digests that the entry names
     * @return the fact; or why this is none: a field is missing, superfluous or out of its limits
     */
    static Parsed<Fact> of(Entry entry, Map<String, byte[]> attachments) {
        try {
            FactReader in = new FactReader(entry, attachments);
            Fact fact = switch (entry.kind()) {
                case SETTINGS -> SettingsRecorded.read(in);
                case VOTE -> VoteRecorded.read(in);
                case REVIEW -> ReviewWitnessed.read(in);
                case LIFTED -> RejectionLifted.read(in);
                case REFUSED -> ChangeRefused.read(in);
                case APPROVED -> PlanApproved.read(in);
                case INTENT -> PodIntended.read(in);
                case APPLIED, FAILED, ENDED -> ChangeEnded.read(in);
                case STOP, KILL, PAUSE, RESUME -> Intervention.read(in);
                case BACKEND -> BackendRecorded.read(in);
                case TAKEOVER -> LedgerGap.read(in);
                case CHECKPOINT -> Checkpoint.read(in);
            };
            // One spelling: what would be written differently, or says more, is not what we wrote.
            if (!fact.fields().equals(entry.fields())
                    || !fact.attachments().keySet().equals(attachments.keySet())
                    || fact.kind() != entry.kind()) {
                return new Parsed.Bad<>("its fields or attachments are not those of a "
                        + entry.kind().word());
            }
            return new Parsed.Ok<>(fact);
        } catch (IllegalArgumentException | DateTimeException e) {
            return new Parsed.Bad<>(e.getMessage());
        }
    }
}
