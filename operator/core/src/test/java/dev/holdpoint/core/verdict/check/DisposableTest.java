package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan.Said;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a stack may lose that its platform gives up, and what it keeps all the same. */
class DisposableTest {
    private static final LocalDate JANUARY = LocalDate.of(2027, 1, 31);

    /** The end of a preview environment: a database, three servers, a bucket's lock beside its bucket. */
    private static Cases end() {
        Cases plan = new Cases().development().disposable(JANUARY);
        List.of("a", "b", "c").forEach(name -> plan.with("server." + name, "server", Effect.DELETE));
        return plan.with("x_store.main", "x_store", Effect.DELETE, named("name", "main"), Map.of())
                .with("x_store_lock.main", "x_store_lock", Effect.DELETE, named("store", "main"), Map.of());
    }

    private static Map<String, Value> named(String path, String name) {
        return Map.of(path, new Value.Text(name));
    }

    private static List<String> refused(Verdict verdict) {
        return verdict.findings().stream()
                .filter(finding -> finding.severity() == Severity.REFUSE)
                .map(Finding::rule)
                .distinct()
                .toList();
    }

    @Test
    void it_ends_with_all_that_it_holds_once_one_person_agrees() {
        Verdict verdict = end().judge();
        assertThat(refused(verdict)).isEmpty();
        assertThat(verdict.tier()).isEqualTo(Tier.NORMAL);
        assertThat(verdict.findings())
                .filteredOn(
                        finding -> Set.of("mass-destroy", "stateful-destroy").contains(finding.rule()))
                .hasSize(2)
                .allSatisfy(finding -> assertThat(finding.saw()).contains("disposable until 2027-01-31"));
    }

    /** Else whoever wants to delete another stack's file writes over it first, and then needs one approval. */
    @Test
    void what_it_writes_over_in_the_place_of_others_is_asked_about() {
        Map<String, Value> over = Map.of("name", new Value.Text("customers"), "overwrite", new Value.Flag(true));
        Cases plan = new Cases().disposable(JANUARY).with("object.new", "object", Effect.CREATE, Map.of(), over);
        assertThat(plan.judge().findings()).anySatisfy(finding -> {
            assertThat(finding.rule()).isEqualTo("adopts");
            assertThat(finding.tier()).isEqualTo(Tier.HIGH);
            assertThat(finding.saw()).contains("could then delete that object");
        });
        assertThat(plan.unmarked().judge().findings())
                .allSatisfy(finding -> assertThat(finding.tier()).isEqualTo(Tier.NONE));
    }

    /** A provider that leaves a name behind deletes every version of what stood there, whoever made it. */
    @Test
    void what_stood_under_an_old_name_is_said() {
        Cases plan = new Cases()
                .with("object.a", "object", Effect.REPLACE_DESTROY_FIRST, named("name", "old"), named("name", "new"));
        assertThat(plan.judge().findings())
                .filteredOn(finding -> finding.rule().equals("stateful-destroy"))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.NOTE);
                    assertThat(finding.saw()).contains("object.a").contains("all their versions");
                });
    }

    @Test
    void without_the_mark_and_in_production_nothing_of_it_may_go() {
        assertThat(refused(end().unmarked().judge()))
                .contains("mass-destroy", "stateful-destroy", "unprotect-and-destroy");
        assertThat(refused(end().production().judge()))
                .contains("mass-destroy", "stateful-destroy", "unprotect-and-destroy");
    }

    @Test
    void what_a_guard_covers_stays_and_the_others_with_it() {
        assertThat(refused(end().guarded("x_store.main").judge())).contains("guarded", "mass-destroy");
        assertThat(refused(end().guarded("server.still1").judge())).contains("mass-destroy");
    }

    @Test
    void a_plan_that_leaves_something_out_is_not_the_end_that_was_meant() {
        assertThat(refused(end().health(Said.NO, Said.YES, Said.NO).judge()))
                .contains("mass-destroy", "stateful-destroy");
    }

    @Test
    void nor_is_one_that_forgets_what_then_lives_on() {
        assertThat(refused(end().with("server.d", "server", Effect.FORGET).judge()))
                .contains("mass-destroy", "stateful-destroy");
    }

    @Test
    void a_plan_that_is_broken_or_made_on_another_state_is_refused_as_ever() {
        assertThat(refused(end().health(Said.YES, Said.YES, Said.YES).judge())).contains("plan-incomplete");
        RegisteredState state =
                new RegisteredState("ours", 7, end().seen().plan().prior(), Map.of(), Map.of(), Set.of());
        assertThat(refused(Checks.judge(
                        end().seen().on(new StateFacts.At(state, true), Optional.of(new PriorState("theirs", 7))))))
                .contains("state-foreign");
    }

    @Test
    void the_lock_of_something_that_stays_is_still_a_protection() {
        Cases plan =
                end().with("x_store_lock.other", "x_store_lock", Effect.DELETE, named("store", "theirs"), Map.of());
        assertThat(plan.judge().tier()).isEqualTo(Tier.CRITICAL);
        assertThat(plan.judge().findings())
                .filteredOn(finding -> finding.rule().equals("protection-lowered"))
                .extracting(Finding::address)
                .containsExactly("x_store_lock.other");
    }

    @Test
    void nor_does_a_namesake_of_another_kind_take_a_lock_along() {
        assertThat(end().with("server.theirs", "server", Effect.DELETE, named("name", "theirs"), Map.of())
                        .with("x_store_lock.other", "x_store_lock", Effect.DELETE, named("store", "theirs"), Map.of())
                        .judge()
                        .tier())
                .isEqualTo(Tier.CRITICAL);
    }

    @Test
    void whoever_brings_something_into_it_is_told_that_it_may_go() {
        assertThat(brought("server"))
                .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.ASK))
                .satisfies(finding -> assertThat(finding.saw()).contains("disposable until 2027-01-31"));
    }

    /** Else an agent imports production's database, and then one approval destroys it. */
    @Test
    void what_holds_data_is_not_brought_into_it_nor_what_nobody_knows() {
        assertThat(List.of(brought("db"), brought("no_such_type")))
                .extracting(Finding::severity)
                .containsOnly(Severity.REFUSE);
    }

    private static Finding brought(String type) {
        Verdict verdict = new Cases()
                .development()
                .disposable(JANUARY)
                .with(type + ".theirs", type, Effect.IMPORT)
                .judge();
        return verdict.findings().stream()
                .filter(finding -> finding.rule().equals("adopts"))
                .findFirst()
                .orElseThrow();
    }
}
