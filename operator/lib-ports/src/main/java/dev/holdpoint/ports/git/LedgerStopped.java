package dev.holdpoint.ports.git;

import dev.holdpoint.ports.Stalled;
import java.io.Serial;

/** Signals that Git answers, but the ledger is invalid or has lost entries. Nothing is approved or applied for its repository. */
public final class LedgerStopped extends Stalled {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String fault;

    /** Takes the fault as a clause without a final stop. */
    public LedgerStopped(String fault) {
        super(
                fault
                        + ". Nothing is approved or applied until an administrator has restored it; `holdpoint doctor` says how.");
        this.fault = fault;
    }

    public String fault() {
        return fault;
    }
}
