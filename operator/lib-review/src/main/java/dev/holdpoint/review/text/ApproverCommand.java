package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.change.ChangeIds;
import java.util.List;
import java.util.Optional;

/** Reads from a change's status the command that an approver runs next. */
public final class ApproverCommand {
    static final String ADVICE = "An approver reads the change, then runs this in a clone:";

    private ApproverCommand() {}

    /** Empty unless the change is waiting for a permission or an approval. */
    public static Optional<String> of(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null) {
            return Optional.empty();
        }
        String id = ChangeIds.of(change).toString();
        return status.phase == Phase.AwaitingApproval
                ? Optional.ofNullable(status.plan)
                        .filter(any -> lacksApproval(ChangeProgress.of(status)))
                        .map(plan -> plan.digest)
                        .map(digest -> CommandText.approve(id, digest))
                : PermissionText.awaited(status).map(permission -> CommandText.allow(id, permission.commit));
    }

    /** Nobody is asked to approve a plan with an alarm, or one whose approval could not be kept. */
    private static boolean lacksApproval(ChangeProgress progress) {
        WaitReason reason = progress.reason();
        return reason == WaitReason.OTHER_APPROVER
                || (progress.needsApprovals()
                        && progress.status().line == null
                        && reason != WaitReason.ALARM
                        && reason != WaitReason.OUTDATED_PLAN
                        && reason != WaitReason.PERMISSION);
    }

    /** For a terminal, with the command on a line of its own. */
    public static List<String> lines(String command) {
        return new NextCommand(ADVICE, command).lines();
    }
}
