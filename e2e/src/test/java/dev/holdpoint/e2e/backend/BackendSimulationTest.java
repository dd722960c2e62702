package dev.holdpoint.e2e.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.backend.BackendStatus.Reason;
import dev.holdpoint.e2e.backend.SimulatedStack.Fault;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Write-back against moto, under faults and outside writers. {@link SimulatedStack} checks every write and every apply. */
class BackendSimulationTest {
    private static final int EVENTS = 30;

    private static MotoBackends moto;
    private static SshSigner attestor;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        attestor = new Shop(folder).key("attestor");
        moto = new MotoBackends();
    }

    @AfterAll
    static void stop() {
        if (moto != null) {
            moto.close();
        }
    }

    @Test
    void a_restart_before_and_after_every_write_is_never_taken_for_a_loss() {
        try (SimulatedStack stack = new SimulatedStack(moto, "restarts", attestor)) {
            AtomicInteger writes = new AtomicInteger();
            stack.faults = () -> {
                stack.restart();
                return writes.incrementAndGet() % 2 == 1 ? Fault.LOST_REQUEST : Fault.LOST_REPLY;
            };
            settleUntil(stack, Reason.CURRENT);
            Runnable look = () -> assertThat(stack.settle()).isEqualTo(Reason.APPLYING);
            // The two locks must warn before the pod starts, and an order that gives up has them changed back.
            assertThat(stack.apply(look)).isFalse();
            assertThat(stack.apply(look)).isFalse();
            settleUntil(stack, Reason.CURRENT);

            var faults = stack.faults;
            stack.faults = () -> Fault.NONE;
            assertThat(stack.apply(look)).isTrue();
            stack.faults = faults;
            stack.observes = true;
            settleUntil(stack, Reason.RELEASED);

            assertThat(stack.modes()).containsExactly("kept", "released");
            assertLeftCurrent(stack);
        }
    }

    @Test
    void an_outside_write_just_before_the_write_back_survives_until_a_take_in() {
        try (SimulatedStack stack = new SimulatedStack(moto, "race", attestor)) {
            assertThat(stack.apply(() -> {})).isTrue();
            AtomicInteger writes = new AtomicInteger();
            stack.faults = () -> {
                // The first write removes the checksum, and the second is the state.
                if (writes.incrementAndGet() == 2) {
                    stack.writeOutside();
                }
                return Fault.NONE;
            };

            assertThat(stack.settle()).isEqualTo(Reason.FOREIGN_WRITE);
            stack.resume();
            assertThat(stack.apply(() -> {})).isFalse();
            stack.takeIn(stack::writeOutside);
            assertThat(stack.takeIns)
                    .as("take-ins of an object that has changed since")
                    .isZero();
            stack.observes = true;
            assertThat(stack.settle()).isEqualTo(Reason.FOREIGN_WRITE);
            assertThat(stack.laptop.state().orElseThrow()).contains("outside");

            stack.observes = false;
            stack.takeIn(() -> {});
            assertThat(stack.apply(() -> {})).isTrue();
            assertThat(stack.modes()).containsExactly("kept", "foreign-write", "foreign-write", "kept");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void a_short_mix_of_faults_and_outside_writers(int seed) {
        simulate(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void many_mixes_of_faults_and_outside_writers(int seed) {
        simulate(seed);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(4, 60);
    }

    private void simulate(int seed) {
        Random random = new Random(seed * 7919L);
        try (SimulatedStack stack = new SimulatedStack(moto, "seed-" + seed, attestor)) {
            stack.faults = () -> fault(stack, random);
            for (int i = 0; i < EVENTS; i++) {
                event(stack, random);
            }

            stack.faults = () -> Fault.NONE;
            stack.endOutsideRun();
            Reason reason = stack.settle();
            if (reason == Reason.LOCK_LOST) {
                stack.resume();
            } else if (reason == Reason.FOREIGN_WRITE) {
                stack.takeIn(() -> {});
            }
            assertThat(stack.apply(() -> {}))
                    .as("an apply after the remedy for " + reason)
                    .isTrue();
            stack.observes = true;
            assertThat(stack.settle()).isEqualTo(Reason.RELEASED);
            assertLeftCurrent(stack);
            System.out.println("seed " + seed + ": " + stack.applies + " applies, " + stack.takeIns + " take-ins, "
                    + stack.modes());
        }
    }

    private static void event(SimulatedStack stack, Random random) {
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 ->
                stack.apply(() -> {
                    if (random.nextInt(4) == 0) {
                        outsider(stack, random);
                    }
                    stack.settle();
                });
            case 4, 5 -> outsider(stack, random);
            case 6, 7 -> {
                stack.endOutsideRun();
                stack.takeIn(() -> {
                    if (random.nextInt(4) == 0) {
                        outsider(stack, random);
                    }
                });
            }
            case 8 -> stack.resume();
            case 9 -> {
                stack.bucketDown = true;
                assertThat(stack.apply(() -> {}))
                        .as("an apply during an outage")
                        .isFalse();
                stack.bucketDown = false;
            }
            default -> stack.settle();
        }
    }

    private static Fault fault(SimulatedStack stack, Random random) {
        int roll = random.nextInt(30);
        if (roll == 0) {
            outsider(stack, random);
        } else if (roll <= 2) {
            stack.restart();
        }
        return roll == 1 || roll == 3 ? Fault.LOST_REQUEST : roll == 2 || roll == 4 ? Fault.LOST_REPLY : Fault.NONE;
    }

    private static void outsider(SimulatedStack stack, Random random) {
        OutsideClient laptop = stack.laptop;
        switch (random.nextInt(6)) {
            case 0 -> stack.writeOutside();
            case 1 -> stack.tamper(laptop::unlockFile);
            case 2 -> stack.tamper(laptop::unlockTable);
            case 3 -> stack.tamper(laptop::lock);
            case 4 -> stack.tamper(laptop::delete);
            default -> {
                stack.tamper(laptop::lock);
                stack.writeOutside();
                stack.endOutsideRun();
            }
        }
    }

    private static void settleUntil(SimulatedStack stack, Reason wanted) {
        Reason reason = stack.settle();
        for (int i = 0; i < 40 && reason == Reason.UNAVAILABLE; i++) {
            reason = stack.settle();
        }
        assertThat(reason).isEqualTo(wanted);
    }

    private static void assertLeftCurrent(SimulatedStack stack) {
        assertThat(stack.laptop.state()).contains(stack.clusterState());
        assertThat(stack.laptop.locks()).isEmpty();
        assertThat(stack.laptop.hasChecksum() && stack.laptop.checksumFits()).isTrue();
    }
}
