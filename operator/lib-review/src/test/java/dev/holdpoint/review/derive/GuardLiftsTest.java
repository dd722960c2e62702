package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A lift is older than the change that uses it, and its end is later than the plan. */
class GuardLiftsTest {
    private static final Instant SINCE = Instant.parse("2026-12-18T10:00:00Z");
    private static final Instant LATER = SINCE.plusSeconds(1);
    private static final Instant END = SINCE.plusSeconds(3600);
    private static final GuardLifts LIFTED =
            new GuardLifts(Map.of("keep", List.of(new Lift("server.a", END, SINCE, Optional.empty()))));

    private static boolean counts(Instant opened, Instant planned) {
        return !LIFTED.at(opened, planned).addresses().get("keep").isEmpty();
    }

    @Test
    void it_counts_for_changes_that_were_opened_after_the_ledger_had_it_and_until_it_ends() {
        assertThat(counts(LATER, LATER)).isTrue();
        assertThat(counts(SINCE, LATER)).isFalse();
        assertThat(counts(SINCE.minusSeconds(1), LATER)).isFalse();
        assertThat(counts(LATER, END.minusSeconds(1))).isTrue();
        assertThat(counts(LATER, END)).isFalse();
        assertThat(LIFTED.at(LATER, LATER).end(using("server.a"))).contains(END);
    }

    @Test
    void a_copy_counts_when_it_is_fresh_and_was_brought_back_before_people_signed() {
        Instant taken = SINCE.minus(Duration.ofDays(2));
        assertThat(backup(taken, SINCE, LATER)).isPresent();
        assertThat(backup(taken, SINCE, taken.plus(TestedBackup.FRESH))).isEmpty();
        assertThat(backup(taken, LATER, LATER)).isEmpty();
        assertThat(backup(SINCE, taken, LATER)).isEmpty();
    }

    /** Else a database could be replaced, and its successor deleted by the copy of the first. */
    @Test
    void a_copy_serves_one_order() {
        TestedBackup copy = new TestedBackup("dump", SINCE, SINCE);
        GuardLifts lifts = new GuardLifts(Map.of("keep", List.of(new Lift("db.a", END, SINCE, Optional.of(copy)))));
        assertThat(lifts.after(SINCE.minusSeconds(1))).isEqualTo(lifts);
        assertThat(lifts.after(LATER)
                        .addresses()
                        .get("keep")
                        .get("db.a")
                        .getFirst()
                        .backup())
                .isEmpty();
    }

    /** What was written since the copy was made is lost when the thing goes, not when that is planned. */
    @Test
    void a_round_ends_with_the_lift_that_it_uses_or_when_its_copy_is_old() {
        Instant taken = SINCE.minus(Duration.ofDays(2));
        TestedBackup copy = new TestedBackup("dump", taken, taken);
        GuardLifts lifts = new GuardLifts(Map.of(
                "keep",
                List.of(
                        new Lift("db.a", SINCE.plus(Duration.ofDays(7)), SINCE, Optional.of(copy)),
                        new Lift("db.b", END, SINCE, Optional.empty()))));
        assertThat(lifts.end(using("db.a"))).contains(taken.plus(TestedBackup.FRESH));
        assertThat(lifts.end(using("db.b"))).contains(END);
        assertThat(lifts.end(OrderEffects.NONE)).as("a plan that uses no lift").isEmpty();
    }

    private static Optional<TestedBackup> backup(Instant taken, Instant restored, Instant planned) {
        TestedBackup copy = new TestedBackup("dump", taken, restored);
        Lift lift = new Lift("db.a", Instant.MAX, SINCE, Optional.of(copy));
        Lift without = new Lift("db.a", Instant.MAX, SINCE, Optional.empty());
        return new GuardLifts(Map.of("keep", List.of(lift, without)))
                .at(LATER, planned).addresses().get("keep").get("db.a").stream()
                        .flatMap(it -> it.backup().stream())
                        .findAny();
    }

    private static OrderEffects using(String address) {
        return OrderEffects.NONE.with(OrderEffects.Kind.LIFT, Stream.of(OrderEffects.liftKey(address)));
    }
}
