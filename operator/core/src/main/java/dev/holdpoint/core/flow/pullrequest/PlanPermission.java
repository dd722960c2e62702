package dev.holdpoint.core.flow.pullrequest;

import java.util.List;
import java.util.Optional;

/**
 * Whether a commit of a pull request may be planned. A plan runs the commit's code, so a fork, or an author or pusher who is not on
 * the roster, needs an approver's permission for that exact commit.
 *
 * @param allowedBy the forge id of the approver who gave it
 */
public record PlanPermission(boolean granted, Optional<Long> allowedBy) {
    public static final PlanPermission NOT_NEEDED = new PlanPermission(true, Optional.empty());

    /**
     * An approver's plan command.
     *
     * @param involved whether that person wrote or pushed the edits, in a team of several
     */
    public record Request(long approver, boolean namesCommit, boolean involved) {}

    /**
     * Decides for one stack. The pull request of a failed change has no author on the roster, so the approver who asks for the retry
     * takes the place of the author.
     *
     * @param trusted whether the branch is in no fork, and all its authors may edit the stack
     */
    public static PlanPermission of(boolean trusted, boolean retry, List<Request> requests) {
        if (trusted && !retry) {
            return NOT_NEEDED;
        }
        Optional<Long> approver = requests.stream()
                .filter(it -> trusted || (it.namesCommit() && !it.involved()))
                .map(Request::approver)
                .findFirst();
        return new PlanPermission(approver.isPresent(), approver);
    }
}
