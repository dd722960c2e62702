package dev.holdpoint.runner.gate;

import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.runner.ApplyGate;
import java.time.Duration;

/** Constructs the gate of one apply pod. */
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
                        new ChangeBranch(new IntakeEdits(), parts.signatures(), ports.rounds()),
                        new RoundJudge(parts.signatures()),
                        new OutcomeReporter(
                                changes, new StatusWriter(parts.client(), ports.clock(), (before, after) -> {})),
                        INTENT_LIMIT,
                        Sleeper.REAL),
                subject,
                assignment);
    }
}
