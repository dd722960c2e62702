package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyOutcome.Applied;
import dev.holdpoint.core.apply.ApplyOutcome.NothingDone;
import dev.holdpoint.core.apply.ApplyOutcome.PartlyDone;
import dev.holdpoint.core.apply.ApplyOutcome.Unknown;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.runner.ApplyJudgement.LeftBehind;
import dev.holdpoint.runner.ApplyJudgement.Seen;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What an apply came to, from all that was seen and never from the exit code alone. */
class ApplyJudgementTest {
    private static final Seen MOVED = new Seen(3, 4, true, false, LeftBehind.NOTHING, Set.of());
    private static final Seen UNMOVED = new Seen(3, 3, true, false, LeftBehind.NOTHING, Set.of());
    private static final EngineReport ALL = report(List.of("a"), List.of(), List.of());

    @Test
    void all_done_and_stored_is_applied() {
        assertThat(judge(0, ALL, MOVED)).isEqualTo(new Applied(3, 4));
    }

    @Test
    void exit_code_zero_without_a_moved_state_is_not_applied_when_something_was_changed() {
        assertThat(judge(0, ALL, UNMOVED)).isInstanceOf(PartlyDone.class);
    }

    @Test
    void exit_code_zero_with_something_undone_is_not_applied() {
        assertThat(judge(0, report(List.of("a"), List.of("b"), List.of()), MOVED))
                .isInstanceOf(PartlyDone.class);
    }

    @Test
    void a_failed_unlock_after_everything_was_done_is_applied() {
        assertThat(judge(1, with(ALL, "Error releasing the state lock"), MOVED)).isEqualTo(new Applied(3, 4));
    }

    @Test
    void any_other_error_beside_a_failed_unlock_is_not() {
        EngineReport both = with(with(ALL, "Error releasing the state lock"), "Failed to save state");

        assertThat(judge(1, both, MOVED)).isInstanceOf(PartlyDone.class);
    }

    @Test
    void a_killed_engine_is_not_applied_even_if_all_steps_completed() {
        assertThat(judge(137, ALL, MOVED)).isInstanceOf(PartlyDone.class);
    }

    @Test
    void an_emergency_state_means_custody_does_not_have_it_all() {
        assertThat(judge(0, ALL, new Seen(3, 4, true, false, LeftBehind.NOT_STORED, Set.of())))
                .isInstanceOf(PartlyDone.class);
    }

    @Test
    void a_state_that_was_too_large_means_that_not_all_was_done_and_says_what_became_of_it() {
        EngineReport said = with(with(ALL, "Failed to save state"), "Failed to persist state to backend");

        assertThat(judge(1, said, new Seen(3, 3, true, false, LeftBehind.TOO_LARGE, Set.of())))
                .isInstanceOfSatisfying(
                        PartlyDone.class,
                        partly -> assertThat(partly.why())
                                .startsWith(
                                        "error: Failed to save state; its last state has more than the 67108864 bytes"));
        assertThat(judge(0, ALL, new Seen(3, 4, true, false, LeftBehind.LOST, Set.of())))
                .isInstanceOfSatisfying(
                        PartlyDone.class, partly -> assertThat(partly.why()).contains("is lost"));
    }

    @Test
    void a_state_that_could_not_be_posted_and_was_stored_from_its_file_is_applied() {
        EngineReport said = with(with(ALL, "Failed to save state"), "Failed to persist state to backend");

        assertThat(judge(1, said, new Seen(3, 4, true, false, LeftBehind.STORED, Set.of())))
                .isEqualTo(new Applied(3, 4));
        assertThat(judge(1, said, MOVED)).as("without the file").isInstanceOf(PartlyDone.class);
        assertThat(judge(1, with(said, "Provider crashed"), new Seen(3, 4, true, false, LeftBehind.STORED, Set.of())))
                .isInstanceOf(PartlyDone.class);
    }

    @Test
    void a_change_before_the_state_was_locked_and_read_here_has_failed_whatever_else_was_seen() {
        assertThat(judge(0, ALL, new Seen(3, 4, true, true, LeftBehind.NOTHING, Set.of())))
                .isInstanceOf(PartlyDone.class);
        assertThat(judge(0, ALL, new Seen(3, 4, false, false, LeftBehind.NOTHING, Set.of())))
                .isInstanceOf(PartlyDone.class);
    }

    @Test
    void an_error_before_the_first_change_is_nothing_done() {
        assertThat(judge(1, with(report(List.of(), List.of("a"), List.of()), "Saved plan is stale"), UNMOVED))
                .isEqualTo(new NothingDone("error: Saved plan is stale"));
    }

    @Test
    void a_failed_init_is_nothing_done_and_lost_events_are_unknown() {
        assertThat(ApplyJudgement.judge(WrapperResult.by("init", 1), Optional.empty(), UNMOVED))
                .isInstanceOf(NothingDone.class);
        assertThat(ApplyJudgement.judge(WrapperResult.by("apply", 0), Optional.empty(), MOVED))
                .isInstanceOf(Unknown.class);
    }

    @Test
    void what_began_and_did_not_end_may_exist_without_being_in_the_state() {
        EngineReport cut = report(List.of("a", "b"), List.of("b"), List.of("b"));

        assertThat(judge(1, cut, MOVED))
                .isEqualTo(new PartlyDone("the engine's apply ended with exit code 1", 3, 4, List.of("b")));
    }

    /** Whoever is told to remove it deletes the one that is in use. */
    @Test
    void what_was_being_updated_or_deleted_stands_in_the_state() {
        EngineReport cut = new EngineReport(
                List.of("db", "new"),
                List.of("db", "new"),
                List.of(),
                List.of("db", "new"),
                Set.of("new"),
                Set.of(),
                List.of(),
                true);

        assertThat(orphans(judge(137, cut, MOVED))).containsExactly("new");
        assertThat(orphans(judge(137, cut, new Seen(3, 3, false, false, LeftBehind.NOTHING, Set.of()))))
                .containsExactly("new");
    }

    @Test
    void what_a_killed_engine_had_completed_since_the_last_stored_state_may_exist_as_well() {
        EngineReport cut = report(List.of("saved", "made", "at-work"), List.of("at-work"), List.of("at-work"));
        Seen seen = new Seen(3, 4, true, false, LeftBehind.NOTHING, Set.of("saved", "of-old"));

        assertThat(orphans(judge(137, cut, seen))).containsExactly("at-work", "made");
        assertThat(orphans(judge(1, cut, seen)))
                .as("an engine that ends by itself stores last")
                .containsExactly("at-work");
    }

    @Test
    void a_new_thing_in_place_of_a_deleted_one_may_be_missing_although_its_address_stands_in_the_state() {
        EngineReport replaced = new EngineReport(
                List.of("a"), List.of(), List.of(), List.of(), Set.of("a"), Set.of("a"), List.of(), true);

        assertThat(orphans(judge(137, replaced, new Seen(3, 3, true, false, LeftBehind.NOTHING, Set.of("a")))))
                .containsExactly("a");
    }

    @Test
    void a_last_state_that_nobody_took_leaves_things_that_no_state_knows() {
        for (LeftBehind left :
                List.of(LeftBehind.NOT_STORED, LeftBehind.TOO_LARGE, LeftBehind.LOST, LeftBehind.UNREADABLE)) {
            assertThat(orphans(judge(1, ALL, new Seen(3, 3, true, false, left, Set.of()))))
                    .as(left.name())
                    .containsExactly("a");
        }
        assertThat(orphans(judge(1, with(ALL, "Failed to save state"), UNMOVED)))
                .as("its file is gone")
                .containsExactly("a");
    }

    private static List<String> orphans(ApplyOutcome outcome) {
        return ((PartlyDone) outcome).orphans();
    }

    private static ApplyOutcome judge(int code, EngineReport report, Seen seen) {
        return ApplyJudgement.judge(WrapperResult.by("apply", code), Optional.of(report), seen);
    }

    private static EngineReport report(List<String> started, List<String> undone, List<String> unended) {
        return new EngineReport(
                started, undone, List.of(), unended, new LinkedHashSet<>(started), Set.of(), List.of(), true);
    }

    private static EngineReport with(EngineReport report, String error) {
        List<Diagnostic> all = new java.util.ArrayList<>(report.diagnostics());
        all.add(new Diagnostic("error", error, "", 0));
        return new EngineReport(
                report.started(),
                report.undone(),
                report.failed(),
                report.unended(),
                report.created(),
                report.replaced(),
                all,
                true);
    }
}
