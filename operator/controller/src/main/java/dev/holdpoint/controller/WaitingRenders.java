package dev.holdpoint.controller;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.runs.RunRoles;
import java.util.stream.Stream;

/**
 * Counts the render pods that are waiting for a plan, or will be before a given change's pod. Concurrent reconciles all
 * read before any starts a pod, so counting pods alone would admit them all. A change therefore also counts those that
 * may start at the same moment: those whose plan run is not younger than its own. Of any set of changes with waiting
 * render pods, the one with the youngest plan run has counted all the others.
 */
record WaitingRenders(RunLookup runs) {
    /** @param plan the plan run of this change, which is under way */
    int before(String uid, Runs.Observation plan) {
        return (int) Stream.concat(
                        runs.underWay(RunKind.RENDER, RunRoles.OPERATOR).stream(),
                        runs.underWay(RunKind.PLAN, RunRoles.OPERATOR).stream()
                                .filter(other -> !other.made().isAfter(plan.made())))
                .map(Runs.UnderWay::changeUid)
                .filter(other -> !other.equals(uid))
                .distinct()
                .count();
    }
}
