package dev.holdpoint.reconcile;

import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.FlowPhase;

/** The role that writes a change's status message in the current phase, so that the two never overwrite each other. */
public enum StatusOwner {
    CONTROLLER,
    ATTESTOR;

    /** The attestor speaks of a change that lies before the reviewers, who may overrule a reject, or is being applied. */
    public static StatusOwner of(FlowPhase stage, ApplyRun apply) {
        return switch (stage) {
            case AWAITING_APPROVAL, REJECTED, APPLYING -> ATTESTOR;
            case APPROVED -> apply instanceof ApplyRun.NotStarted ? CONTROLLER : ATTESTOR;
            case NEW,
                    PENDING,
                    OPEN,
                    PLANNING,
                    REFUSED,
                    APPLIED,
                    FAILED,
                    WITHDRAWN,
                    SUPERSEDED,
                    EXPIRED,
                    REVIEWED,
                    DRAFTED,
                    MERGED -> CONTROLLER;
        };
    }

    /** Who reports that a pass failed, when nobody could see how far an apply run is. */
    public static StatusOwner ofTrouble(FlowPhase stage) {
        return stage == FlowPhase.APPROVED ? ATTESTOR : of(stage, new ApplyRun.NotStarted());
    }
}
