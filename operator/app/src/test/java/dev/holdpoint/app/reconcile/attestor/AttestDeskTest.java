package dev.holdpoint.app.reconcile.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.app.port.RunDesk.Delivery;
import dev.holdpoint.app.port.RunDesk.RunPod;
import dev.holdpoint.app.port.RunKind;
import dev.holdpoint.app.reconcile.ShopWorld;
import dev.holdpoint.app.reconcile.runs.DeskParts;
import dev.holdpoint.app.reconcile.runs.RunBook;
import dev.holdpoint.app.reconcile.runs.RunDeskContract;
import dev.holdpoint.app.reconcile.scene.RenderCache;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The desk that the attestor has for its own render runs. */
class AttestDeskTest implements RunDeskContract {
    private static final RunPod POD =
            new RunPod(RunKind.RENDER, "a-namespace", "a-pod", "a-pod-uid", "render-1", ShopWorld.UID, 1);

    @TempDir
    private Path folder;

    private final RenderCache renders = new RenderCache();
    private ShopWorld world;
    private InfrastructurePlan plan;
    private AttestDesk desk;

    @BeforeEach
    void aChangeBeforeTheReviewers() {
        world = new ShopWorld(folder);
        InfrastructureChange change = world.change(Phase.AwaitingApproval);
        world.branch(change);
        plan = world.plan(change, "a plan");
        desk = new AttestDesk(world.ports(), world.changes(), new DeskParts(renders, new RunBook(), woken -> {}));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Override
    public Scene scene() {
        return new Scene(
                desk, POD, Delivery.Rendered::new, () -> renders.find(ShopWorld.UID, 1, plan.getSpec().digest));
    }
}
