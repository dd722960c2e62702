package dev.holdpoint.settings;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.Excerpt;
import java.util.Optional;

/** Writes and recognises the status of a repository whose ledger is invalid or has lost entries. */
public final class StoppedRepository {
    /** The reason of the conditions Ready and Stalled. */
    public static final String REASON = "LedgerStopped";

    private static final String PREFIX = "stopped: ";
    private static final int MAX_FAULT = 600;

    private StoppedRepository() {}

    /** The status message, with the digest of the newest entry that the cluster remembers. */
    public static String message(String fault, Optional<Sha256> newest) {
        return PREFIX + Excerpt.marked(fault, MAX_FAULT) + ". Nothing is approved or applied. " + remedy(newest);
    }

    /** The two ways to continue, with their commands. */
    public static String remedy(Optional<Sha256> newest) {
        return "Look for a complete clone, and do not fetch in it: "
                + newest.map(head -> "`holdpoint verify --head " + head.hex() + "` must pass there")
                        .orElse("take the one that fetched last")
                + ". Push it back with `git push --force origin origin/" + RefNames.LEDGER_BRANCH + ":"
                + RefNames.LEDGER + "`."
                + " If no clone is complete, an installer runs `holdpoint recover --prepare --same-cluster`.";
    }

    /** The repository's status message, if it is stopped. */
    public static Optional<String> of(ChangeRepository repository) {
        return Optional.ofNullable(repository.getStatus())
                .filter(it -> UnreadyReason.of(it) == UnreadyReason.LedgerStopped)
                .map(it -> it.message);
    }
}
