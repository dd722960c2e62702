package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.FloorSpec;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.MassDestroySpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.verdict.input.Edition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyEditionTest {
    private static PolicySpec policy(Integer edition, Boolean maintenance) {
        PolicySpec policy = new PolicySpec();
        policy.edition = edition;
        policy.maintenance = maintenance;
        return policy;
    }

    @Test
    void a_stack_has_the_lowest_edition_of_its_policies() {
        PolicySpec second = policy(2, null);

        assertThat(EffectivePolicies.edition(List.of(second, second))).isEqualTo(Edition.SECOND);
        assertThat(EffectivePolicies.edition(List.of(second, policy(1, null)))).isEqualTo(Edition.FIRST);
        assertThat(EffectivePolicies.edition(List.of(policy(null, true), second)))
                .isEqualTo(Edition.FIRST);
        assertThat(EffectivePolicies.edition(List.of(policy(3, null)))).isEqualTo(Edition.THIRD);
        assertThat(EffectivePolicies.edition(List.of(policy(3, null), second))).isEqualTo(Edition.SECOND);
        assertThat(EffectivePolicies.edition(List.of())).isEqualTo(Edition.FIRST);
    }

    @ParameterizedTest
    @CsvSource({"3,, true", "2,, true", "2, false, false", "1,, false", ",, false", ", true, true"})
    void a_stated_maintenance_wins_over_the_edition(Integer edition, Boolean stated, boolean allowed) {
        assertThat(EffectivePolicies.allowMaintenance(List.of(policy(2, null), policy(edition, stated))))
                .isEqualTo(allowed);
    }

    @Test
    void a_floor_leaves_the_edition_as_it_is_and_its_limits_still_win() {
        StackSpec stack = new StackSpec();
        stack.floor = new FloorSpec();
        List<PolicySpec> second = List.of(policy(2, null));
        second.getFirst().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);

        assertThat(EffectivePolicies.edition(MinimumQuorum.under(second, stack)))
                .isEqualTo(Edition.SECOND);
        assertThat(EffectivePolicies.edition(MinimumQuorum.under(List.of(), stack)))
                .isEqualTo(Edition.FIRST);
        assertThat(KeptTiers.of(MinimumQuorum.under(second, stack))).isEmpty();
        assertThat(EffectivePolicies.allowMaintenance(MinimumQuorum.under(second, stack)))
                .isTrue();

        stack.floor.massDestroy = new MassDestroySpec();
        stack.floor.massDestroy.count = 3;
        assertThat(EffectivePolicies.allowMaintenance(MinimumQuorum.under(second, stack)))
                .isFalse();
    }
}
