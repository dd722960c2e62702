package dev.holdpoint.ports.git;

import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.EntryKind;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The hash-chained record on the branch {@code holdpoint-ledger} of a repository. Only the attestor can append: whoever
 * else holds this port has no signing key and no credential for that branch.
 */
public interface Ledger extends LedgerReader {
    /**
     * Appends entries after the history that was read, all or none, in one push with a lease. The time of each is its draft's, or the earliest that may
     * follow: see {@link History#timeOfNext}.
     *
     * @throws IllegalArgumentException if an entry cannot follow that history (an order given twice, an approval
     *     without recorded votes, …), which is a mistake of the caller; nothing was pushed
     * @throws Stalled if the remote does not let us, or our key is not the one that the settings name
     * @return the history with the entries; empty when somebody else appended first: read again and decide again
     */
    Optional<History> append(History after, List<Draft> drafts);

    default Optional<History> append(History after, Draft draft) {
        return append(after, List.of(draft));
    }

    /**
     * Appends a checkpoint after the newest entry that this process has read or written.
     *
     * @return as {@link #append} does
     */
    Optional<History> checkpoint(Instant now, CheckpointNeeds needs);

    /** The same ledger without the memory of earlier reads, which refuses a shortened branch. Only for recording a takeover. */
    Ledger afresh();

    /** An entry without number and link. */
    record Draft(Instant time, EntryKind kind, Map<String, String> fields, Map<String, byte[]> attachments) {
        public Draft {
            fields = Map.copyOf(fields);
            attachments = Map.copyOf(attachments);
        }

        /** What is written down for a fact. */
        public static Draft of(Instant time, Fact fact) {
            return new Draft(time, fact.kind(), fact.fields(), fact.attachments());
        }
    }
}
