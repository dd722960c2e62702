package dev.holdpoint.reconcile.runs;

/** The names of the two roles that start runs, as used in Jobs' labels and name digests. */
public final class RunRoles {
    /** The controller: its runs plan, render and apply. */
    public static final String OPERATOR = "operator";

    /** The attestor, which renders for itself. */
    public static final String ATTESTOR = "attestor";

    private RunRoles() {}
}
