package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DisposableSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DisposalTest {
    private static final Instant NOON = Instant.parse("2027-01-31T12:00:00Z");

    private static StackSpec stack(Stage stage, String until) {
        StackSpec stack = new StackSpec();
        stack.stage = stage;
        stack.disposable = new DisposableSpec();
        stack.disposable.until = until;
        return stack;
    }

    @Test
    void it_counts_through_its_last_day() {
        StackSpec stack = stack(Stage.Development, "2027-01-31");
        assertThat(Disposal.until(stack, NOON)).contains(LocalDate.of(2027, 1, 31));
        assertThat(Disposal.until(stack, Instant.parse("2027-01-31T23:59:59Z"))).isPresent();
        assertThat(Disposal.until(stack, Instant.parse("2027-02-01T00:00:00Z"))).isEmpty();
    }

    @Test
    void production_an_unknown_stage_and_a_day_that_cannot_be_read_are_never_disposable() {
        assertThat(Disposal.until(stack(Stage.Production, "2027-01-31"), NOON)).isEmpty();
        assertThat(Disposal.until(stack(null, "2027-01-31"), NOON)).isEmpty();
        for (String day : new String[] {null, "", "2027-02-30", "31.01.2027", "forever", "2027-01-31T00:00:00Z"}) {
            assertThat(Disposal.until(stack(Stage.Staging, day), NOON)).as(day).isEmpty();
        }
        assertThat(Disposal.until(new StackSpec(), NOON)).isEmpty();
    }

    @Test
    void a_round_that_destroys_ends_with_it_and_any_other_round_does_not() {
        Instant usual = NOON.plusSeconds(259_200);
        Optional<LocalDate> today = Optional.of(LocalDate.of(2027, 1, 31));
        assertThat(Disposal.end(usual, today, finding("stateful-destroy"))).isEqualTo("2027-02-01T00:00:00Z");
        assertThat(Disposal.end(usual, today, finding("network-exposure"))).isEqualTo(usual);
        assertThat(Disposal.end(NOON, today, finding("destroy"))).isEqualTo(NOON);
        assertThat(Disposal.end(usual, Optional.empty(), finding("destroy"))).isEqualTo(usual);
    }

    private static Verdict finding(String rule) {
        return new Verdict.Humans(
                Tier.NORMAL,
                List.of(new Finding(rule, Severity.ASK, Tier.NORMAL, "", "", "", "", "", List.of(), "approvers")));
    }
}
