package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.text.CommandText;
import java.util.List;
import java.util.Optional;

/** Reads from a change's status the command that an approver runs next. */
public final class ApproverCommand {
    /** Starts the attestor's message for a plan that has its own stack's approvals, and needs one more. */
    public static final String OTHER_STACK = "waiting for an approver of another stack: ";

    private ApproverCommand() {}

    static boolean awaitsOtherStack(ChangeStatus status) {
        return status.message != null && status.message.startsWith(OTHER_STACK);
    }

    /** Empty unless the change is waiting for a permission or an approval. */
    public static Optional<String> of(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null) {
            return Optional.empty();
        }
        String id =
                change.getMetadata().getNamespace() + "/" + change.getMetadata().getName();
        return status.phase == Phase.AwaitingApproval
                ? Optional.ofNullable(status.plan)
                        .filter(any -> status.line == null || awaitsOtherStack(status))
                        .map(plan -> plan.digest)
                        .map(digest -> CommandText.approve(id, digest))
                : PermissionText.awaited(status).map(permission -> CommandText.allow(id, permission.commit));
    }

    /** For a terminal, with the command on a line of its own. */
    public static List<String> lines(String command) {
        return List.of("An approver reads the change, then runs this in a clone:", "  " + command);
    }
}
