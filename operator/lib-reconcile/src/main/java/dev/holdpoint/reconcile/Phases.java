package dev.holdpoint.reconcile;

import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.RunObstacle;
import dev.holdpoint.core.verdict.Tier;

/** Converts phases and tiers between the API's enums and core's. */
public final class Phases {
    private Phases() {}

    /** Where a change stands; {@code null} is one that nobody has seen yet. */
    public static FlowPhase stage(Phase phase) {
        if (phase == null) {
            return FlowPhase.NEW;
        }
        return switch (phase) {
            case Pending -> FlowPhase.PENDING;
            case Open -> FlowPhase.OPEN;
            case Planning -> FlowPhase.PLANNING;
            case Refused -> FlowPhase.REFUSED;
            case AwaitingApproval -> FlowPhase.AWAITING_APPROVAL;
            case Approved -> FlowPhase.APPROVED;
            case Rejected -> FlowPhase.REJECTED;
            case Applying -> FlowPhase.APPLYING;
            case Applied -> FlowPhase.APPLIED;
            case Failed -> FlowPhase.FAILED;
            case Withdrawn -> FlowPhase.WITHDRAWN;
            case Superseded -> FlowPhase.SUPERSEDED;
            case Expired -> FlowPhase.EXPIRED;
            case Drafted -> FlowPhase.DRAFTED;
            case Reviewed -> FlowPhase.REVIEWED;
            case Merged -> FlowPhase.MERGED;
        };
    }

    /** @throws IllegalArgumentException for NEW, which no phase says */
    public static Phase phase(FlowPhase stage) {
        return switch (stage) {
            case NEW -> throw new IllegalArgumentException("a change that nobody has seen has no phase");
            case PENDING -> Phase.Pending;
            case OPEN -> Phase.Open;
            case PLANNING -> Phase.Planning;
            case REFUSED -> Phase.Refused;
            case AWAITING_APPROVAL -> Phase.AwaitingApproval;
            case APPROVED -> Phase.Approved;
            case REJECTED -> Phase.Rejected;
            case APPLYING -> Phase.Applying;
            case APPLIED -> Phase.Applied;
            case FAILED -> Phase.Failed;
            case WITHDRAWN -> Phase.Withdrawn;
            case SUPERSEDED -> Phase.Superseded;
            case EXPIRED -> Phase.Expired;
            case DRAFTED -> Phase.Drafted;
            case REVIEWED -> Phase.Reviewed;
            case MERGED -> Phase.Merged;
        };
    }

    public static ObstacleName obstacle(RunObstacle obstacle) {
        return switch (obstacle) {
            case POD_DENIED -> ObstacleName.PodDenied;
            case POD_PENDING -> ObstacleName.PodPending;
            case POD_LOST -> ObstacleName.PodLost;
            case NODE_LOST -> ObstacleName.NodeLost;
            case OVERDUE -> ObstacleName.Overdue;
            case STOPPING -> ObstacleName.Stopping;
            case LOCK_HELD -> ObstacleName.LockHeld;
        };
    }

    /** How sharply a plan is looked at, in the API's word. */
    public static TierName tier(Tier tier) {
        return switch (tier) {
            case NONE -> TierName.None;
            case LOW -> TierName.Low;
            case NORMAL -> TierName.Normal;
            case HIGH -> TierName.High;
            case CRITICAL -> TierName.Critical;
        };
    }
}
