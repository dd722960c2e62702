package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DayName;
import dev.holdpoint.api.FreezeSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.WindowSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a policy says about its hours is what counts; what nobody can read keeps everything closed. */
class CalendarsTest {
    private static final Instant FRIDAY_NOON = Instant.parse("2026-12-18T12:00:00Z");

    private static PolicySpec window(String zone, DayName... days) {
        WindowSpec window = new WindowSpec();
        window.days = days.length == 0 ? null : List.of(days);
        window.from = "09:00";
        window.until = "13:00";
        window.zone = zone;
        PolicySpec policy = new PolicySpec();
        policy.windows = List.of(window);
        return policy;
    }

    private static Optional<String> closed(PolicySpec... policies) {
        return Calendars.closed(List.of(policies), FRIDAY_NOON).map(Calendars::words);
    }

    @Test
    void clocks_of_the_named_zone_count() {
        assertThat(closed(new PolicySpec(), window("UTC"), window("UTC", DayName.Friday)))
                .isEmpty();
        assertThat(closed(window("Europe/Berlin")))
                .hasValue("it is outside the windows for changes; it opens at 2026-12-19T08:00:00Z");
        assertThat(closed(window("UTC"), window("UTC", DayName.Monday)))
                .hasValue("it is outside the windows for changes; it opens at 2026-12-21T09:00:00Z");
    }

    @Test
    void what_cannot_be_read_keeps_everything_closed() {
        assertThat(closed(window("Europe/Atlantis")))
                .hasValueSatisfying(why -> assertThat(why)
                        .startsWith("changes are frozen: a policy's windows or freezes cannot be read (")
                        .contains("Europe/Atlantis")
                        .endsWith("it does not open again by itself"));
        FreezeSpec freeze = new FreezeSpec();
        freeze.from = "2026-02-31T00:00:00Z";
        freeze.until = "2026-03-01T00:00:00Z";
        PolicySpec policy = new PolicySpec();
        policy.freezes = List.of(freeze);
        assertThat(closed(policy)).isPresent();
        assertThat(Calendars.problem(policy))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("2026-02-31").contains("expected"));
        assertThat(Calendars.problem(window("Europe/Atlantis"))).isPresent();
        assertThat(Calendars.problem(window("Europe/Berlin"))).isEmpty();
    }

    /** Approved on Friday, and the window is on Tuesdays: people would have decided for nothing. */
    @Test
    void a_round_does_not_end_before_it_can_be_applied() {
        PolicySpec always = new PolicySpec();
        assertThat(RoundDerivation.expires(List.of(always), FRIDAY_NOON)).isEqualTo("2026-12-21T12:00:00Z");
        assertThat(RoundDerivation.expires(List.of(always, window("UTC", DayName.Tuesday)), FRIDAY_NOON))
                .isEqualTo("2026-12-22T13:00:00Z");
        assertThat(RoundDerivation.expires(List.of(window("UTC", DayName.Monday)), FRIDAY_NOON))
                .as("it ends while it is open")
                .isEqualTo("2026-12-21T12:00:00Z");
        FreezeSpec half = new FreezeSpec();
        half.from = "2026-12-20T00:00:00Z";
        half.until = "2027-06-01T00:00:00Z";
        always.freezes = List.of(half);
        assertThat(RoundDerivation.expires(List.of(always), FRIDAY_NOON))
                .as("nobody would remember it")
                .isEqualTo("2026-12-21T12:00:00Z");
    }
}
