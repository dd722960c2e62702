package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Unavailable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MB = 1 << 20;

    private final MemoryBudget memoryBudget = new MemoryBudget(10, Duration.ofMillis(20));

    /** In a pass of its own, which has not ended. */
    private void another(long bytes) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                memoryBudget.enter(bytes);
                done.complete(null);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        done.join();
    }

    @Test
    void large_plans_wait_for_each_other_and_small_ones_for_nobody() {
        memoryBudget.enter(6 * MB);
        assertThatThrownBy(() -> another(6 * MB))
                .hasCauseInstanceOf(Unavailable.class)
                .hasMessageContaining("other large plans");
        another(4 * MB);
        another(MB / 2);

        memoryBudget.leave();
        another(6 * MB);
    }

    @Test
    void what_is_larger_than_all_of_it_is_judged_alone() {
        memoryBudget.enter(1000 * MB);
        assertThatThrownBy(() -> another(MB)).hasCauseInstanceOf(Unavailable.class);
        memoryBudget.leave();
        another(1000 * MB);
    }

    /** A pass may look twice before it acts. */
    @Test
    void who_is_in_does_not_wait_for_itself() {
        memoryBudget.enter(6 * MB);
        memoryBudget.enter(6 * MB);
        memoryBudget.leave();
        memoryBudget.leave();
        another(10 * MB);
        assertThatThrownBy(() -> another(MB)).hasCauseInstanceOf(Unavailable.class);
    }

    @Test
    void a_pass_that_fails_gives_its_room_back() {
        Role failing = new Role() {
            @Override
            public String name() {
                return "a-role";
            }

            @Override
            public Duration reconcile(InfrastructureChange change) {
                memoryBudget.enter(10 * MB);
                throw new Unavailable("no answer");
            }

            @Override
            public void trouble(InfrastructureChange change, String why, boolean administrator) {}
        };
        assertThatThrownBy(() -> new BudgetedRole(failing, memoryBudget).reconcile(new InfrastructureChange()))
                .isInstanceOf(Unavailable.class);
        another(10 * MB);
        assertThat(new BudgetedRole(failing, memoryBudget).name()).isEqualTo("a-role");
    }
}
