package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.ports.git.CommitDraft;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The result of building a change's commit from its edits. */
public sealed interface BuildResult {
    /** Every objection to the edits. */
    record Refused(List<EditFinding> findings) implements BuildResult {
        public Refused {
            findings = List.copyOf(findings);
        }
    }

    /**
     * The edits may be made.
     *
     * @param draft the change commit; the same draft again when asked again with the same base and source
     * @param base commit of the base branch that it stands on
     * @param source the pushed commit that it was copied from
     * @param emails addresses of authors and co-authors of the pushed commits: they join the requester's chain
     */
    record Ready(CommitDraft draft, String base, Optional<String> source, Set<String> emails) implements BuildResult {
        public Ready {
            emails = Set.copyOf(emails);
        }
    }
}
