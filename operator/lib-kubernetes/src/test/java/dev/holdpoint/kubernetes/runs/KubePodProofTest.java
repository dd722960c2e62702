package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A token proves a run only when this very process started its Job; everything else about a Job can be copied. */
@Tag("slow")
class KubePodProofTest {
    private final KubeServer kube = new KubeServer();
    private WarmPoolRegistry warmPool;
    private OwnJobs own;
    private KubeRuns runs;

    /** Whose token it is; TokenReview believes it. */
    private Pod bearer;

    private String audience = RunPaths.AUDIENCE;

    @BeforeEach
    void authenticator() {
        kube.whenCreated(object -> object.path("kind").asText().equals("TokenReview") ? reviewed(object) : object);
    }

    /** No question ends by the clock while a test is on its way to answer it, however busy the machine is. */
    @BeforeEach
    void patientRole() {
        holdQuestions(Duration.ofMinutes(2));
    }

    private void holdQuestions(Duration patience) {
        warmPool = new WarmPoolRegistry(Clock.systemUTC(), patience);
        own = new OwnJobs(warmPool);
        runs = new KubeRuns(kube.client(), Orders.INSTALLATION, Orders.DESK, own);
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private ObjectNode reviewed(ObjectNode review) {
        ObjectNode status = review.putObject("status").put("authenticated", true);
        status.putArray("audiences").add(audience);
        ObjectNode user = status.putObject("user")
                .put(
                        "username",
                        "system:serviceaccount:" + bearer.getMetadata().getNamespace() + ":"
                                + bearer.getSpec().getServiceAccountName());
        ObjectNode extra = user.putObject("extra");
        extra.putArray("authentication.kubernetes.io/pod-name")
                .add(bearer.getMetadata().getName());
        extra.putArray("authentication.kubernetes.io/pod-uid")
                .add(bearer.getMetadata().getUid());
        return review;
    }

    private Job started(RunKind kind) {
        runs.start(Orders.order(kind));
        return only();
    }

    private Job standby(RunKind kind) {
        runs.standBy(Orders.order(kind));
        return only();
    }

    private Job only() {
        return kube.client()
                .batch()
                .v1()
                .jobs()
                .inAnyNamespace()
                .list()
                .getItems()
                .getFirst();
    }

    /** As the job controller makes it. */
    private Pod podOf(Job job) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace(job.getMetadata().getNamespace())
                .withName(job.getMetadata().getName() + "-x1")
                .withLabels(job.getMetadata().getLabels())
                .addNewOwnerReference()
                .withApiVersion("batch/v1")
                .withKind("Job")
                .withName(job.getMetadata().getName())
                .withUid(job.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(job.getSpec().getTemplate().getSpec().getServiceAccountName())
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .endStatus()
                .build();
        return kube.client().resource(pod).create();
    }

    private Optional<RunApi.RunPod> proof() {
        return new KubePodProof(kube.client(), Orders.DESK, own).prove("a token");
    }

    @Test
    void the_pod_of_a_job_that_this_process_started_is_believed() {
        bearer = podOf(started(RunKind.APPLY));

        assertThat(proof()).hasValueSatisfying(pod -> {
            assertThat(pod.kind()).isEqualTo(RunKind.APPLY);
            assertThat(pod.podUid()).isEqualTo(bearer.getMetadata().getUid());
            assertThat(pod.round()).isEqualTo(3);
        });
    }

    @Test
    void of_a_pod_that_is_being_deleted_that_is_said() {
        bearer = podOf(started(RunKind.APPLY));
        assertThat(proof()).hasValueSatisfying(pod -> assertThat(pod.leaving()).isFalse());

        bearer.getMetadata().setDeletionTimestamp("2026-12-20T18:58:10Z");
        kube.client().resource(bearer).update();
        assertThat(proof()).hasValueSatisfying(pod -> assertThat(pod.leaving()).isTrue());
    }

    @Test
    void a_job_that_somebody_else_made_under_our_name_with_all_our_labels_is_not() {
        Job ours = new RunJob(Orders.INSTALLATION, Orders.DESK).of(Orders.order(RunKind.PLAN));
        bearer = podOf(kube.client().resource(ours).create());

        assertThat(proof()).isEmpty();
    }

    @Test
    void starting_what_somebody_else_made_first_does_not_make_it_ours() {
        Job foreign = new RunJob(Orders.INSTALLATION, Orders.DESK).of(Orders.order(RunKind.PLAN));
        bearer = podOf(kube.client().resource(foreign).create());
        runs.start(Orders.order(RunKind.PLAN));

        assertThat(proof()).isEmpty();
    }

    /** The client asks once more and hears that the name is taken. */
    @Test
    void a_job_of_ours_whose_creation_was_never_answered_is_ours() {
        kube.whenUnheard(request -> request.startsWith("POST") && request.endsWith("/jobs"));
        bearer = podOf(started(RunKind.APPLY));

        assertThat(proof()).isPresent();
    }

    @Test
    void nor_does_a_mark_that_somebody_else_chose() {
        Job foreign = new RunJob(Orders.INSTALLATION, Orders.DESK).of(Orders.order(RunKind.PLAN));
        foreign.getMetadata().getAnnotations().put(RunLabels.MARK, "a mark");
        bearer = podOf(kube.client().resource(foreign).create());
        runs.start(Orders.order(RunKind.PLAN));

        assertThat(proof()).isEmpty();
    }

    @Test
    void such_a_job_counts_as_ended_so_that_the_next_attempt_has_another_name() {
        Job foreign = new RunJob(Orders.INSTALLATION, Orders.DESK).of(Orders.order(RunKind.PLAN));
        kube.client().resource(foreign).create();

        assertThat(runs.find(
                        RunKind.PLAN,
                        Orders.DESK.asker(),
                        Orders.order(RunKind.PLAN).change().uid,
                        3))
                .hasValueSatisfying((Runs.Observation observation) ->
                        assertThat(observation.ended()).hasValue("another process started it"));
    }

    @Test
    void a_job_that_was_made_again_under_the_name_of_ours_is_another() {
        Job first = started(RunKind.PLAN);
        kube.client().resource(first).delete();
        Job second = new RunJob(Orders.INSTALLATION, Orders.DESK).of(Orders.order(RunKind.PLAN));
        bearer = podOf(kube.client().resource(second).create());

        assertThat(proof()).isEmpty();
    }

    @Test
    void a_token_for_another_audience_proves_nothing() {
        bearer = podOf(started(RunKind.APPLY));
        audience = "https://kubernetes.default.svc";

        assertThat(proof()).isEmpty();
    }

    @Test
    void a_pod_that_is_over_proves_nothing_though_its_token_still_works() {
        bearer = podOf(started(RunKind.APPLY));
        bearer.getStatus().setPhase("Succeeded");
        kube.client().resource(bearer).updateStatus();

        assertThat(proof()).isEmpty();
    }

    @Test
    void a_run_that_stands_by_is_told_to_ask_again() {
        holdQuestions(Duration.ZERO);
        bearer = podOf(standby(RunKind.PLAN));

        assertThatThrownBy(this::proof).isInstanceOf(NotYet.class);
    }

    /** Who writes labels decides nothing: what it works for is known to this process alone. */
    @Test
    void nor_does_a_label_that_somebody_gave_its_job_send_it_to_a_change() {
        holdQuestions(Duration.ZERO);
        Job job = standby(RunKind.PLAN);
        job.getMetadata().getLabels().putAll(RunJob.labels(Orders.order(RunKind.PLAN)));
        bearer = podOf(kube.client().resource(job).update());

        assertThatThrownBy(this::proof).isInstanceOf(NotYet.class);
    }

    @Test
    void it_works_for_the_change_that_it_was_given_to() throws Exception {
        bearer = podOf(standby(RunKind.PLAN));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Optional<RunApi.RunPod>> proof = threads.submit(this::proof);
            while (!proof.isDone() && warmPool.give(Orders.order(RunKind.PLAN)).isEmpty()) {
                Thread.onSpinWait();
            }

            assertThat(proof.get()).hasValueSatisfying(pod -> {
                assertThat(pod.changeUid()).isEqualTo(Orders.order(RunKind.PLAN).change().uid);
                assertThat(pod.round()).isEqualTo(3);
            });
        }
    }

    /** What was proven when it asked is old when there is work for it. */
    @Test
    void a_pod_that_died_while_its_question_was_held_gets_nothing() throws Exception {
        bearer = podOf(standby(RunKind.PLAN));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Optional<RunApi.RunPod>> proof = threads.submit(this::proof);
            do {
                Thread.sleep(1);
            } while (!proof.isDone() && !warmPool.isAsked(only()));
            kube.client().resource(bearer).delete();
            assertThat(warmPool.give(Orders.order(RunKind.PLAN))).isPresent();

            assertThat(proof.get()).isEmpty();
        }
    }
}
