package dev.holdpoint.runner.gate;

import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.round.RoundJudge;
import java.time.Duration;

/**
 * The apply gate's collaborators, besides the ports.
 *
 * @param intentLimit how long the attestor may take to name this pod in the ledger
 */
record GateDependencies(
        Changes changes,
        ChangeBranch branches,
        RoundJudge judge,
        OutcomeReporter outcomes,
        Duration intentLimit,
        Sleeper sleeper) {}
