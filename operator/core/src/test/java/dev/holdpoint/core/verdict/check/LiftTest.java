package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.CatalogAddend;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A guard follows the thing, and is lifted for exactly one address. */
class LiftTest {
    private static final Guard KEEP = new Guard("keep", List.of("server.*"), List.of(), Set.of());

    private static final Instant MONDAY = Instant.parse("2026-12-14T08:00:00Z");

    private static Map<String, List<GuardExemption>> lifted(String... addresses) {
        return Stream.of(addresses)
                .collect(Collectors.toMap(
                        address -> address, address -> List.of(new GuardExemption(MONDAY, Optional.empty()))));
    }

    private static Finding guarded(CheckInput seen) {
        return Checks.judge(seen).findings().stream()
                .filter(finding -> finding.rule().equals("guarded"))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isGuarded(CheckInput seen) {
        return Checks.judge(seen).findings().stream()
                .anyMatch(finding -> finding.rule().equals("guarded"));
    }

    @Test
    void what_was_lifted_is_asked_about_and_its_neighbour_is_refused() {
        Guard lifted = KEEP.lifting(lifted("server.a"));
        Finding a = guarded(new Cases()
                .guarded(lifted)
                .with("server.a", "server", Effect.DELETE)
                .seen());
        assertThat(a.severity()).isEqualTo(Severity.ASK);
        assertThat(a.tier()).isEqualTo(Tier.CRITICAL);
        assertThat(a.saw()).contains("'keep'", "lifted it for server.a on 2026-12-14");

        for (String other : List.of("server.b", "server.a[0]", "module.m.server.a")) {
            Guard wide = new Guard("keep", List.of("*"), List.of(), Set.of()).lifting(lifted("server.a"));
            assertThat(guarded(new Cases()
                                    .guarded(wide)
                                    .with(other, "server", Effect.DELETE)
                                    .seen())
                            .severity())
                    .as(other)
                    .isEqualTo(Severity.REFUSE);
        }
    }

    @Test
    void a_thing_of_two_guards_goes_only_when_both_were_lifted() {
        Guard other = new Guard("also", List.of("server.a"), List.of(), Set.of());
        EffectivePolicy terms = new EffectivePolicy(
                true,
                List.of(KEEP.lifting(lifted("server.a")), other),
                EffectivePolicy.MassDestroy.DEFAULT,
                EffectivePolicy.Permits.NONE,
                Cases.CATALOG);
        Cases plan = new Cases().with("server.a", "server", Effect.DELETE);
        Finding finding = guarded(CheckInput.of(plan.seen().plan(), terms));
        assertThat(finding.severity()).isEqualTo(Severity.REFUSE);
        assertThat(finding.saw()).contains("'also'");
    }

    /** The second address is made by an import, before or after anybody thought of a guard. */
    @Test
    void the_same_thing_under_a_second_address_is_guarded_too() {
        Guard one = new Guard("keep", List.of("server.main"), List.of(), Set.of());
        StateFacts state = state(Map.of(
                "server.main", new ResourceIdentity("server", "i-1", "arn:1"),
                "server.copy", new ResourceIdentity("server", "i-1", "arn:1")));
        for (Effect effect : List.of(Effect.DELETE, Effect.IMPORT, Effect.REPLACE_CREATE_FIRST)) {
            Finding finding = guarded(copy(one, effect, "i-1", "arn:1").on(state, Optional.empty()));
            assertThat(finding.severity()).as("%s", effect).isEqualTo(Severity.REFUSE);
            assertThat(finding.saw()).contains("because it covers server.main: it is the same resource");
        }
        assertThat(guarded(copy(one.lifting(lifted("server.main")), Effect.DELETE, "i-1", "arn:1")
                                .on(state, Optional.empty()))
                        .severity())
                .isEqualTo(Severity.ASK);
    }

    /** Each address was covered by people who may not know of the other. */
    @Test
    void a_lift_of_one_address_does_not_lift_what_holds_the_thing_at_another() {
        Guard both = new Guard("keep", List.of("server.main", "server.copy"), List.of(), Set.of());
        StateFacts state = state(Map.of(
                "server.main", new ResourceIdentity("server", "i-1", "arn:1"),
                "server.copy", new ResourceIdentity("server", "i-1", "arn:1")));
        assertThat(guarded(copy(both.lifting(lifted("server.copy")), Effect.DELETE, "i-1", "arn:1")
                                .on(state, Optional.empty()))
                        .severity())
                .isEqualTo(Severity.REFUSE);
    }

    /** Taking back an import that was one too many does the thing no harm. */
    @Test
    void a_second_address_may_be_forgotten_while_the_guarded_one_stays() {
        Guard one = new Guard("keep", List.of("server.main"), List.of(), Set.of());
        StateFacts state = state(Map.of("server.main", new ResourceIdentity("server", "i-1", "arn:1")));
        assertThat(isGuarded(copy(one, Effect.FORGET, "i-1", "arn:1").on(state, Optional.empty())))
                .isFalse();
    }

    /** After an import the id may be the whole name, and stay so. */
    @Test
    void the_same_thing_is_known_by_its_wide_name_under_another_id() {
        Guard one = new Guard("keep", List.of("server.main"), List.of(), Set.of());
        StateFacts state = state(Map.of("server.main", new ResourceIdentity("server", "main", "arn:eu:main")));
        assertThat(guarded(copy(one, Effect.DELETE, "arn:eu:main", "arn:eu:main")
                                .on(state, Optional.empty()))
                        .severity())
                .isEqualTo(Severity.REFUSE);
    }

    @Test
    void another_thing_that_shares_its_id_elsewhere_is_free_and_people_compare_what_nobody_can_tell_apart() {
        Guard one = new Guard("keep", List.of("server.main"), List.of(), Set.of());
        StateFacts state = state(Map.of("server.main", new ResourceIdentity("server", "main", "arn:eu:main")));
        assertThat(isGuarded(copy(one, Effect.DELETE, "main", "arn:us:main").on(state, Optional.empty())))
                .isFalse();
        assertThat(isGuarded(copy(one, Effect.DELETE, "other", "arn:us:other").on(state, Optional.empty())))
                .isFalse();
        Finding unsure = guarded(copy(one, Effect.DELETE, "main", "").on(state, Optional.empty()));
        assertThat(unsure.severity()).isEqualTo(Severity.ASK);
        assertThat(unsure.saw()).contains("it may be the same resource");
    }

    /** Another account or region makes the engine look in vain, and the state forget what stands. */
    @Test
    void a_guarded_thing_that_the_engine_did_not_find_is_asked_about() {
        Finding lost = guarded(new Cases()
                .guarded(KEEP)
                .vanished("server.still1")
                .with("server.still1", "server", Effect.CREATE)
                .seen());
        assertThat(lost.severity()).isEqualTo(Severity.ASK);
        assertThat(lost.tier()).isEqualTo(Tier.CRITICAL);
        assertThat(lost.saw()).contains("did not find it", "'keep'");
    }

    @Test
    void a_guard_follows_a_thing_that_moves_and_is_lifted_where_it_stood() {
        Guard one = new Guard("keep", List.of("server.old"), List.of(), Set.of());
        PlannedAction moved = new PlannedAction(
                "server.new",
                Optional.of("server.old"),
                PlannedAction.Mode.MANAGED,
                "server",
                "p",
                Effect.MOVE,
                false,
                "",
                Value.nothing(),
                Value.nothing(),
                List.of());
        assertThat(guarded(new Cases().guarded(one).with(moved).seen()).severity())
                .isEqualTo(Severity.REFUSE);
        assertThat(guarded(new Cases()
                                .guarded(one.lifting(lifted("server.new")))
                                .with(moved)
                                .seen())
                        .severity())
                .isEqualTo(Severity.REFUSE);
        assertThat(guarded(new Cases()
                                .guarded(one.lifting(lifted("server.old")))
                                .with(moved)
                                .seen())
                        .severity())
                .isEqualTo(Severity.ASK);
    }

    private static CheckInput copy(Guard guard, Effect effect, String id, String arn) {
        Map<String, Value> before = Map.of("id", new Value.Text(id), "arn", new Value.Text(arn));
        return new Cases()
                .guarded(guard)
                .with("server.copy", "server", effect, before, Map.of())
                .seen();
    }

    private static StateFacts state(Map<String, ResourceIdentity> resources) {
        return new StateFacts.At(new RegisteredState("l", 7, resources.keySet(), resources, Map.of(), Set.of()), true);
    }

    /** A policy makes a type heavier; no guard lets go of it for that. */
    @Test
    void what_a_policy_adds_takes_nothing_out_of_a_guard() {
        Guard servers = new Guard("keep", List.of(), List.of(), Set.of(Holds.COMPUTE));
        TypeFacts data = Cases.CATALOG
                .with(List.of(new CatalogAddend("server", "", Holds.DATA, List.of())))
                .facts("server", "server.a");
        assertThat(data.holds()).isEqualTo(Holds.DATA);
        assertThat(servers.covers("server.a", data)).isTrue();
        assertThat(new Guard("keep", List.of(), List.of(), Set.of(Holds.DATA)).covers("server.a", data))
                .isTrue();

        TypeFacts unknown = Cases.CATALOG
                .with(List.of(new CatalogAddend("", "module.x.*", Holds.COMPUTE, List.of())))
                .facts("nobody_knows", "module.x.nobody_knows");
        assertThat(new Guard("keep", List.of(), List.of(), Set.of(Holds.DATA)).covers("module.x.nobody_knows", unknown))
                .as("what is said of a place says nothing of what stands there")
                .isTrue();
    }

    @Test
    void a_declared_end_waits_until_each_guard_was_lifted_for_something() {
        Optional<Intent> end = Optional.of(new Intent(true, List.of()));
        Cases dev = new Cases().development();
        List.of("a", "b", "c").forEach(name -> dev.with("server." + name, "server", Effect.DELETE));
        assertThat(severity(Checks.judge(dev.guarded(KEEP).seen().declaring(end))))
                .isEqualTo(Severity.REFUSE);
        Guard lifted = KEEP.lifting(lifted("server.a", "server.b", "server.c"));
        assertThat(severity(Checks.judge(dev.guarded(lifted).seen().declaring(end))))
                .isEqualTo(Severity.ASK);
    }

    private static Severity severity(Verdict verdict) {
        return verdict.findings().stream()
                .filter(finding -> finding.rule().equals("mass-destroy"))
                .findFirst()
                .orElseThrow()
                .severity();
    }
}
