package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.FileEditDigest;
import java.util.List;

/** Looks for an edit among the commits of the base branch that one round's stack has not applied. */
public interface EditSearch {
    /** For a caller that has only the ledger. */
    EditSearch NONE = (files, commits) -> Found.NOWHERE;

    /**
     * @param files one part of the edit
     * @param commits their edits are the other part; one that cannot be read is skipped
     */
    Found find(List<FileEditDigest> files, List<String> commits);

    /**
     * @param commits those that brought the edit to the base branch, newest first; none if it is not there
     * @param inRound whether the round's own commit still has a part of it
     */
    record Found(List<String> commits, boolean inRound) {
        public static final Found NOWHERE = new Found(List.of(), false);
    }
}
