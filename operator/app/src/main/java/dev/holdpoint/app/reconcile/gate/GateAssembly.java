package dev.holdpoint.app.reconcile.gate;

import dev.holdpoint.app.port.RunDesk;
import dev.holdpoint.app.port.Sleeper;
import dev.holdpoint.app.reconcile.Changes;
import dev.holdpoint.app.reconcile.Ports;
import dev.holdpoint.app.reconcile.Reporter;
import dev.holdpoint.app.reconcile.RoleParts;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.IntakeEdits;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import dev.holdpoint.app.runner.ApplyGate;
import java.time.Duration;

/** The gate of one apply pod, put together. */
public final class GateAssembly {
    private static final Duration INTENT_LIMIT = Duration.ofMinutes(2);

    private GateAssembly() {}

    /** Its reporter writes status and no Events: an apply account may do nothing in a tenant's namespace but that. */
    public static ApplyGate gate(RoleParts parts, GateSubject subject, RunDesk.Assignment assignment) {
        Ports ports = parts.ports();
        Changes changes = new Changes(parts.client());
        return new OrderGate(
                ports,
                new GateParts(
                        changes,
                        new ChangeBranch(new IntakeEdits(), parts.signatures(), ports),
                        new RoundJudge(parts.signatures()),
                        new OutcomeReporter(
                                changes, new Reporter(parts.client(), ports.clock(), (before, after) -> {})),
                        INTENT_LIMIT,
                        Sleeper.REAL),
                subject,
                assignment);
    }
}
