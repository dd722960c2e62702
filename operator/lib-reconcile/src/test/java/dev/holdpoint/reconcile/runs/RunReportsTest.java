package dev.holdpoint.reconcile.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunApi.RunPod;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.round.RenderCache;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A run fails when it hands nothing over; what we lost ourselves is no failure of a run. */
class RunReportsTest {
    private static final Sha256 OLD = Sha256.of(new byte[] {1});
    private static final Sha256 NEW = Sha256.of(new byte[] {2});

    private final RunReports reports = new RunReports();

    private Run run(int attempt, String ended, String... ours) {
        return run(OLD, attempt, ended, ours);
    }

    /** A run that was started under the old settings, looked at under these. */
    private Run run(Sha256 settings, int attempt, String ended, String... ours) {
        return run(settings, attempt, ended, Optional.empty(), ours);
    }

    private Run run(Sha256 settings, int attempt, String ended, Optional<String> uncopied, String... ours) {
        return run(settings, attempt, ended, uncopied, Duration.ZERO, ours);
    }

    private Run run(
            Sha256 settings, int attempt, String ended, Optional<String> uncopied, Duration since, String... ours) {
        return reports.undelivered(
                Optional.of(new Runs.Observation(
                        "render-" + attempt,
                        attempt,
                        Optional.empty(),
                        Optional.ofNullable(ended),
                        Instant.EPOCH,
                        Optional.of(OLD.hex()),
                        uncopied,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(ours))),
                RunKind.RENDER,
                settings,
                Instant.EPOCH.plus(since));
    }

    /** A run whose attempts were all evicted, looked at so long after the newest one was made. */
    private Run evicted(int times, Duration since) {
        String[] ours =
                IntStream.rangeClosed(1, times).mapToObj(n -> "render-" + n).toArray(String[]::new);
        return run(OLD, times, "evicted", Optional.empty(), since, ours);
    }

    /** A run that was ordered at the epoch and whose pod has no node, looked at so much later. */
    private Run waiting(String why, Duration since) {
        return waiting(why, since, OLD);
    }

    private Run waiting(String why, Duration since, Sha256 settings) {
        return reports.undelivered(
                Optional.of(new Runs.Observation(
                        "render-1",
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        Instant.EPOCH,
                        Optional.of(OLD.hex()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new Runs.Unstarted(why)),
                        List.of("render-1"))),
                RunKind.RENDER,
                settings,
                Instant.EPOCH.plus(since));
    }

    private static RunPod pod(int attempt) {
        return new RunPod(RunKind.RENDER, "ns", "pod", "uid", "render-" + attempt, "change", 1);
    }

    @Test
    void attempts_of_this_process_that_ended_without_a_product_are_failures() {
        assertThat(evicted(2, Duration.ZERO)).isEqualTo(new Run.Vanished(2, 2, "evicted"));
    }

    /** Whoever mends a node, or a registry, does not know which changes wait for it. */
    @Test
    void after_three_failures_a_run_rests_and_is_tried_again_each_time_later() {
        assertThat(evicted(3, Duration.ofMinutes(14)))
                .isEqualTo(new Run.Resting(3, Instant.EPOCH.plus(Duration.ofMinutes(15)), "evicted"));
        assertThat(evicted(3, Duration.ofMinutes(15))).isEqualTo(new Run.Vanished(3, 3, "evicted"));
        assertThat(evicted(4, Duration.ofMinutes(15)))
                .isEqualTo(new Run.Resting(4, Instant.EPOCH.plus(Duration.ofMinutes(30)), "evicted"));
        assertThat(evicted(90, Duration.ofHours(23)))
                .isEqualTo(new Run.Resting(90, Instant.EPOCH.plus(Duration.ofDays(1)), "evicted"));
    }

    @Test
    void a_timeout_names_its_limit_and_rests_from_its_end_until_the_limit_is_raised() {
        reports.note(pod(1), new Delivery.TimedOut(1800));

        assertThat(run(OLD, 1, null, Optional.empty(), Duration.ofMinutes(31), "render-1"))
                .isInstanceOfSatisfying(
                        Run.Resting.class,
                        resting -> assertThat(resting.words())
                                .startsWith(
                                        "failed: the engine took longer than the stack's `limits.planSeconds` (1800); raise")
                                .contains("tried again at 1970-01-01T00:46:00Z"));
        assertThat(run(OLD, 1, null, Optional.empty(), Duration.ofMinutes(45), "render-1"))
                .isInstanceOf(Run.Resting.class);
        assertThat(run(OLD, 1, null, Optional.empty(), Duration.ofMinutes(46), "render-1"))
                .isInstanceOf(Run.Vanished.class);

        reports.note(pod(2), new Delivery.TimedOut(1800));
        assertThat(run(OLD, 2, null, Optional.empty(), Duration.ofMinutes(80), "render-1", "render-2"))
                .isInstanceOfSatisfying(
                        Run.Resting.class,
                        resting -> assertThat(resting.until()).isEqualTo(Instant.EPOCH.plus(Duration.ofMinutes(110))));
        assertThat(run(NEW, 2, null, Optional.empty(), Duration.ofMinutes(81), "render-1", "render-2"))
                .isInstanceOf(Run.Vanished.class);
    }

    /** As when it needs more memory, and two people sign it. */
    @Test
    void what_failed_under_other_settings_is_tried_again_at_once() {
        assertThat(run(NEW, 3, "out of memory", "render-1", "render-2", "render-3"))
                .isEqualTo(new Run.Vanished(3, 0, "out of memory"));
    }

    /** Others have the room: that is no failure of the run, and for long it is somebody's business. */
    @Test
    void a_run_without_a_node_waits_and_after_half_an_hour_an_administrator_is_told() {
        assertThat(waiting("no room", Duration.ofMinutes(29))).isEqualTo(new Run.Queued(1, Instant.EPOCH, "no room"));
        assertThat(waiting("no room", Duration.ofMinutes(30)))
                .isEqualTo(new Run.Stalled("its pod has found no node for 30 minutes (no room)"));
        assertThat(waiting("", Duration.ofMinutes(30)))
                .isEqualTo(new Run.Stalled(
                        "its pod has found no node for 30 minutes (see the events of the Job render-1)"));
    }

    /** A wrong account, or an image that is refused: the Job never gets a pod, and keeps what it was made with. */
    @Test
    void a_run_without_a_node_is_tried_again_when_the_settings_are_other_ones_and_counts_no_failure() {
        assertThat(waiting("", Duration.ofHours(1), NEW))
                .isEqualTo(new Run.Vanished(1, 0, "it waited for a node under settings that are other ones now"));
    }

    @Test
    void attempts_of_an_earlier_process_are_none() {
        assertThat(run(3, "another process started it"))
                .isEqualTo(new Run.Vanished(3, 0, "another process started it"));
        assertThat(run(4, "evicted", "render-4")).isEqualTo(new Run.Vanished(4, 1, "evicted"));
    }

    @Test
    void a_product_that_was_handed_over_and_is_kept_no_longer_is_made_again() {
        reports.delivered(pod(1), () -> false);

        assertThat(run(1, null, "render-1")).isEqualTo(new Run.Vanished(1, 0, "its product is kept no longer"));
        assertThat(run(1, "the run finished", "render-1"))
                .isEqualTo(new Run.Vanished(1, 0, "its product is kept no longer"));
        assertThat(run(2, "evicted", "render-1", "render-2")).isEqualTo(new Run.Vanished(2, 1, "evicted"));
    }

    @Test
    void a_run_that_says_itself_that_it_failed_did() {
        reports.note(pod(1), new Delivery.Failed("no memory"));

        assertThat(run(1, null, "render-1")).isEqualTo(new Run.Vanished(1, 1, "no memory"));
    }

    @Test
    void what_an_engine_said_of_a_cloud_is_kept_for_the_refusal_and_its_jobs_until_then() {
        Delivery away = new Delivery.Unplanned(
                List.of(new Diagnostic("warning", "old", "", 0), new Diagnostic("error", "503", "main.tf", 3)));
        List<Objection> said = List.of(
                new Objection("configuration-wrong", "", "error: 503 (main.tf:3)", ""),
                new Objection("configuration-wrong", "", "warning: old", ""));
        for (int attempt = 1; attempt <= 3; attempt++) {
            reports.note(pod(attempt), away);
        }

        assertThat(run(2, null, "render-1", "render-2"))
                .isEqualTo(new Run.Vanished(2, 2, "error: 503 (main.tf:3)", said));
        assertThat(reports.isSpent("render-1")).isFalse();

        assertThat(run(3, null, "render-1", "render-2", "render-3"))
                .isEqualTo(new Run.Vanished(3, 3, "error: 503 (main.tf:3)", said));
        assertThat(List.of("render-1", "render-2", "render-3")).allMatch(reports::isSpent);

        reports.note(pod(1), away);
        assertThat(reports.isSpent("render-1")).as("of a new round").isFalse();
    }

    /** Else two evictions and a cloud that was away once would refuse a sound change. */
    @Test
    void a_provider_that_failed_once_among_other_ends_refuses_nothing() {
        reports.note(pod(1), new Delivery.Failed("its pod was evicted"));
        reports.note(pod(2), new Delivery.Failed("its pod was evicted"));
        reports.note(pod(3), new Delivery.Unplanned(List.of(new Diagnostic("error", "503", "main.tf", 3))));

        assertThat(run(3, null, "render-1", "render-2", "render-3"))
                .isEqualTo(new Run.Resting(3, Instant.EPOCH.plus(Duration.ofMinutes(15)), "error: 503 (main.tf:3)"));
    }

    @Test
    void a_plan_that_found_no_place_is_no_failure_and_asks_for_its_size_next_time() {
        reports.noRoom(pod(1), 9, "full");
        reports.noRoom(pod(2), 7, "full");

        assertThat(run(2, null, "render-1", "render-2")).isEqualTo(new Run.Vanished(2, 0, "full"));
        assertThat(reports.wanted("change")).isEqualTo(9);
        assertThat(reports.wanted("another")).isZero();

        reports.delivered(pod(3), () -> true);
        assertThat(reports.wanted("change")).as("once one found its place").isZero();
    }

    @Test
    void what_the_settings_make_impossible_is_not_tried_again_under_them() {
        reports.note(pod(1), new Delivery.Stalled("the image holds another provider"));

        assertThat(run(1, null, "render-1")).isEqualTo(new Run.Stalled("the image holds another provider"));
        assertThat(run(1, "the run finished", "render-1"))
                .isEqualTo(new Run.Stalled("the image holds another provider"));
    }

    /** The run saw another binary than its settings name, and could not see that it was half of the right one. */
    @Test
    void an_engine_that_was_copied_half_is_copied_again_whatever_the_run_took_it_for() {
        reports.note(pod(1), new Delivery.Stalled("another binary"));

        assertThat(run(
                        OLD,
                        1,
                        "the run finished",
                        Optional.of("the container engine ended with exit code 1"),
                        "render-1"))
                .isEqualTo(new Run.Vanished(1, 1, "the container engine ended with exit code 1"));
    }

    @Test
    void settings_that_were_signed_again_let_it_be_tried_again_and_count_no_failure() {
        reports.note(pod(1), new Delivery.Stalled("the image holds another provider"));

        assertThat(run(NEW, 1, "the run finished", "render-1"))
                .isEqualTo(new Run.Vanished(1, 0, "the settings it could not work with are other ones now"));
    }

    @Test
    void a_product_that_arrives_after_the_reconcile_looked_for_it_is_not_made_again() {
        new RunApiDependencies(new RenderCache(), reports, change -> {}).keepRender(pod(1), OLD.hex(), new byte[] {1});

        assertThat(run(1, null, "render-1")).isEqualTo(new Run.Running(1));
        assertThat(run(1, "the run finished", "render-1")).isEqualTo(new Run.Running(1));
    }
}
