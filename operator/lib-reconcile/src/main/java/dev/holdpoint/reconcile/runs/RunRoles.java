package dev.holdpoint.reconcile.runs;

/** Who asks for runs: the names of the two roles in Jobs' labels and digests. */
public final class RunRoles {
    /** The controller: its runs plan, render and apply. */
    public static final String OPERATOR = "operator";

    /** The attestor, which renders for itself. */
    public static final String ATTESTOR = "attestor";

    private RunRoles() {}
}
