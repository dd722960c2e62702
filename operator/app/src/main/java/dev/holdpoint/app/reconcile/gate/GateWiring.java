package dev.holdpoint.app.reconcile.gate;

import dev.holdpoint.app.port.RunApi;
import dev.holdpoint.app.port.Sleeper;
import dev.holdpoint.app.reconcile.Changes;
import dev.holdpoint.app.reconcile.Ports;
import dev.holdpoint.app.reconcile.RoleDependencies;
import dev.holdpoint.app.reconcile.StatusWriter;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.IntakeEdits;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import dev.holdpoint.app.runner.ApplyGate;
import java.time.Duration;

/** The gate of one apply pod, put together. */
public final class GateWiring {
    private static final Duration INTENT_LIMIT = Duration.ofMinutes(2);

    private GateWiring() {}

    /** Its reporter writes status and no Events: an apply account may do nothing in a tenant's namespace but that. */
    public static ApplyGate gate(RoleDependencies parts, GateSubject subject, RunApi.Assignment assignment) {
        Ports ports = parts.ports();
        Changes changes = new Changes(parts.client());
        return new OrderGate(
                ports,
                new GateDependencies(
                        changes,
                        new ChangeBranch(new IntakeEdits(), parts.signatures(), ports),
                        new RoundJudge(parts.signatures()),
                        new OutcomeReporter(
                                changes, new StatusWriter(parts.client(), ports.clock(), (before, after) -> {})),
                        INTENT_LIMIT,
                        Sleeper.REAL),
                subject,
                assignment);
    }
}
