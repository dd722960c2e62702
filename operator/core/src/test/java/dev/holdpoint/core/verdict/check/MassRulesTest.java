package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rules about plans that do much at once. */
class MassRulesTest {
    @Test
    void more_than_the_share_is_mass_destruction_and_one_thing_is_not() {
        Cases three = new Cases();
        List.of("a", "b", "c").forEach(n -> three.with("server." + n, "server", Effect.DELETE));
        assertThat(rules(three.judge())).contains("refuse mass-destroy");
        assertThat(rules(new Cases().with("server.a", "server", Effect.DELETE).judge()))
                .containsExactly("ask destroy");
    }

    /** A small stack loses a fifth of itself with an alarm and its dashboard, and a rename of alarms takes nothing away. */
    @Test
    void small_things_are_no_mass_below_half_of_the_stack_nor_when_they_are_made_anew() {
        Cases few = new Cases();
        List.of("a", "b", "c").forEach(n -> few.with("alarm." + n, "alarm", Effect.DELETE));
        assertThat(rules(few.judge())).containsOnly("ask destroy");
        assertThat(rules(few.with("server.a", "server", Effect.DELETE).judge())).contains("refuse mass-destroy");

        Cases renamed = new Cases();
        for (int i = 0; i < 7; i++) {
            renamed.with("alarm.n" + i, "alarm", Effect.REPLACE_DESTROY_FIRST);
        }
        assertThat(rules(renamed.judge())).containsOnly("ask destroy");

        Cases most = new Cases();
        for (int i = 0; i < 5; i++) {
            most.with("alarm.n" + i, "alarm", Effect.DELETE);
        }
        assertThat(rules(most.judge())).containsOnly("ask destroy");
        assertThat(rules(most.with("alarm.sixth", "alarm", Effect.DELETE).judge()))
                .contains("refuse mass-destroy");
    }

    /** The next release under a new name is an everyday change; forty of them may be all customers' files. */
    @Test
    void many_files_that_give_way_to_others_are_asked_about_and_one_is_not() {
        Cases files = new Cases();
        for (int i = 0; i < 5; i++) {
            released(files, "object.n" + i, "old" + i, "new" + i);
        }
        assertThat(rules(files.judge())).containsExactly("note stateful-destroy");
        assertThat(rules(released(files, "object.last", "old", "new").judge())).containsExactly("ask stateful-destroy");
    }

    /** People signed that it stays; under another name it does not. */
    @Test
    void a_guard_holds_a_file_that_would_give_way_to_another() {
        assertThat(rules(released(new Cases().guarded("object.a"), "object.a", "old", "new")
                        .judge()))
                .containsExactly("refuse guarded", "note stateful-destroy");
        assertThat(rules(released(new Cases().guarded("object.a"), "object.a", "old", "old")
                        .judge()))
                .isEmpty();
    }

    @Test
    void a_delete_without_a_reason_is_a_destroy_run() {
        PlannedAction delete = new PlannedAction(
                "server.a",
                Optional.empty(),
                PlannedAction.Mode.MANAGED,
                "server",
                "p",
                Effect.DELETE,
                false,
                "",
                Value.nothing(),
                Value.nothing(),
                List.of());
        assertThat(rules(new Cases().with(delete).judge())).contains("refuse mass-destroy");
    }

    /** A default label reaches everything; three hundred times the same line are read once. */
    @Test
    void the_same_new_label_on_many_things_is_one_thing_to_read() {
        Cases many = new Cases();
        for (int i = 0; i < 100; i++) {
            many.with("server.n" + i, "server", Effect.UPDATE, labelled(i, "owner", "b"), labelled(i, "team", "a"));
        }
        assertThat(rules(many.judge()))
                .as("backups may find them by the old one")
                .containsExactly("ask large");

        many = new Cases();
        for (int i = 0; i < 100; i++) {
            many.with("server.n" + i, "server", Effect.UPDATE, labelled(i), labelled(i, "team", "a"));
        }
        assertThat(rules(many.judge())).isEmpty();

        for (int i = 0; i < 60; i++) {
            many.with(
                    "server.size" + i,
                    "server",
                    Effect.UPDATE,
                    Map.of("size", new Value.Text("s")),
                    Map.of("size", new Value.Text("m")));
        }
        assertThat(rules(many.judge())).containsExactly("ask large");
    }

    /** One thing of ten, and with a reason: only the plan file says what was meant. */
    @Test
    void a_plan_file_made_to_destroy_is_a_destroy_run_whatever_its_share() {
        CheckInput seen = new Cases().with("server.a", "server", Effect.DELETE).seen();
        assertThat(rules(Checks.judge(seen.from(file(false), Optional.empty()))))
                .doesNotContain("refuse mass-destroy");
        assertThat(Checks.judge(seen.from(file(true), Optional.empty())).findings())
                .filteredOn(finding -> finding.rule().equals("mass-destroy"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.saw()).contains("`-destroy`"));
    }

    @Test
    void a_declared_end_is_asked_about_only_outside_production_and_unguarded() {
        Optional<Intent> end = Optional.of(new Intent(true, List.of()));
        Cases dev = new Cases().development();
        List.of("a", "b", "c").forEach(n -> dev.with("server." + n, "server", Effect.DELETE));
        assertThat(rules(Checks.judge(dev.seen().declaring(end)))).contains("ask mass-destroy");
        assertThat(rules(Checks.judge(dev.guarded("server.still1").seen().declaring(end))))
                .contains("refuse mass-destroy");
    }

    private static Cases released(Cases cases, String address, String old, String now) {
        return cases.with(
                address,
                "object",
                Effect.REPLACE_DESTROY_FIRST,
                Map.of("name", new Value.Text(old)),
                Map.of("name", new Value.Text(now)));
    }

    private static Map<String, Value> labelled(int i, String... label) {
        Map<String, Value> labels = label.length == 0 ? Map.of() : Map.of(label[0], new Value.Text(label[1]));
        return Map.of("name", new Value.Text("n" + i), "tags", Value.Fields.of(labels));
    }

    private static PlanContents file(boolean destroys) {
        return new PlanContents(
                new PlanOutline("", Map.of()),
                new PriorState("l", 7),
                Map.of(),
                Map.of(),
                new ConfigurationSnapshot(new TreeMap<>()),
                PlanScope.WHOLE,
                destroys,
                true);
    }

    private static List<String> rules(Verdict verdict) {
        return verdict.findings().stream()
                .map(finding -> finding.severity().word() + " " + finding.rule())
                .toList();
    }
}
