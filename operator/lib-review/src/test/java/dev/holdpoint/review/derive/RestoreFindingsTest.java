package dev.holdpoint.review.derive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.RestoreEffects;
import dev.holdpoint.core.plan.RestoreEffects.Difference;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.StateJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class RestoreFindingsTest {

    private static final String DATABASE = resource("aws_db_instance.orders", "'id': 'db-1', 'arn': 'arn:orders'");
    private static final Map<String, GuardSpec> DATA_GUARD = guard(HoldsKind.Data);

    @Test
    void resources_are_matched_by_identity_as_well_as_by_address() {
        List<Difference> found = RestoreEffects.between(
                state(
                        DATABASE,
                        resource("aws_instance.added", "'id': 'i-1'"),
                        resource("aws_instance.replaced", "'id': 'i-2'"),
                        resource("aws_instance.renamed", "'id': 'i-3'"),
                        resource("aws_instance.resized", "'id': 'i-4', 'instance_type': 'large'")),
                state(
                        DATABASE,
                        resource("aws_instance.destroyed", "'id': 'i-5'"),
                        resource("aws_instance.replaced", "'id': 'i-6'"),
                        resource("aws_instance.old_name", "'id': 'i-3'"),
                        resource("aws_instance.resized", "'id': 'i-4', 'instance_type': 'small'")));

        assertThat(found)
                .map(one ->
                        one.kind() + " " + one.address() + " " + one.movedTo().orElse("") + one.attributes())
                .containsExactly(
                        "FORGOTTEN aws_instance.added []",
                        "SWAPPED aws_instance.replaced []",
                        "MOVED aws_instance.renamed aws_instance.old_name[]",
                        "REVIVED aws_instance.destroyed []",
                        "REVERTED aws_instance.resized [instance_type]");
    }

    @Test
    void forgetting_data_is_critical_and_anything_else_is_high() {
        assertThat(judge(Map.of(), state(DATABASE), state()))
                .isInstanceOf(Verdict.Humans.class)
                .returns(Tier.CRITICAL, Verdict::tier);
        assertThat(judge(DATA_GUARD, state(DATABASE, resource("aws_vpc.main", "'id': 'v'")), state(DATABASE)))
                .isInstanceOf(Verdict.Humans.class)
                .returns(Tier.HIGH, Verdict::tier);
    }

    @Test
    void a_guarded_resource_cannot_be_forgotten_swapped_or_moved() {
        for (Map<String, StateResource> restored : List.of(
                state(),
                state(DATABASE.replace("db-1", "db-0")),
                state(resource("aws_db_instance.former", "'id': 'db-1', 'arn': 'arn:orders'")))) {
            Verdict verdict = judge(DATA_GUARD, state(DATABASE), restored);

            assertThat(verdict).isInstanceOf(Verdict.Refused.class);
            assertThat(verdict.findings().getFirst().address()).isEqualTo("aws_db_instance.orders");
        }
    }

    @Test
    void a_guard_covers_the_deposed_objects_of_its_address() {
        GuardSpec guard = new GuardSpec();
        guard.addresses = List.of("aws_db_instance.orders");
        String deposed = DATABASE.replace("{'attributes'", "{'deposed': '1a2b', 'attributes'");

        assertThat(judge(Map.of("orders", guard), state(deposed), state())).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void a_resource_without_an_id_is_the_same_only_if_its_attributes_are() {
        GuardSpec guard = new GuardSpec();
        guard.types = List.of("random_password");
        String password = resource("random_password.db", "'id': 'none', 'result': 'one'");

        assertThat(judge(Map.of("passwords", guard), state(password), state(password)))
                .isInstanceOf(Verdict.Humans.class);
        assertThat(judge(Map.of("passwords", guard), state(password), state(password.replace("'one'", "'two'"))))
                .isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void a_guard_covers_a_type_that_contains_secrets_with_some_values() {
        String parameter = resource("aws_ssm_parameter.token", "'id': 'token', 'type': 'SecureString'");

        assertThat(judge(guard(HoldsKind.Secrets), state(parameter), state())).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void a_take_in_counts_only_a_lift_of_that_resource_and_effect() {
        Map<String, StateResource> moved =
                state(resource("aws_db_instance.renamed", "'id': 'db-1', 'arn': 'arn:orders'"));
        String identity = state(DATABASE)
                .get("aws_db_instance.orders")
                .resource()
                .orElseThrow()
                .label();

        assertThat(takeIn(state(), LiftScope.Kind.FORGET, identity))
                .isInstanceOf(Verdict.Humans.class)
                .returns(Tier.CRITICAL, Verdict::tier);
        assertThat(takeIn(moved, LiftScope.Kind.MOVE, "the resource in state serial 1"))
                .isInstanceOf(Verdict.Humans.class)
                .returns(Tier.CRITICAL, Verdict::tier);
        assertThat(List.of(
                        takeIn(state(), LiftScope.Kind.MOVE, identity),
                        takeIn(moved, LiftScope.Kind.FORGET, identity),
                        takeIn(state(), LiftScope.Kind.FORGET, "the resource in state serial 0"),
                        takeIn(state(), LiftScope.Kind.FORGET, identity + "-other")))
                .hasOnlyElementsOfType(Verdict.Refused.class);
    }

    @Test
    void a_former_version_is_refused_in_spite_of_a_lift() {
        EffectivePolicy lifted = lifted(LiftScope.Kind.FORGET, "the resource in state serial 1");

        assertThat(RestoreFindings.judge(
                        "serial 0", RestoreEffects.between(state(DATABASE), state()), lifted, UnaryOperator.identity()))
                .isInstanceOf(Verdict.Refused.class);
    }

    private static EffectivePolicy lifted(LiftScope.Kind effect, String resource) {
        GuardExemption lift = new GuardExemption(
                Instant.EPOCH,
                Optional.empty(),
                Optional.of(new LiftScope(Set.of(effect), resource)),
                Optional.empty());
        return EffectivePolicies.of(Optional.empty(), List.of(), DATA_GUARD, CatalogFiles.load())
                .lifting(Map.of("contents", Map.of("aws_db_instance.orders", List.of(lift))));
    }

    /** The cluster has the database at serial 1. */
    private static Verdict takeIn(Map<String, StateResource> outside, LiftScope.Kind effect, String resource) {
        StateSource source = new StateSource();
        source.digest = "a".repeat(64);
        source.restore = new RestoreSource();
        source.restore.object = source.digest;
        source.restore.outsideSerial = 2L;
        RegisteredState cluster = new RegisteredState("a", 1, Set.of(), Map.of(), state(DATABASE), Set.of());
        return new TakeInFindings(
                        source,
                        Optional.of(cluster),
                        lifted(effect, resource),
                        UnaryOperator.identity(),
                        "agents/take-in")
                .judge(RestoreEffects.between(cluster.held(), outside));
    }

    private static Verdict judge(
            Map<String, GuardSpec> guards, Map<String, StateResource> current, Map<String, StateResource> restored) {
        return RestoreFindings.judge(
                "serial 1",
                RestoreEffects.between(current, restored),
                EffectivePolicies.of(Optional.empty(), List.of(), guards, CatalogFiles.load()),
                UnaryOperator.identity());
    }

    private static Map<String, GuardSpec> guard(HoldsKind holds) {
        GuardSpec guard = new GuardSpec();
        guard.holds = List.of(holds);
        return Map.of("contents", guard);
    }

    private static String resource(String address, String attributes) {
        String[] parts = address.split("\\.", -1);
        return "{'mode': 'managed', 'type': '%s', 'name': '%s', 'instances': [{'attributes': {%s}}]}"
                .formatted(parts[0], parts[1], attributes);
    }

    private static Map<String, StateResource> state(String... resources) {
        String json = "{'version': 4, 'serial': 1, 'lineage': 'a', 'resources': [" + String.join(",", resources) + "]}";
        return ((StateReading.Sound) StateJson.read(json.replace('\'', '"').getBytes(UTF_8)))
                .state()
                .held();
    }
}
