package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A plan of the same addresses in another place shows nothing of it: this rule alone does. */
class ProviderRetargetedTest {
    private static final String HERE = "provider[\"registry.opentofu.org/hashicorp/aws\"]";
    private static final String WEST = HERE + ".west";

    private static List<String> judged(CheckInput seen) {
        return Checks.judge(seen).findings().stream()
                .filter(finding -> finding.rule().equals("provider-retargeted"))
                .map(finding -> finding.severity().word() + " " + finding.tier() + " " + finding.address())
                .toList();
    }

    private static List<String> after(QuietChange change) {
        return judged(new Cases().seen().after(List.of(change)));
    }

    @Test
    void another_region_under_things_that_stay_is_refused() {
        assertThat(after(new QuietChange.Retargeted("aws", "region", true, 1)))
                .containsExactly("refuse CRITICAL provider.aws");
    }

    @Test
    void what_may_be_another_place_is_asked_about_and_so_is_a_place_that_only_data_comes_from() {
        assertThat(after(new QuietChange.Retargeted("aws", "region", false, 1)))
                .containsExactly("ask CRITICAL provider.aws");
        assertThat(after(new QuietChange.Retargeted("aws", "region", true, 0)))
                .containsExactly("ask CRITICAL provider.aws");
        assertThat(after(new QuietChange.Unread())).containsExactly("ask CRITICAL ");
    }

    @Test
    void a_thing_that_another_configuration_would_manage_is_refused_unless_both_are_written_alike() {
        assertThat(after(new QuietChange.Rebound("server.still0", "aws", "aws.west", false)))
                .containsExactly("refuse CRITICAL server.still0");
        assertThat(after(new QuietChange.Rebound("server.still0", "aws", "aws.main", true)))
                .containsExactly("ask HIGH server.still0");
    }

    /** Nothing is managed yet, so nothing can be looked for in the wrong place. */
    @Test
    void an_empty_stack_may_begin_anywhere() {
        assertThat(judged(new Cases()
                        .emptyPrior()
                        .seen()
                        .after(List.of(new QuietChange.Retargeted("aws", "region", true, 1)))))
                .isEmpty();
    }

    /** By what the engine itself wrote down, where the configuration says nothing of it. */
    @Test
    void the_plan_file_says_which_configuration_looked_for_what_the_state_holds() {
        assertThat(judged(looked(new Cases().seen(), "db.a", "db.a", WEST))).containsExactly("refuse CRITICAL db.a");
        assertThat(judged(looked(new Cases().seen(), "db.a", "db.a", HERE))).isEmpty();
        assertThat(judged(looked(
                        new Cases().seen(),
                        "db.a",
                        "db.a",
                        "module.x[\"a\"].provider[\"registry.terraform.io/hashicorp/aws\"]")))
                .as("the same one, passed on by a module of another engine")
                .isEmpty();
    }

    @Test
    void a_thing_under_a_new_address_is_compared_with_what_it_was() {
        CheckInput moved = new Cases()
                .with(new PlannedAction(
                        "db.b",
                        Optional.of("db.a"),
                        PlannedAction.Mode.MANAGED,
                        "db",
                        "p",
                        Effect.MOVE,
                        false,
                        "",
                        Value.nothing(),
                        Value.nothing(),
                        List.of()))
                .seen();
        assertThat(judged(looked(moved, "db.a", "db.b", WEST))).containsExactly("refuse CRITICAL db.b");
        assertThat(judged(looked(moved, "db.a", "db.b", HERE))).isEmpty();
    }

    /** The state holds a thing by the provider without an alias; now this one looked for it. */
    private static CheckInput looked(CheckInput seen, String was, String now, String provider) {
        StateResource held = new StateResource(HERE, 0, Optional.empty(), Map.of());
        RegisteredState state = new RegisteredState("l", 7, Set.of(was), Map.of(), Map.of(was, held), Set.of());
        PlanContents file = new PlanContents(
                PlanOutline.of(seen.plan()),
                new PriorState("l", 7),
                Map.of(was, held),
                Map.of(now, provider),
                new ConfigurationSnapshot(new TreeMap<>()),
                PlanScope.WHOLE,
                false,
                true);
        return seen.on(new StateFacts.At(state, true), Optional.of(new PriorState("l", 7)))
                .from(file, Optional.empty());
    }
}
