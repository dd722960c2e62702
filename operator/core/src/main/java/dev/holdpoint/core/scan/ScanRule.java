package dev.holdpoint.core.scan;

/** One rule of the static scan, which runs before the plan. It forbids something in a configuration, or reports it. */
interface ScanRule {
    /** Looks at everything, notes every sight. */
    void judge(Configuration all, Notes notes);
}
