package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With {@code maintenance}, many losses can be approved only if the change's edits explain them. */
class LargeRemovalTest {
    private static final EditedBlocks REMOVED =
            new EditedBlocks(Set.of("server.old", "mystery.old"), Set.of("server.old"));

    private static Finding judge(
            String type, Effect effect, int count, boolean production, boolean maintenance, EditedBlocks edits) {
        Cases plan = production ? new Cases() : new Cases().development();
        IntStream.range(0, count).forEach(i -> plan.with(type + ".old[" + i + "]", type, effect));
        return Checks.judge(
                        CheckInput.of(plan.seen().plan(), plan.seen().terms().withMaintenance(maintenance))
                                .with(ChangeBackground.offline(() -> edits)))
                .findings()
                .stream()
                .filter(it -> it.rule().equals("mass-destroy"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "FORGET", "REPLACE_CREATE_FIRST"})
    void explained_losses_are_tier_high_only_with_the_option(Effect effect) {
        assertThat(judge("server", effect, 9, true, true, REMOVED))
                .returns(Severity.ASK, Finding::severity)
                .returns(Tier.HIGH, Finding::tier);
        assertThat(judge("server", effect, 9, true, false, REMOVED).severity()).isEqualTo(Severity.REFUSE);
        assertThat(judge("server", effect, 9, true, true, EditedBlocks.NONE).saw())
                .contains("No edit of this change explains");
    }

    @Test
    void most_of_a_production_stack_and_many_unknown_types_stay_refused() {
        assertThat(judge("server", Effect.DELETE, 10, true, true, REMOVED).severity())
                .isEqualTo(Severity.REFUSE);
        assertThat(judge("server", Effect.DELETE, 10, false, true, REMOVED).severity())
                .isEqualTo(Severity.ASK);
        assertThat(judge("mystery", Effect.DELETE, 6, false, true, REMOVED).severity())
                .isEqualTo(Severity.REFUSE);
    }
}
