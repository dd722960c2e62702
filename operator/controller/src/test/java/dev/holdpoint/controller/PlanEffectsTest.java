package dev.holdpoint.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.reconcile.pullrequest.ShownPlan;
import org.junit.jupiter.api.Test;

/** When {@code status.plan.effects} counts as changed, which costs a plan commit and earlier clicks. */
class PlanEffectsTest {
    private static ShownPlan shown(int created, int unchanged) {
        return new ShownPlan("{\"counts\" : {\"create\" : %d, \"noop\" : %d}}".formatted(created, unchanged), "+ a");
    }

    private static PlanStatus report(int round, PlanStatus before, ShownPlan shown) {
        PlanStatus plan = new PlanStatus();
        plan.round = round;
        PlanReport.effects(plan, before, shown);
        return plan;
    }

    @Test
    void only_the_count_of_unchanged_resources_is_ignored() {
        PlanStatus first = report(1, null, shown(1, 4));

        assertThat(report(2, first, shown(1, 5)).effectsSince).isNull();
        assertThat(report(2, first, shown(2, 4)).effectsSince).isEqualTo(2);
    }

    @Test
    void a_round_that_is_open_during_an_upgrade_keeps_its_effects() {
        ShownPlan shown = shown(1, 4);
        PlanStatus released = new PlanStatus();
        released.round = 1;
        released.effects = Sha256.of((shown.json() + "\0+ a").getBytes(UTF_8)).hex();

        assertThat(shown.matches(released.effects)).isTrue();
        assertThat(report(1, released, shown).effects).isEqualTo(released.effects);
        PlanStatus second = report(2, released, shown);
        assertThat(second.effectsSince).isNull();
        assertThat(report(3, second, shown(1, 5)).effectsSince).isNull();
    }
}
