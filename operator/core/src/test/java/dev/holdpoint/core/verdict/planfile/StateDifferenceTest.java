package dev.holdpoint.core.verdict.planfile;

import static dev.holdpoint.core.verdict.check.Cases.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.check.Cases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Which differences between the plan file's state and the registered one an honest engine makes, and which it does not. */
final class StateDifferenceTest {
    private static final Map<String, Value> SMALL = fields("size", new Value.Text("small"));
    private static final Map<String, Value> BIG = fields("size", new Value.Text("big"));
    private static final String PROVIDER = "provider[\"p\"]";
    private static final Map<String, String> LOOKED =
            Map.of("db.a", PROVIDER, "server.a", PROVIDER, "db.new", PROVIDER, "db.new (deposed ab)", PROVIDER);

    @Test
    void the_same_state_twice_says_nothing() {
        assertThat(between(new Cases(), Map.of("db.a", held("1", 0, SMALL)), Map.of("db.a", held("1", 0, SMALL))))
                .isEmpty();
    }

    @Test
    void other_values_need_a_refresh_that_found_just_these() {
        Map<String, StateResource> was = Map.of("db.a", held("1", 0, SMALL));
        Map<String, StateResource> now = Map.of("db.a", held("1", 0, BIG));
        assertThat(between(new Cases(), was, now)).containsExactly("db.a");
        assertThat(between(new Cases().drifted("db.a", "db", SMALL, BIG), was, now))
                .isEmpty();
        assertThat(between(new Cases().drifted("db.a", "db", SMALL, fields("size", new Value.Text("huge"))), was, now))
                .containsExactly("db.a");
    }

    @Test
    void another_id_is_another_thing_whatever_the_refresh_says() {
        assertThat(between(
                        new Cases().drifted("db.a", "db", SMALL, BIG),
                        Map.of("db.a", held("1", 0, SMALL)),
                        Map.of("db.a", held("2", 0, BIG))))
                .containsExactly("db.a");
    }

    @Test
    void a_refresh_that_starts_from_other_values_than_the_registered_ones_explains_nothing() {
        Map<String, Value> huge = fields("size", new Value.Text("huge"));
        assertThat(between(
                        new Cases().drifted("db.a", "db", huge, BIG),
                        Map.of("db.a", held("1", 0, SMALL)),
                        Map.of("db.a", held("1", 0, BIG))))
                .containsExactly("db.a");
    }

    /** Some providers delete by name and not by id. */
    @Test
    void another_name_is_another_thing_whatever_the_refresh_says() {
        Map<String, Value> scratch = fields("name", new Value.Text("scratch"));
        Map<String, Value> orders = fields("name", new Value.Text("orders"));
        assertThat(between(
                        new Cases().drifted("db.a", "db", scratch, orders),
                        Map.of("db.a", held("1", 0, scratch)),
                        Map.of("db.a", held("1", 0, orders))))
                .containsExactly("db.a");
    }

    @Test
    void what_a_provider_does_not_store_any_more_is_told() {
        Map<String, Value> both = Map.of("size", new Value.Text("small"), "old", new Value.Text("x"));
        StateDifference less = new StateDifference(
                new Cases().seen().plan(),
                Cases.CATALOG,
                Map.of("db.a", held("1", 0, both)),
                Map.of("db.a", held("1", 0, SMALL)),
                LOOKED,
                false);
        assertThat(less.contradictions()).isEmpty();
        assertThat(less.rewritten()).containsExactly("db.a");
    }

    @Test
    void what_goes_from_inside_of_a_block_is_told_and_what_comes_there_is_a_lie() {
        Map<String, Value> pool = fields(
                "pool",
                new Value.Many(
                        List.of(Value.Fields.of(Map.of("size", new Value.Digits("3"), "old", new Value.Flag(true))))));
        Map<String, Value> less =
                fields("pool", new Value.Many(List.of(Value.Fields.of(Map.of("size", new Value.Digits("3"))))));
        StateDifference difference = new StateDifference(
                new Cases().seen().plan(),
                Cases.CATALOG,
                Map.of("db.a", held("1", 0, pool)),
                Map.of("db.a", held("1", 0, less)),
                LOOKED,
                false);
        assertThat(difference.contradictions()).isEmpty();
        assertThat(difference.rewritten()).containsExactly("db.a");
        assertThat(between(new Cases(), Map.of("db.a", held("1", 0, less)), Map.of("db.a", held("1", 0, pool))))
                .containsExactly("db.a");
    }

    /** Apply deletes an orphan through the provider that the file's state names. */
    @Test
    void apply_reaches_things_as_the_refresh_did() {
        Map<String, StateResource> same = Map.of("db.a", held("1", 0, SMALL));
        assertThat(new StateDifference(
                                new Cases().seen().plan(),
                                Cases.CATALOG,
                                same,
                                same,
                                Map.of("db.a", PROVIDER + ".prod"),
                                false)
                        .contradictions())
                .containsOnlyKeys("db.a");
    }

    @Test
    void nothing_moves_onto_a_thing_that_is_there() {
        PlannedAction moved = new PlannedAction(
                "db.a",
                Optional.of("db.b"),
                PlannedAction.Mode.MANAGED,
                "db",
                "p",
                Effect.NOOP,
                false,
                "",
                Value.nothing(),
                Value.nothing(),
                List.of());
        assertThat(between(
                        new Cases().with(moved),
                        Map.of("db.a", held("1", 0, SMALL), "db.b", held("2", 0, SMALL)),
                        Map.of("db.a", held("2", 0, SMALL))))
                .contains("db.a");
    }

    @Test
    void what_is_gone_was_found_deleted_or_is_a_lie() {
        Map<String, StateResource> was = Map.of("server.a", held("1", 0, SMALL));
        assertThat(between(new Cases(), was, Map.of())).containsExactly("server.a");
        assertThat(between(new Cases().vanished("server.a"), was, Map.of())).isEmpty();
    }

    @Test
    void what_is_new_was_imported_or_is_a_lie() {
        Map<String, StateResource> now = Map.of("db.a", held("1", 0, SMALL));
        assertThat(between(new Cases(), Map.of(), now)).containsExactly("db.a");
        assertThat(between(new Cases().with("db.a", "db", Effect.IMPORT), Map.of(), now))
                .isEmpty();
    }

    @Test
    void a_move_is_followed_with_what_it_leaves_deposed() {
        PlannedAction moved = new PlannedAction(
                "db.new",
                Optional.of("db.old"),
                PlannedAction.Mode.MANAGED,
                "db",
                "p",
                Effect.NOOP,
                false,
                "",
                Value.Fields.of(SMALL),
                Value.Fields.of(SMALL),
                List.of());
        StateResource one = held("1", 0, SMALL);
        StateResource left = held("0", 0, BIG);
        assertThat(between(
                        new Cases().with(moved),
                        Map.of("db.old", one, "db.old (deposed ab)", left),
                        Map.of("db.new", one, "db.new (deposed ab)", left)))
                .isEmpty();
    }

    @Test
    void a_newer_form_of_the_same_thing_is_told_and_an_older_one_is_a_lie() {
        Map<String, StateResource> was = Map.of("db.a", held("1", 1, SMALL));
        StateDifference newer = new StateDifference(
                new Cases().seen().plan(), Cases.CATALOG, was, Map.of("db.a", held("1", 2, BIG)), LOOKED, false);
        assertThat(newer.contradictions()).isEmpty();
        assertThat(newer.rewritten()).containsExactly("db.a");
        assertThat(between(new Cases(), was, Map.of("db.a", held("1", 0, BIG)))).containsExactly("db.a");
    }

    @Test
    void a_change_starts_from_what_the_file_holds() {
        Map<String, StateResource> inside = Map.of("db.a", held("1", 0, SMALL));
        assertThat(others(new Cases().with("db.a", "db", Effect.UPDATE, SMALL, BIG), inside))
                .isEmpty();
        assertThat(others(new Cases().with("db.a", "db", Effect.UPDATE, BIG, SMALL), inside))
                .containsExactly("db.a");
    }

    /** Seen with AWS' databases: what has no block any more is deleted by what was registered. */
    @Test
    void a_deletion_starts_from_the_registered_values_and_from_no_others() {
        Map<String, StateResource> was = Map.of("db.a", held("1", 0, SMALL));
        Map<String, StateResource> now = Map.of("db.a", held("1", 0, BIG));
        assertThat(others(new Cases().with("db.a", "db", Effect.DELETE, SMALL, Map.of()), was, now))
                .isEmpty();
        assertThat(others(new Cases().with("db.a", "db", Effect.UPDATE, SMALL, BIG), was, now))
                .containsExactly("db.a");
        assertThat(others(new Cases().with("db.a", "db", Effect.DELETE, Map.of(), Map.of()), was, now))
                .as("a deletion always starts from something")
                .containsExactly("db.a");
        Map<String, Value> huge = fields("size", new Value.Text("huge"));
        assertThat(others(new Cases().with("db.a", "db", Effect.DELETE, huge, Map.of()), was, now))
                .as("a provider may delete by any of its values")
                .containsExactly("db.a");
    }

    /** Only Holdpoint's own runs are known to report what the refresh found. */
    @Test
    void a_destroy_run_elsewhere_reports_no_refresh() {
        Map<String, StateResource> was = Map.of("db.a", held("1", 0, SMALL));
        Map<String, StateResource> now = Map.of("db.a", held("1", 0, BIG));
        Cases deleted = new Cases().with("db.a", "db", Effect.DELETE, BIG, Map.of());
        assertThat(between(deleted, was, now)).containsExactly("db.a");
        assertThat(new StateDifference(deleted.seen().plan(), Cases.CATALOG, was, now, LOOKED, true).contradictions())
                .isEmpty();
        assertThat(new StateDifference(
                                deleted.seen().plan(),
                                Cases.CATALOG,
                                was,
                                Map.of("db.a", held("2", 0, BIG)),
                                LOOKED,
                                true)
                        .contradictions())
                .containsOnlyKeys("db.a");
    }

    private static Iterable<String> others(
            Cases cases, Map<String, StateResource> registered, Map<String, StateResource> inside) {
        return new StateDifference(cases.seen().plan(), Cases.CATALOG, registered, inside, LOOKED, false)
                .others()
                .keySet();
    }

    private static Iterable<String> others(Cases cases, Map<String, StateResource> inside) {
        return new StateDifference(cases.seen().plan(), Cases.CATALOG, inside, inside, LOOKED, false)
                .others()
                .keySet();
    }

    private static Iterable<String> between(
            Cases cases, Map<String, StateResource> registered, Map<String, StateResource> inside) {
        return new StateDifference(cases.seen().plan(), Cases.CATALOG, registered, inside, LOOKED, false)
                .contradictions()
                .keySet();
    }

    private static StateResource held(String id, long schema, Map<String, Value> attributes) {
        return new StateResource(
                PROVIDER,
                schema,
                Optional.of(new ResourceIdentity("db", id, "")),
                Canonical.digests(Value.Fields.of(attributes)));
    }

    @Test
    void a_refresh_may_add_the_arn_that_an_interrupted_create_did_not_store_but_not_change_one() {
        Value url = new Value.Text("https://queues.example/1/jobs");
        Map<String, Value> now = Map.of("id", url, "arn", new Value.Text("arn:jobs"));
        Function<Map<String, Value>, Map<String, StateResource>> state = values -> Map.of(
                "db.a",
                new StateResource(
                        PROVIDER,
                        0,
                        ResourceIdentity.of("db", Value.Fields.of(values)),
                        Canonical.digests(Value.Fields.of(values))));
        for (Map<String, Value> was :
                List.of(Map.of("id", url), Map.of("id", url, "arn", new Value.Text("arn:other")))) {
            assertThat(between(new Cases().drifted("db.a", "db", was, now), state.apply(was), state.apply(now)))
                    .hasSize(was.containsKey("arn") ? 1 : 0);
        }
    }
}
