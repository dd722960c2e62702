package dev.holdpoint.core.scan;

/**
 * The file by which a run replaces whatever backend a configuration names. No override file of a tree may have a
 * backend, so ours decides.
 */
public final class BackendOverride {
    /** Its name without ending. */
    public static final String STEM = "holdpoint_override";

    private BackendOverride() {}
}
