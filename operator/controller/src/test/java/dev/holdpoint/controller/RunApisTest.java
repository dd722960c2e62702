package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.runs.RunApiContract;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.testing.MemoryRunApi;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The desk that tests have keeps what that of the controller keeps; see {@code AttestorRunApiTest} for the other one. */
@Tag("slow")
class RunApisTest {
    private static RunPod pod(RunKind kind) {
        return new RunPod(kind, "a-namespace", "a-pod", "a-pod-uid", kind.word() + "-1", ShopWorld.UID, 1);
    }

    @Nested
    class InMemory implements RunApiContract {
        @Override
        public Scene context() {
            MemoryRunApi desk = new MemoryRunApi(pod -> Optional.of(new Assignment(
                    "OpenTofu", "1", "ab", "", Map.of(), "cd", "", Optional.empty(), Optional.empty(), 60)));
            return new Scene(
                    desk,
                    pod(RunKind.RENDER),
                    Delivery.Rendered::new,
                    () -> desk.kept().stream()
                            .map(first -> ((Delivery.Rendered) first).json())
                            .findFirst());
        }
    }

    @Nested
    class OfTheController {
        @TempDir
        private Path folder;

        private final RenderCache renders = new RenderCache();
        private ShopWorld world;
        private InfrastructureChange change;

        @BeforeEach
        void world() {
            world = new ShopWorld(folder);
        }

        @AfterEach
        void close() {
            world.close();
        }

        private void change(Phase phase) {
            change = world.change(phase);
            world.branch(change);
        }

        private RunApiDependencies parts() {
            return new RunApiDependencies(renders, new RunReports(), woken -> {});
        }

        private ControllerRunApi controller() {
            return new ControllerRunApi(
                    world.ports(), world.changes(), world.branches(), world.shop.key("ada"), parts());
        }

        private Optional<byte[]> rendering(InfrastructurePlan plan) {
            return renders.find(ShopWorld.UID, 1, plan.getSpec().digest);
        }

        @Nested
        class Plans implements RunApiContract {
            @Override
            public Scene context() {
                change(Phase.Planning);
                return new Scene(
                        controller(),
                        pod(RunKind.PLAN),
                        plan -> new Delivery.Plan(plan, ""),
                        () -> world.ports()
                                .plans()
                                .find(ShopWorld.UID, 1)
                                .map(world.ports().plans()::bytes));
            }
        }

        /** What it was made from is a tree and a change, as large as an agent made them. */
        @Test
        void what_a_plan_run_was_given_is_forgotten_when_it_has_delivered() {
            change(Phase.Planning);
            ControllerRunApi desk = controller();
            desk.assignment(pod(RunKind.PLAN));
            assertThat(desk.deliver(pod(RunKind.PLAN), new Delivery.Failed("it crashed")))
                    .isEqualTo(Receipt.STORED);

            assertThat(desk.deliver(pod(RunKind.PLAN), new Delivery.Plan(new byte[] {1}, "")))
                    .isEqualTo(Receipt.UNWANTED);
        }

        @Nested
        class Renderings implements RunApiContract {
            @Override
            public Scene context() {
                change(Phase.Planning);
                InfrastructurePlan plan = world.plan(change, "a plan");
                return new Scene(controller(), pod(RunKind.RENDER), Delivery.Rendered::new, () -> rendering(plan));
            }
        }
    }
}
