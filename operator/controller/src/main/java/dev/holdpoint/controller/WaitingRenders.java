package dev.holdpoint.controller;

import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.runs.RunRoles;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Counts the render pods that are waiting for a plan, or will be before a given change's pod. Concurrent reconciles all
 * read before any starts a pod, so counting pods alone would admit them all. A change therefore also counts those that
 * may start at the same moment: those whose plan run is not younger than its own. Of any set of changes with waiting
 * render pods, the one with the youngest plan run has counted all the others.
 */
final class WaitingRenders {
    /** Forty changes that are planned look every two seconds each, and a list of all Jobs costs more than all else they read. */
    private static final Duration SHARED = Duration.ofSeconds(1);

    private final Runs runs;
    private final LongSupplier clock;
    private Look last;

    /** @param clock as {@link System#nanoTime} */
    WaitingRenders(Runs runs, LongSupplier clock) {
        this.runs = runs;
        this.clock = clock;
    }

    /** All that was under way at a moment. */
    private record Look(List<Runs.UnderWay> renders, List<Runs.UnderWay> plans, long at) {}

    /** @param plan the plan run of this change, which is under way */
    int before(String uid, Runs.Observation plan) {
        Look look = look(new Runs.UnderWay(uid, plan.made()));
        Set<String> others = new HashSet<>();
        for (Runs.UnderWay render : look.renders()) {
            others.add(render.changeUid());
        }
        for (Runs.UnderWay other : look.plans()) {
            if (!other.made().isAfter(plan.made())) {
                others.add(other.changeUid());
            }
        }
        others.remove(uid);
        return others.size();
    }

    /** One for all who ask within a moment. Where a plan run is missing, so may be those that are as old as it. */
    private synchronized Look look(Runs.UnderWay plan) {
        long now = clock.getAsLong();
        if (last == null || now - last.at() >= SHARED.toNanos() || !last.plans().contains(plan)) {
            last = new Look(
                    runs.underWay(RunKind.RENDER, RunRoles.OPERATOR),
                    runs.underWay(RunKind.PLAN, RunRoles.OPERATOR),
                    now);
        }
        return last;
    }
}
