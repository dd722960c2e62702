package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.reconcile.runs.ScriptedRuns;
import dev.holdpoint.testing.MovingClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WarmPoolRefillTest {
    private final ScriptedRuns runs = new ScriptedRuns();
    private final MovingClock clock = new MovingClock();
    private boolean spareTurn = true;
    private final WarmPoolRefill next = new WarmPoolRefill(runs, clock, () -> spareTurn);

    private static RunRequest order(RunKind kind, String stack) {
        return new RunRequest(
                kind,
                RunEndpoint.OPERATOR,
                new ChangeRef(),
                stack,
                new StackSpec(),
                Sha256.of(new byte[0]),
                1,
                1,
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void runs_stand_by_a_little_after_a_review_and_once() {
        List<RunRequest> orders = List.of(order(RunKind.PLAN, "shop"), order(RunKind.RENDER, "shop"));
        next.like(orders, true);
        next.tend();
        assertThat(runs.expected).isEmpty();

        clock.pass(Duration.ofSeconds(3));
        next.tend();
        next.tend();
        assertThat(runs.expected).containsExactlyElementsOf(orders);
    }

    @Test
    void they_give_way_to_what_people_wait_for() {
        next.like(List.of(order(RunKind.PLAN, "shop")), false);
        next.like(List.of(order(RunKind.PLAN, "warehouse")), false);
        clock.pass(Duration.ofSeconds(7));
        next.giveWay("shop");
        next.giveWay("mall");
        next.tend();
        assertThat(runs.expected).isEmpty();

        clock.pass(Duration.ofSeconds(1));
        next.tend();
        assertThat(runs.expected).extracting(RunRequest::stack).containsExactly("warehouse");

        clock.pass(Duration.ofSeconds(19));
        next.tend();
        assertThat(runs.expected).extracting(RunRequest::stack).containsExactly("warehouse", "shop");
    }

    @Test
    void a_stack_with_two_reviews_is_asked_for_once() {
        next.like(List.of(order(RunKind.PLAN, "shop")), true);
        next.like(List.of(order(RunKind.PLAN, "shop")), true);
        next.like(List.of(order(RunKind.PLAN, "warehouse")), true);
        clock.pass(Duration.ofSeconds(3));
        next.tend();
        assertThat(runs.expected).extracting(RunRequest::stack).containsExactlyInAnyOrder("shop", "warehouse");
    }

    @Test
    void what_an_earlier_process_left_is_ended_at_the_start_and_then_once_a_minute() {
        next.tend();
        next.tend();
        assertThat(runs.discarded).containsExactly("standbys");

        clock.pass(Duration.ofMinutes(1));
        next.tend();
        assertThat(runs.discarded).containsExactly("standbys", "standbys");
    }

    @Test
    void when_settings_moved_nobody_stands_by_for_those_before() {
        next.like(List.of(order(RunKind.PLAN, "shop")), true);
        next.settingsMoved();
        clock.pass(Duration.ofSeconds(3));
        next.tend();
        next.tend();

        assertThat(runs.expected).isEmpty();
        assertThat(runs.discarded).containsOnlyOnce("all that stand by");
    }

    @Test
    void a_series_of_plans_is_followed_by_one_refill_for_its_last_stacks() {
        spareTurn = false;
        for (String stack : List.of("dns", "shop", "mail", "shop", "warehouse")) {
            next.like(List.of(order(RunKind.PLAN, stack)), false);
            clock.pass(Duration.ofSeconds(10));
            next.tend();
        }
        assertThat(runs.expected).isEmpty();

        spareTurn = true;
        next.tend();

        assertThat(runs.expected).extracting(RunRequest::stack).containsExactly("shop", "warehouse");
    }
}
