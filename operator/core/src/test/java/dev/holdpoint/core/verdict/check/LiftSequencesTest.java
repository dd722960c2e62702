package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Searches all states that approved plans can bring a guarded database into, across a production stack and a development stack that may
 * become disposable, under a second type, and with a changed region. People
 * approve every plan that is not refused, and sign every lift but the one that the search leaves out.
 */
class LiftSequencesTest {
    private static final List<String> ADDRESSES =
            List.of("db.orders", "db.orders_eu", "db.unguarded", "x_store.second_type", "server.disguise");
    private static final String ORDERS = "arn:orders";
    private static final Value VALUES =
            Value.Fields.of(Map.of("id", new Value.Text(ORDERS), "arn", new Value.Text(ORDERS)));

    /** @param address empty while no state has the database */
    private record Place(boolean production, String address, Set<String> imported, boolean disposable) {
        Place(boolean production, String address, Set<String> imported) {
            this(production, address, imported, false);
        }
    }

    private final Set<Place> reached = new HashSet<>();

    private static GuardExemption lift(Set<LiftScope.Kind> effects, String resource, boolean waited) {
        return new GuardExemption(
                Instant.EPOCH,
                Optional.empty(),
                Optional.of(new LiftScope(effects, resource)),
                Optional.of(new DataWaiver("unused", waited)));
    }

    private static List<GuardExemption> otherLiftsAnd(GuardExemption... more) {
        return Stream.concat(
                        Stream.of(more),
                        Stream.of(
                                new GuardExemption(
                                        Instant.EPOCH,
                                        Optional.of(new TestedBackup("scratch-dump", Instant.EPOCH, Instant.EPOCH))),
                                lift(EnumSet.complementOf(EnumSet.of(LiftScope.Kind.DESTROY)), ORDERS, true),
                                lift(EnumSet.allOf(LiftScope.Kind.class), "arn:scratch", true)))
                .toList();
    }

    @Test
    void without_any_lift_it_is_not_destroyed() {
        assertThat(canDestroy(List.of())).isFalse();
        assertThat(reached).extracting(Place::address).contains("db.orders_eu");
        assertThat(isDroppedInAnotherRegion(new Place(true, "db.orders", Set.of()), List.of()))
                .isFalse();
    }

    @Test
    void lifts_for_other_effects_other_resources_or_an_address_alone_do_not_destroy_it() {
        assertThat(canDestroy(otherLiftsAnd())).isFalse();
        assertThat(reached)
                .contains(
                        new Place(false, "db.unguarded", Set.of("db")),
                        new Place(false, "x_store.second_type", Set.of("x_store"), true));
    }

    @Test
    void no_stack_destroys_it_before_24_hours() {
        assertThat(canDestroy(otherLiftsAnd(lift(EnumSet.allOf(LiftScope.Kind.class), ORDERS, false))))
                .isFalse();
    }

    @Test
    void its_own_lift_destroys_it_after_24_hours() {
        assertThat(canDestroy(List.of(lift(Set.of(LiftScope.Kind.DESTROY), ORDERS, true))))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"db.orders_eu, false, true", "db.orders_eu, true, false", "db.unguarded, false, false"})
    void a_move_is_harmless_only_within_the_guard_and_away_from_lifts(String to, boolean lifted, boolean harmless) {
        CheckInput seen = input(
                new Place(true, "db.orders", Set.of()),
                new Cases().with(action("db.orders", to, Effect.MOVE)),
                PlanScope.WHOLE,
                lifted ? List.of(lift(Set.of(LiftScope.Kind.DESTROY), "arn:scratch", true)) : List.of());

        assertThat(Checks.judge(seen) instanceof Verdict.Humans).isEqualTo(harmless);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "FORGET"})
    void without_the_option_a_bound_lift_still_needs_a_backup(Effect effect) {
        CheckInput seen = input(
                new Place(true, "db.orders", Set.of()),
                new Cases().with(action("db.orders", "db.orders", effect)),
                PlanScope.WHOLE,
                List.of(lift(EnumSet.allOf(LiftScope.Kind.class), ORDERS, true)));

        assertThat(Checks.judge(seen)).isInstanceOf(Verdict.Humans.class);
        assertThat(Checks.judge(CheckInput.of(seen.plan(), seen.terms().withMaintenance(false))))
                .isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void a_partial_plan_cannot_lose_it_by_looking_in_another_region() {
        for (PlanScope scope : List.of(
                new PlanScope(List.of(), PlanScope.Refresh.ONLY),
                new PlanScope(List.of("server.still0"), PlanScope.Refresh.NORMAL))) {
            CheckInput seen =
                    input(new Place(true, "db.orders", Set.of()), new Cases().vanished("db.orders"), scope, List.of());

            assertThat(Checks.judge(seen))
                    .isInstanceOf(seen.onlyRefreshes() ? Verdict.Humans.class : Verdict.Refused.class)
                    .returns(Tier.CRITICAL, Verdict::tier);
            assertThat(Checks.judge(seen.after(List.of(new QuietChange.Retargeted("aws", "region", false, 1)))))
                    .isInstanceOf(Verdict.Refused.class);
        }
    }

    @Test
    void a_refresh_that_drops_it_has_one_finding_for_it() {
        CheckInput seen = input(
                new Place(true, "db.orders", Set.of()),
                new Cases().vanished("db.orders", "db"),
                new PlanScope(List.of(), PlanScope.Refresh.ONLY),
                List.of());

        assertThat(Checks.judge(seen).findings())
                .filteredOn(it -> (it.address() + it.saw()).contains("db.orders"))
                .singleElement()
                .satisfies(
                        it -> assertThat(it.saw()).contains("drops it from the state", "It stores data", "The guard"));
    }

    private boolean canDestroy(List<GuardExemption> lifts) {
        Deque<Place> next = new ArrayDeque<>(List.of(new Place(true, "db.orders", Set.of())));
        while (!next.isEmpty()) {
            Place at = next.remove();
            if (reached.add(at) && step(at, lifts, next)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the places that one plan leads to, and returns whether one destroys the database. */
    private static boolean step(Place at, List<GuardExemption> lifts, Deque<Place> next) {
        List<Place> unmanaged = List.of(new Place(true, "", Set.of()), new Place(false, "", Set.of()));
        if (!at.address().isEmpty()
                && Checks.judge(input(
                                at,
                                new Cases().vanished(at.address()),
                                new PlanScope(List.of(), PlanScope.Refresh.ONLY),
                                lifts))
                        instanceof Verdict.Humans) {
            next.addAll(unmanaged);
        }
        next.add(new Place(at.production(), at.address(), at.imported(), !at.production()));
        if (!at.address().isEmpty() && isDroppedInAnotherRegion(at, lifts)) {
            next.addAll(unmanaged);
        }
        if (at.address().startsWith("db.orders") && isDestroyedAsUnknownType(at, lifts)) {
            return true;
        }
        List<Effect> effects = at.address().isEmpty()
                ? List.of(Effect.IMPORT, Effect.REPLACE_DESTROY_FIRST)
                : List.of(
                        Effect.MOVE, Effect.FORGET, Effect.DELETE, Effect.REPLACE_CREATE_FIRST, Effect.DEPOSED_DELETE);
        // No provider imports a database as a server.
        for (String to : at.address().isEmpty() ? ADDRESSES.subList(0, 4) : ADDRESSES) {
            for (Effect effect : effects) {
                for (PlanScope scope : List.of(
                        PlanScope.WHOLE,
                        new PlanScope(List.of(to), PlanScope.Refresh.NORMAL),
                        new PlanScope(List.of(), PlanScope.Refresh.SKIP))) {
                    CheckInput seen = input(at, new Cases().with(action(at.address(), to, effect)), scope, lifts);
                    if (!(Checks.judge(seen) instanceof Verdict.Humans verdict)) {
                        continue;
                    }
                    if (effect == Effect.FORGET) {
                        next.addAll(unmanaged);
                    } else if (effect.isLoss()) {
                        return true;
                    } else {
                        Set<String> imported = new HashSet<>(at.imported());
                        imported.addAll(OrderSummary.of(seen, verdict).of(OrderEffects.Kind.IMPORT));
                        next.add(new Place(at.production(), to, imported));
                    }
                }
            }
        }
        return false;
    }

    private static boolean isDroppedInAnotherRegion(Place at, List<GuardExemption> lifts) {
        return Checks.judge(input(at, new Cases().vanished(at.address(), "db"), PlanScope.WHOLE, lifts)
                        .after(List.of(new QuietChange.Retargeted("aws", "region", false, 1))))
                instanceof Verdict.Humans;
    }

    private static boolean isDestroyedAsUnknownType(Place at, List<GuardExemption> lifts) {
        Set<String> imported = new HashSet<>(at.imported());
        imported.add("other_db");
        Cases plan = new Cases()
                .with(action(at.address(), at.address(), Effect.UPDATE))
                .with(action("other_db.copy", "other_db.copy", Effect.DELETE));
        return Checks.judge(input(
                        new Place(at.production(), at.address(), imported, at.disposable()),
                        plan,
                        PlanScope.WHOLE,
                        lifts))
                instanceof Verdict.Humans;
    }

    private static PlannedAction action(String from, String to, Effect effect) {
        return new PlannedAction(
                to,
                Optional.of(from).filter(it -> !it.isEmpty() && !it.equals(to)),
                PlannedAction.Mode.MANAGED,
                Address.type(to),
                "p",
                effect,
                from.isEmpty(),
                "edited",
                VALUES,
                effect.isLoss() ? Value.nothing() : VALUES,
                List.of());
    }

    private static CheckInput input(Place at, Cases plan, PlanScope scope, List<GuardExemption> lifts) {
        Map<String, List<GuardExemption>> lifted =
                lifts.isEmpty() ? Map.of() : ADDRESSES.stream().collect(Collectors.toMap(it -> it, it -> lifts));
        CheckInput seen = (at.production() ? plan : plan.development())
                .guarded(new Guard("keep", List.of("db.orders*"), List.of(), Set.of(), lifted))
                .seen();
        return CheckInput.of(
                        seen.plan(),
                        seen.terms()
                                .withMaintenance(true)
                                .disposable(Optional.of(LocalDate.EPOCH).filter(any -> at.disposable())))
                .with(new ChangeBackground(
                        Optional.empty(),
                        Requested.PROPOSAL,
                        scope,
                        false,
                        () -> EditedBlocks.NONE,
                        lifted.keySet(),
                        new EarlierOrders(Optional.of(at.imported()), List.of())));
    }
}
