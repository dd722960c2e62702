package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.util.Optional;

/**
 * Where a round belongs. A rejection blocks every later round of its pull request, and is lifted for one revision at a time.
 *
 * @param revision the same for all rounds and stacks of one version of the edits, and for no other
 * @param pullRequest empty without a forge
 * @param required the approvals that the round needs; one more overrules a rejection
 * @param resources those of the plan, in the entry of a rejection only
 * @param edit in the entry of a rejection only
 */
public record RoundScope(
        Sha256 revision, Optional<Long> pullRequest, int required, PlannedResources resources, RejectedEdit edit) {
    public RoundScope(Sha256 revision, Optional<Long> pullRequest, int required) {
        this(revision, pullRequest, required, PlannedResources.NONE, RejectedEdit.NONE);
    }

    public RoundScope with(PlannedResources planned, RejectedEdit rejected) {
        return new RoundScope(revision, pullRequest, required, planned, rejected);
    }
}
