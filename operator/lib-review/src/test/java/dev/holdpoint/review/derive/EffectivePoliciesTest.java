package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CatalogAddition;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.IntentKind;
import dev.holdpoint.api.MassDestroySpec;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.PermitsSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.catalog.CatalogFiles;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is missing in the specs is read as the strict side; of several policies the strictest counts. */
class EffectivePoliciesTest {
    private static final Catalog CATALOG = CatalogFiles.load();

    private static EffectivePolicy terms(StackSpec stack, PolicySpec... policies) {
        return EffectivePolicies.of(Optional.ofNullable(stack), List.of(policies), Map.of(), CATALOG);
    }

    private static PolicySpec massDestroy(Integer count, Integer percent) {
        PolicySpec policy = new PolicySpec();
        policy.massDestroy = new MassDestroySpec();
        policy.massDestroy.count = count;
        policy.massDestroy.percent = percent;
        return policy;
    }

    private static PolicySpec catalog(String type, String address, HoldsKind holds, String... protections) {
        CatalogAddition addition = new CatalogAddition();
        addition.type = type;
        addition.address = address;
        addition.holds = holds;
        addition.protections = Arrays.asList(protections);
        PolicySpec policy = new PolicySpec();
        policy.catalog = List.of(addition);
        return policy;
    }

    @Test
    void a_stack_is_production_unless_it_says_otherwise() {
        StackSpec silent = new StackSpec();
        StackSpec other = new StackSpec();
        for (Stage stage : Stage.values()) {
            other.stage = stage;
            assertThat(terms(other).production()).as(stage.name()).isEqualTo(stage == Stage.Production);
        }
        assertThat(terms(silent).production()).isTrue();
        assertThat(terms(null).production()).isTrue();
    }

    @Test
    void what_the_gate_lives_on_is_what_the_stack_names() {
        StackSpec stack = new StackSpec();
        assertThat(terms(stack).gate()).isEmpty();
        stack.gate = List.of("aws_s3_bucket.states");
        assertThat(terms(stack).gate()).containsExactly("aws_s3_bucket.states");
    }

    @Test
    void code_runs_only_where_the_stack_says_that_people_are_asked() {
        StackSpec stack = new StackSpec();
        assertThat(terms(stack).permits()).isEqualTo(new EffectivePolicy.Permits(false, false));
        stack.permits = new PermitsSpec();
        assertThat(terms(stack).permits()).isEqualTo(new EffectivePolicy.Permits(false, false));
        stack.permits.external = Permission.Ask;
        assertThat(terms(stack).permits()).isEqualTo(new EffectivePolicy.Permits(false, true));
    }

    @Test
    void of_several_limits_on_destroying_the_lowest_count_each() {
        assertThat(terms(null).massDestroy()).isEqualTo(EffectivePolicy.MassDestroy.DEFAULT);
        assertThat(terms(null, massDestroy(50, 10), massDestroy(3, 90)).massDestroy())
                .isEqualTo(new EffectivePolicy.MassDestroy(3, 10));
    }

    @Test
    void a_policy_that_says_nothing_of_it_keeps_the_default_beside_one_that_is_lax() {
        assertThat(terms(null, massDestroy(1000, 100), new PolicySpec()).massDestroy())
                .isEqualTo(EffectivePolicy.MassDestroy.DEFAULT);
        assertThat(terms(null, massDestroy(7, null)).massDestroy())
                .isEqualTo(new EffectivePolicy.MassDestroy(7, EffectivePolicy.MassDestroy.DEFAULT.shares()));
    }

    @Test
    void guards_stand_in_the_order_of_their_names() {
        GuardSpec one = new GuardSpec();
        one.addresses = List.of("aws_db_instance.main", "aws_s3_bucket.logs");
        GuardSpec other = new GuardSpec();
        other.addresses = List.of("aws_db_instance.main");
        GuardSpec classes = new GuardSpec();
        classes.types = List.of("aws_db_*");
        classes.holds = List.of(HoldsKind.Keys);

        assertThat(EffectivePolicies.of(
                                Optional.empty(), List.of(), Map.of("z", one, "a", other, "m", classes), CATALOG)
                        .guards())
                .containsExactly(
                        new Guard("a", List.of("aws_db_instance.main"), List.of(), Set.of()),
                        new Guard("m", List.of(), List.of("aws_db_*"), Set.of(Holds.KEYS)),
                        new Guard("z", List.of("aws_db_instance.main", "aws_s3_bucket.logs"), List.of(), Set.of()));
    }

    @Test
    void a_policy_may_say_what_a_type_holds_and_only_make_it_heavier() {
        Catalog added = terms(
                        null,
                        catalog("terraform_data", null, HoldsKind.Data, "input.locked"),
                        catalog("aws_db_instance", null, HoldsKind.Nothing))
                .catalog();

        assertThat(added.facts("terraform_data", "terraform_data.x").holds()).isEqualTo(Holds.DATA);
        assertThat(added.facts("terraform_data", "terraform_data.x").protections())
                .containsKey("input.locked");
        assertThat(added.facts("aws_db_instance", "aws_db_instance.x").holds()).isEqualTo(Holds.DATA);
    }

    @Test
    void an_addition_that_does_not_say_what_it_holds_holds_data() {
        assertThat(terms(null, catalog(null, "x_thing.one", null))
                        .catalog()
                        .facts("x_thing", "x_thing.one")
                        .holds())
                .isEqualTo(Holds.DATA);
    }

    @Test
    void an_addition_without_type_and_address_covers_nothing() {
        assertThat(terms(null, catalog(null, null, HoldsKind.Data))
                        .catalog()
                        .facts("x_thing", "x_thing.one")
                        .holds())
                .isEqualTo(Holds.NOTHING);
    }

    @Test
    void nothing_declared_is_an_answer_and_a_declared_effect_without_a_number_allows_none() {
        assertThat(EffectivePolicies.intent(Optional.empty())).isEqualTo(Intent.nothing());
        DeclaredIntent declared = new DeclaredIntent();
        DeclaredEffect effect = new DeclaredEffect();
        effect.effect = EffectName.Delete;
        declared.effects = List.of(effect);

        assertThat(EffectivePolicies.intent(Optional.of(declared)))
                .isEqualTo(new Intent(false, List.of(new Intent.Allowance(Intent.Kind.DELETE, "", 0))));
        declared.kind = IntentKind.Decommission;
        declared.effects = null;
        assertThat(EffectivePolicies.intent(Optional.of(declared))).isEqualTo(new Intent(true, List.of()));
    }
}
