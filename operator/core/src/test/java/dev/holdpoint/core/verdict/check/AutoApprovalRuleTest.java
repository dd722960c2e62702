package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What people said yes to beforehand is this and nothing beside it. */
final class AutoApprovalRuleTest {
    private static final AutoApprovalRule RULE = new AutoApprovalRule(
            "more-servers",
            Set.of("server", "db", "stranger"),
            Set.of(Effect.CREATE, Effect.UPDATE),
            Set.of("count", "labels"),
            List.of(),
            2);

    private static Value number(int n) {
        return new Value.Digits(Integer.toString(n));
    }

    private static Cases scaled(String address, String type) {
        return new Cases().with(address, type, Effect.UPDATE, Map.of("count", number(2)), Map.of("count", number(3)));
    }

    private static Cases updated(Map<String, Value> before, Map<String, Value> after) {
        return new Cases().with("server.web", "server", Effect.UPDATE, before, after);
    }

    private static Optional<String> objection(AutoApprovalRule rule, CheckInput seen) {
        return rule.objection(seen, Checks.judge(seen));
    }

    private static Optional<String> objection(Cases cases) {
        return objection(RULE, cases.seen());
    }

    @Test
    void it_covers_updates_of_what_it_names_and_new_things_of_its_types() {
        assertThat(objection(scaled("server.web", "server"))).isEmpty();
        assertThat(objection(
                        new Cases().with("server.web", "server", Effect.CREATE, Map.of(), Map.of("size", number(4)))))
                .isEmpty();
        assertThat(objection(updated(
                        Map.of("labels", Value.Fields.of(Map.of("a", number(1)))),
                        Map.of("labels", Value.Fields.of(Map.of("a", number(2)))))))
                .as("a name stands for all that is in it")
                .isEmpty();
    }

    @Test
    void another_attribute_is_not_covered_and_neither_is_one_that_only_begins_so() {
        Map<String, Value> before = Map.of("count", number(2), "counter", number(1));
        assertThat(objection(updated(before, Map.of("count", number(3), "counter", number(2)))))
                .hasValue("server.web changes `counter` as well");
    }

    private static Optional<String> at(String pattern, String address) {
        return objection(
                new AutoApprovalRule(
                        "x", Set.of("server"), Set.of(Effect.UPDATE), Set.of("count"), List.of(pattern), 1),
                scaled(address, "server").seen());
    }

    /** Whoever writes the configuration chooses the keys of instances, and what is in them. */
    @Test
    void an_address_is_that_of_one_thing_and_a_star_sees_no_instance_keys() {
        assertThat(at("server.web", "server.web")).isEmpty();
        assertThat(at("server.web", "server.web[1]")).isPresent();
        assertThat(at("*.server.web*", "module.a[\"x\"].server.web[1]")).isEmpty();
        assertThat(at("*.server.web*", "server.admin[\"a.server.web\"]")).isPresent();
    }

    @Test
    void a_value_that_is_known_only_after_apply_is_not_covered() {
        assertThat(objection(updated(Map.of("count", number(2)), Map.of("count", Value.unknown()))))
                .hasValueSatisfying(why -> assertThat(why).contains("known only after apply"));
        assertThat(objection(updated(
                        Map.of("count", number(2)),
                        Map.of("count", new Value.Secret(new Value.Many(List.of(Value.unknown())))))))
                .isPresent();
        assertThat(objection(new Cases()
                        .with("server.web", "server", Effect.CREATE, Map.of(), Map.of("size", Value.unknown()))))
                .hasValueSatisfying(why -> assertThat(why).contains("known only after apply"));
    }

    @Test
    void an_update_that_shows_no_difference_is_not_covered() {
        assertThat(objection(updated(Map.of("count", number(2)), Map.of("count", number(2)))))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(
            value = Effect.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CREATE", "UPDATE", "NOOP"})
    void no_other_effect_is_covered_and_no_rule_can_name_one(Effect effect) {
        Cases cases = scaled("server.web", "server")
                .with("server.old", "server", effect, Map.of("a", number(1)), Map.of("a", number(1)));
        assertThat(objection(cases)).as(effect.word()).isPresent();
        assertThatThrownBy(() -> new AutoApprovalRule("x", Set.of("server"), Set.of(effect), Set.of(), List.of(), 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void what_moves_or_comes_into_the_state_besides_is_not_covered() {
        Value before = Value.Fields.of(Map.of("count", number(2)));
        Value after = Value.Fields.of(Map.of("count", number(3)));
        for (boolean moves : new boolean[] {true, false}) {
            PlannedAction action = new PlannedAction(
                    "server.web",
                    moves ? Optional.of("server.old") : Optional.empty(),
                    PlannedAction.Mode.MANAGED,
                    "server",
                    "p",
                    Effect.UPDATE,
                    !moves,
                    "",
                    before,
                    after,
                    List.of());
            CheckInput seen = new Cases().with(action).seen();
            assertThat(RULE.objection(seen, new Verdict.Humans(Tier.NORMAL, List.of())))
                    .hasValueSatisfying(why -> assertThat(why).contains("another effect"));
        }
    }

    @Test
    void one_effect_alone_can_be_named() {
        AutoApprovalRule creates =
                new AutoApprovalRule("x", Set.of("server"), Set.of(Effect.CREATE), Set.of(), List.of(), 5);
        assertThat(objection(creates, scaled("server.web", "server").seen())).isPresent();
    }

    @Test
    void all_of_a_plan_is_covered_or_nothing() {
        assertThat(objection(scaled("server.web", "server").with("task.a", "task", Effect.CREATE)))
                .hasValue("task.a is of another type");
        assertThat(objection(new Cases())).as("a plan that does nothing").isPresent();
    }

    @Test
    void what_holds_data_or_is_unknown_is_never_covered_though_people_named_it() {
        assertThat(objection(scaled("db.orders", "db"))).hasValue("db.orders holds data");
        assertThat(objection(scaled("stranger.a", "stranger")))
                .hasValue("stranger.a is of a type that is not in the catalog");
    }

    @Test
    void only_so_many_things_go_at_once_and_only_where_it_says() {
        Cases three = new Cases();
        for (String name : List.of("a", "b", "c")) {
            three.with("server." + name, "server", Effect.CREATE);
        }
        assertThat(objection(three)).hasValueSatisfying(why -> assertThat(why).contains("3 resources"));
        AutoApprovalRule there = new AutoApprovalRule(
                "x", RULE.types(), RULE.effects(), RULE.attributes(), List.of("module.web.*", "server.b"), 2);
        assertThat(objection(there, scaled("module.web.server.a", "server").seen()))
                .isEmpty();
        assertThat(objection(there, scaled("server.a", "server").seen()))
                .hasValue("server.a is not among its addresses");
    }

    @Test
    void whatever_asks_goes_before_it() {
        assertThat(objection(scaled("server.web", "server").closed("a freeze")))
                .hasValueSatisfying(why -> assertThat(why).contains("out-of-window"));
        CheckInput seen = scaled("server.web", "server").seen();
        for (Severity severity : List.of(Severity.ASK, Severity.REFUSE)) {
            Finding low = new Finding("house", severity, Tier.LOW, "", "", "", "", "", List.of(), "approvers");
            assertThat(RULE.objection(seen, new Verdict.Humans(Tier.LOW, List.of(low))))
                    .hasValueSatisfying(why -> assertThat(why).contains("house"));
        }
        Finding note = new Finding("house", Severity.NOTE, Tier.NONE, "", "", "", "", "", List.of(), "approvers");
        assertThat(RULE.objection(seen, new Verdict.Humans(Tier.LOW, List.of(note))))
                .isEmpty();
    }

    @Test
    void an_output_that_changes_or_something_that_is_read_later_is_not_covered() {
        CheckInput seen = scaled("server.web", "server").seen();
        Plan plan = seen.plan();
        Plan told = new Plan(
                plan.engine(),
                plan.health(),
                plan.actions(),
                plan.drift(),
                List.of(new OutputChange("size", Effect.UPDATE, Value.nothing(), Value.nothing())),
                plan.prior(),
                plan.programs(),
                plan.failed(),
                plan.configured(),
                plan.variables(),
                plan.words());
        assertThat(objection(RULE, CheckInput.of(told, seen.terms()).after(List.of())))
                .hasValueSatisfying(why -> assertThat(why).contains("output"));
        assertThat(objection(scaled("server.web", "server").with("data.server.x", "server", Effect.READ)))
                .hasValueSatisfying(why -> assertThat(why).contains("is read while the plan is applied"));
    }
}
