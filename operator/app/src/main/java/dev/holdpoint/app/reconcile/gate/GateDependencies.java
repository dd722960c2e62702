package dev.holdpoint.app.reconcile.gate;

import dev.holdpoint.app.port.Sleeper;
import dev.holdpoint.app.reconcile.Changes;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import java.time.Duration;

/**
 * What the gate works with besides the ports.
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
