package dev.holdpoint.runner.gate;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.MemoryGate;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The gate that tests of apply pods have keeps what the real one keeps. */
@Tag("slow")
class GatesTest {
    @Nested
    class InMemory implements ApplyGateContract {
        @Override
        public Pod pod() {
            MemoryGate lock = new MemoryGate();
            Assignment assignment = new Assignment(
                    "OpenTofu", "1", "ab", "", Map.of(), "cd", "", Optional.empty(), Optional.empty(), 60);
            return new Pod(
                    () -> lock.fresh(assignment),
                    () -> lock.holds = false,
                    () -> lock.stored.isEmpty() ? Optional.empty() : Optional.of(lock.newest()));
        }
    }

    @Nested
    class OfAnOrder implements ApplyGateContract {
        @TempDir
        private Path folder;

        private ShopWorld world;

        @AfterEach
        void close() {
            world.close();
        }

        @Override
        public Pod pod() {
            world = new ShopWorld(folder);
            ShopAtWork shop = new ShopAtWork(world);
            shop.approve();
            shop.name(ShopAtWork.POD);
            Assignment assignment = shop.assignment();
            Ports ports = shop.with(world.ports().plans(), world.ports().stateStore());
            return new Pod(
                    () -> shop.gate(ports, assignment, () -> {}),
                    () -> world.state(status -> {}),
                    () -> shop.state().current().map(ports.stateStore()::bytes));
        }
    }
}
