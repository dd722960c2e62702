package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MovingClock;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs that were started before a change needed them. */
@Tag("slow")
class WarmPoolTest {
    private static final RunRequest PLAN = Orders.order(RunKind.PLAN);
    private static final String UID = PLAN.change().uid;

    private final KubeServer kube = new KubeServer();
    private final MovingClock clock = new MovingClock();
    private final ExecutorService pods = Executors.newVirtualThreadPerTaskExecutor();
    private final WarmPoolRegistry warmPool = new WarmPoolRegistry(clock, Duration.ofMinutes(1));
    private final Runs runs = runs(1, warmPool);

    private Runs runs(int stacks, WarmPoolRegistry known) {
        Installation plain = Orders.INSTALLATION;
        return new KubeRuns(
                kube.client(),
                new Installation(plain.image(), plain.pullPolicy(), plain.rosterPin(), stacks, plain.statesKey()),
                Orders.DESK,
                new OwnJobs(known));
    }

    @AfterEach
    void close() {
        pods.shutdownNow();
        kube.close();
    }

    private List<Job> jobs() {
        return kube.client().batch().v1().jobs().inAnyNamespace().list().getItems();
    }

    /** Has a run stand by whose pod asks for work. */
    private Job standby(RunRequest like) {
        List<Job> before = jobs();
        runs.standBy(like);
        Job job =
                jobs().stream().filter(one -> !before.contains(one)).findFirst().orElseThrow();
        Thread asks = Thread.ofPlatform().daemon().start(() -> warmPool.await(job));
        while (asks.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return job;
    }

    private static RunRequest plan(String stack, Sha256 settings) {
        return plan(stack, settings, 1);
    }

    private static RunRequest plan(String stack, Sha256 settings, int round) {
        return new RunRequest(
                RunKind.PLAN,
                RunEndpoint.OPERATOR,
                PLAN.change(),
                stack,
                PLAN.spec(),
                settings,
                round,
                1,
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void an_order_is_given_to_the_run_that_asks_for_work_and_no_other_is_started() {
        Job job = standby(PLAN);
        runs.start(PLAN);

        assertThat(jobs()).hasSize(1);
        assertThat(runs.find(RunKind.PLAN, RunEndpoint.OPERATOR, UID, 3)).hasValueSatisfying((Runs.Observation run) -> {
            assertThat(run.job()).isEqualTo(job.getMetadata().getName());
            assertThat(run.attempt()).isEqualTo(1);
            assertThat(run.ended()).isEmpty();
            assertThat(run.ours()).containsExactly(run.job());
        });
        assertThat(runs.find(RunKind.PLAN, RunEndpoint.OPERATOR, UID, 4)).isEmpty();
    }

    @Test
    void each_works_once() {
        standby(PLAN);
        runs.start(PLAN);
        runs.start(plan("shop", PLAN.settings()));

        assertThat(jobs()).hasSize(2);
    }

    @Test
    void one_whose_pod_does_not_ask_is_not_waited_for() {
        runs.standBy(PLAN);
        runs.start(PLAN);

        assertThat(jobs()).hasSize(2);
    }

    @Test
    void other_settings_another_stack_and_another_kind_start_their_own() {
        standby(PLAN);
        runs.start(plan("shop", Orders.digest("other settings")));
        runs.start(plan("warehouse", PLAN.settings(), 2));
        runs.start(Orders.order(RunKind.RENDER));
        runs.start(Orders.order(RunKind.APPLY));

        assertThat(jobs()).hasSize(5);
    }

    @Test
    void the_next_attempt_after_one_that_stood_by_is_found() {
        standby(PLAN);
        runs.start(PLAN);
        RunRequest second = new RunRequest(
                PLAN.kind(),
                PLAN.asker(),
                PLAN.change(),
                PLAN.stack(),
                PLAN.spec(),
                PLAN.settings(),
                PLAN.round(),
                2,
                PLAN.plan(),
                PLAN.order());
        runs.start(second);

        assertThat(runs.find(RunKind.PLAN, RunEndpoint.OPERATOR, UID, 3)).hasValueSatisfying((Runs.Observation run) -> {
            assertThat(run.attempt()).isEqualTo(2);
            assertThat(run.ours()).hasSize(2);
        });
    }

    @Test
    void one_stands_by_for_a_stack_however_often_it_is_asked_for() {
        runs.standBy(PLAN);
        runs.standBy(PLAN);

        assertThat(jobs())
                .singleElement()
                .satisfies(job -> assertThat(job.getMetadata().getLabels())
                        .containsKey(RunLabels.STANDBY)
                        .doesNotContainKey(RunLabels.CHANGE_UID));
    }

    @Test
    void where_the_installation_wants_none_there_is_none() {
        runs(0, warmPool).standBy(PLAN);

        assertThat(jobs()).isEmpty();
    }

    @Test
    void one_whose_pod_went_silent_is_replaced() {
        runs.standBy(PLAN);
        clock.pass(WarmPoolRegistry.SILENT);
        runs.standBy(PLAN);
        runs.standDown();

        assertThat(jobs())
                .singleElement()
                .satisfies(job -> assertThat(job.getMetadata().getLabels()).containsEntry(RunLabels.STANDBY, "2"));
    }

    @Test
    void they_stand_by_for_the_stacks_that_were_worked_on_last() {
        standby(PLAN);
        clock.pass(Duration.ofSeconds(1));
        standby(plan("warehouse", PLAN.settings()));
        runs.standDown();

        assertThat(jobs())
                .singleElement()
                .satisfies(
                        job -> assertThat(job.getMetadata().getLabels()).containsEntry(RunLabels.STACK, "warehouse"));
    }

    @Test
    void not_for_settings_that_were_replaced() {
        standby(PLAN);
        Job fresh = standby(plan("shop", Orders.digest("other settings")));
        runs.standDown();

        assertThat(jobs())
                .extracting(job -> job.getMetadata().getUid())
                .containsExactly(fresh.getMetadata().getUid());
    }

    @Test
    void and_not_for_ever() {
        standby(PLAN);
        clock.pass(WarmPoolRegistry.WANTED);
        runs.standDown();
        assertThat(jobs()).hasSize(1);

        clock.pass(Duration.ofSeconds(1));
        runs.standDown();
        assertThat(jobs()).isEmpty();
    }

    /** Its pod has a deadline: what begins late would be ended in the middle of its work. */
    @Test
    void one_that_stood_by_for_long_is_given_nothing_however_much_its_stack_is_worked_on() {
        standby(PLAN);
        clock.pass(WarmPoolRegistry.WANTED.minusSeconds(1));
        runs.standBy(PLAN);
        assertThat(jobs()).hasSize(1);

        clock.pass(Duration.ofSeconds(2));
        runs.start(PLAN);
        assertThat(jobs()).hasSize(2);
    }

    @Test
    void one_that_was_ended_is_given_nothing() {
        Job job = standby(PLAN);
        clock.pass(WarmPoolRegistry.WANTED.plusSeconds(1));
        runs.standDown();
        runs.start(PLAN);

        assertThat(jobs())
                .extracting(other -> other.getMetadata().getUid())
                .doesNotContain(job.getMetadata().getUid())
                .hasSize(1);
    }

    @Test
    void what_an_earlier_process_left_standing_is_ended_and_what_works_is_not() {
        runs.standBy(PLAN);
        runs.start(Orders.order(RunKind.RENDER));
        runs(1, new WarmPoolRegistry(clock, Duration.ZERO)).standDown();

        assertThat(jobs())
                .singleElement()
                .satisfies(job -> assertThat(job.getMetadata().getLabels()).containsKey(RunLabels.CHANGE_UID));
    }

    @Test
    void it_counts_as_a_run_of_its_change_when_it_has_one() {
        standby(PLAN);
        assertThat(runs.underWay(RunKind.PLAN, RunEndpoint.OPERATOR)).isEmpty();
        assertThat(runs.left()).isEmpty();

        runs.start(PLAN);
        assertThat(runs.underWay(RunKind.PLAN, RunEndpoint.OPERATOR))
                .extracting(Runs.UnderWay::changeUid)
                .containsExactly(UID);
        assertThat(runs.left()).extracting(Runs.Left::changeUid).containsExactly(UID);

        runs.discard(UID);
        assertThat(jobs()).isEmpty();
        assertThat(runs.left()).isEmpty();
    }

    @Test
    void a_question_is_held_no_longer_than_a_while() {
        WarmPoolRegistry hasty = new WarmPoolRegistry(clock, Duration.ofMillis(1));
        runs(1, hasty).standBy(PLAN);
        Job job = jobs().getFirst();

        assertThatThrownBy(() -> hasty.await(job)).isInstanceOf(NotYet.class);
    }

    @Test
    void a_run_that_finds_no_room_gets_theirs() {
        Job standby = standby(PLAN);
        RunRequest apply = Orders.order(RunKind.APPLY);
        runs.start(apply);
        Job job =
                jobs().stream().filter(one -> !one.equals(standby)).findFirst().orElseThrow();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(job.getMetadata().getNamespace())
                .withName("apply-pod")
                .addToLabels(JobObservation.JOB_NAME, job.getMetadata().getName())
                .addNewOwnerReference()
                .withUid(job.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withReason("Unschedulable")
                .endCondition()
                .endStatus()
                .build();
        kube.client().resource(pod).create();
        runs.find(RunKind.APPLY, RunEndpoint.OPERATOR, UID, apply.round());

        assertThat(jobs())
                .singleElement()
                .satisfies(left -> assertThat(left.getMetadata().getName())
                        .isEqualTo(job.getMetadata().getName()));
    }
}
