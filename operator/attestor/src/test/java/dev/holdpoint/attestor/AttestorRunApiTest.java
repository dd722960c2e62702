package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.runs.RunApiContract;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The desk that the attestor has for its own render runs. */
@Tag("slow")
class AttestorRunApiTest implements RunApiContract {
    private static final RunPod POD =
            new RunPod(RunKind.RENDER, "a-namespace", "a-pod", "a-pod-uid", "render-1", ShopWorld.UID, 1);

    @TempDir
    private Path folder;

    private final RenderCache renders = new RenderCache();
    private ShopWorld world;
    private InfrastructurePlan plan;
    private AttestorRunApi desk;

    @BeforeEach
    void aChangeBeforeTheReviewers() {
        world = new ShopWorld(folder);
        InfrastructureChange change = world.change(Phase.AwaitingApproval);
        world.branch(change);
        plan = world.plan(change, "a plan");
        desk = new AttestorRunApi(
                world.ports(), world.changes(), new RunApiDependencies(renders, new RunReports(), woken -> {}));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Override
    public Scene context() {
        return new Scene(
                desk, POD, Delivery.Rendered::new, () -> renders.find(ShopWorld.UID, 1, plan.getSpec().digest));
    }
}
