package dev.holdpoint.runner.gate;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.context.RoundJudge;
import dev.holdpoint.runner.ApplyGate;
import java.time.Duration;

/** The gate of {@link ShopAtWork#POD}, which does not wait for long. */
public final class ShopGate {
    private ShopGate() {}

    /** The gate of the shop's usual change. */
    public static ApplyGate of(ShopWorld world, Ports ports, RunApi.Assignment assignment, Runnable claimed) {
        return of(
                world,
                ports,
                assignment,
                claimed,
                world.changes().find("agents", "more-memory").orElseThrow());
    }

    /**
     * The gate for the current round of this change.
     *
     * @param claimed happens when the pod has the lock and the change stands at Applying
     */
    public static ApplyGate of(
            ShopWorld world, Ports ports, RunApi.Assignment assignment, Runnable claimed, InfrastructureChange change) {
        StatusWriter reporter = new StatusWriter(world.kube.client(), ShopWorld.CLOCK, (before, after) -> {
            if (after.phase == Phase.Applying) {
                claimed.run();
            }
        });
        GateDependencies parts = new GateDependencies(
                world.changes(),
                world.branches(),
                new RoundJudge(OperatorSignatures::good),
                new OutcomeReporter(world.changes(), reporter),
                Duration.ofSeconds(1),
                pause -> Thread.sleep(pause.dividedBy(50)));
        GateSubject subject = new GateSubject(
                change.getMetadata().getNamespace(),
                change.getMetadata().getName(),
                change.getMetadata().getUid(),
                change.getStatus().round,
                change.getSpec().stacks.getFirst(),
                ShopAtWork.POD);
        return new OrderGate(ports, parts, subject, assignment);
    }
}
