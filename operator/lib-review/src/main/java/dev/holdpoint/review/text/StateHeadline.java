package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.flow.WaitReason;
import java.util.Map;
import java.util.Objects;

/** The state of a change in a few words of our own. */
record StateHeadline(ChangeProgress progress) {
    static final String WAITS_FOR_PERMISSION = "Waiting for permission to plan";
    static final String WAITS_FOR_APPLY = "Approved, waiting for the apply";
    static final String DRAFT = "Planned as a draft";
    static final String NOT_MERGED = "Applied, not merged";

    private static final Map<WaitReason, String> BEFORE_PLAN = Map.of(
            WaitReason.OTHER_CHANGE, "Waiting for another change",
            WaitReason.STATE_IMPORT, "Waiting for the state import");

    private static final Map<WaitReason, String> BEFORE_APPLY = Map.of(
            WaitReason.BRANCH_RULES,
            "Approved, waiting for the branch rules",
            WaitReason.PAUSE,
            "Approved, applies are paused",
            WaitReason.TAKE_IN,
            "Approved, waiting for the pull request of a take-in",
            WaitReason.STAGING,
            "Approved, waiting for staging",
            WaitReason.WINDOW,
            "Approved, waiting for an apply window",
            WaitReason.RECOVERY_POINT,
            "Approved, waiting for a recovery point",
            WaitReason.BACKEND,
            "Approved, waiting for the state backend",
            WaitReason.OTHER_STACK,
            "Approved, but held back",
            WaitReason.LINE,
            "Approved, waiting for another change",
            WaitReason.OTHER_CHANGE,
            "Approved, waiting for another change");

    String text() {
        return text(true);
    }

    /** @param countNone whether to say "(0 of 2)", which above a review only repeats its headline */
    String text(boolean countNone) {
        String phase = progress.isApproved() ? "Approved" : phase(countNone);
        return switch (progress.status().obstacle) {
            case null -> phase(countNone);
            case Stopping -> "Stopping";
            case PodLost -> "Apply pod lost, stack locked";
            case PodDenied -> phase + ", pod denied";
            case PodPending -> phase + ", waiting for a pod";
            case NodeLost -> phase + ", node not responding";
            case Overdue -> phase + ", overdue";
            case LockHeld -> phase + ", waiting for the state lock";
        };
    }

    private String phase(boolean countNone) {
        ChangeStatus status = progress.status();
        return switch (progress.phase()) {
            case Pending, Open, Planning ->
                PermissionText.awaited(status).isPresent()
                        ? WAITS_FOR_PERMISSION
                        : BEFORE_PLAN.getOrDefault(progress.reason(), "Planning");
            case AwaitingApproval, Approved ->
                progress.needsApprovals()
                        ? approvalsSoFar(countNone)
                        : BEFORE_APPLY.getOrDefault(progress.reason(), WAITS_FOR_APPLY);
            case Refused -> Boolean.TRUE.equals(status.observed) ? "Would be refused" : "Refused";
            case Drafted -> DRAFT;
            case Applied -> progress.needsMerge() ? NOT_MERGED : "Applied";
            case Failed -> status.stop != null && status.stop.round.equals(status.round) ? "Stopped" : "Failed";
            case Rejected -> progress.awaitsRejecters() ? "Rejected earlier, waiting for approval" : "Rejected";
            case Reviewed, Merged, Applying, Withdrawn, Superseded, Expired ->
                progress.phase().name();
        };
    }

    private String approvalsSoFar(boolean countNone) {
        ChangeStatus status = progress.status();
        if (progress.reason() == WaitReason.ALARM) {
            return "Alarm, do not approve";
        }
        if (progress.reason() == WaitReason.OTHER_APPROVER) {
            return "Waiting for an approver of another stack";
        }
        if ((status.line != null || status.rejections != null)
                && !Objects.equals(status.round, status.countedRound)
                && status.outdatedSince == null) {
            return "Planned again, checking earlier decisions";
        }
        boolean counted = status.approvals != null && (countNone || !status.approvals.startsWith("0/"));
        return (status.outdatedSince == null ? "Waiting for approval" : "Outdated plan, waiting for approval")
                + (counted ? " (" + status.approvals.replace("/", " of ") + ")" : "");
    }
}
