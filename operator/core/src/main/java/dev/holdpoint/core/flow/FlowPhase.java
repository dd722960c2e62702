package dev.holdpoint.core.flow;

/** The phase of a change. The names match the API's phases, whose transitions the API server validates. */
public enum FlowPhase {
    NEW,
    PENDING,
    OPEN,
    PLANNING,
    REFUSED,
    AWAITING_APPROVAL,
    APPROVED,
    REJECTED,
    APPLYING,
    APPLIED,
    FAILED,
    WITHDRAWN,
    SUPERSEDED,
    EXPIRED,
    REVIEWED,
    MERGED,
    DRAFTED;

    /** True when no edge leads on from here. */
    public boolean isEnd() {
        return switch (this) {
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED -> true;
            case NEW,
                    PENDING,
                    OPEN,
                    PLANNING,
                    REFUSED,
                    AWAITING_APPROVAL,
                    APPROVED,
                    REJECTED,
                    APPLYING,
                    REVIEWED,
                    DRAFTED -> false;
        };
    }
}
