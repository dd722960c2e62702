package dev.holdpoint.e2e.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Attempt;
import dev.holdpoint.e2e.policies.Eventually;
import dev.holdpoint.e2e.policies.Removal;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.runs.KubePodProof;
import dev.holdpoint.kubernetes.runs.KubeRuns;
import dev.holdpoint.kubernetes.runs.OwnJobs;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.runner.transport.RunApiClient;
import dev.holdpoint.runner.transport.RunApiServer;
import dev.holdpoint.testing.MemoryRunApi;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs and their line to the operator on a real API server: real Jobs, real tokens, real TokenReview. */
@ExtendWith(ClusterExtension.class)
class KubeRunsTest {
    private static final OwnJobs own = new OwnJobs();
    private static final String STACK = "runs";
    private static final String PLANS = "holdpoint-runs-plan";
    private static final Duration POD_WITHIN = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final String change = UUID.randomUUID().toString();
    private final MemoryRunApi desk = new MemoryRunApi(pod -> Optional.empty());
    private TestCluster test;
    private PaperPods pods;
    private KubernetesClient operator;
    private RunApiServer server;
    private RunEndpoint address;
    private Runs runs;

    @BeforeEach
    void operator(TestCluster test) {
        this.test = test;
        this.pods = PaperPods.of(test);
        test.stack(STACK);
        operator = client("controller");
        server = new RunApiServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Instant.now());
        address = server.desk(RunEndpoint.OPERATOR, "127.0.0.1");
        server.serve(new KubePodProof(operator, address, own), desk);
        runs = runs(operator, address);
    }

    @AfterEach
    void end() {
        server.close();
        runs.discard(change);
    }

    private KubernetesClient client(String account) {
        return pods.client(pods.role(account));
    }

    private static Runs runs(KubernetesClient client, RunEndpoint desk) {
        return new KubeRuns(client, PaperPods.INSTALLATION, desk, own);
    }

    private static Sha256 digest(String of) {
        return Sha256.of(of.getBytes(StandardCharsets.UTF_8));
    }

    private RunRequest plan(int attempt) {
        return order(RunKind.PLAN, attempt);
    }

    /** With the grant without which rule R3 lets no apply start. */
    private RunRequest apply() {
        new KubeGrants(client("attestor")).write(new Grants.Grant(change, STACK, 1, PaperPods.PLAN));
        return order(RunKind.APPLY, 1);
    }

    private RunRequest order(RunKind kind, int attempt) {
        return PaperPods.order(kind, STACK, change, attempt);
    }

    /** What the job controller made of the run, bound to a node as a scheduler would. */
    private Pod podOf(RunRequest order) {
        runs.start(order);
        Wait.until(
                "the run has a pod",
                POD_WITHIN,
                () -> observation(order.kind())
                        .flatMap(Runs.Observation::podUid)
                        .isPresent());
        Pod pod = test.admin()
                .pods()
                .inNamespace("holdpoint-runs-" + order.kind().word())
                .withLabel(RunLabels.CHANGE_UID, change)
                .list()
                .getItems()
                .getFirst();
        return pods.place(pod);
    }

    private Optional<Runs.Observation> observation() {
        return observation(RunKind.PLAN);
    }

    private Optional<Runs.Observation> observation(RunKind kind) {
        return runs.find(kind, RunEndpoint.OPERATOR, change, 1);
    }

    private RunApiClient line(String token) throws IOException {
        return new RunApiClient(address.address(), address.pin(), Files.writeString(folder.resolve("token"), token));
    }

    @Test
    void starting_a_run_twice_starts_it_once() {
        runs.start(plan(1));
        runs.start(plan(1));
        assertThat(test.admin()
                        .batch()
                        .v1()
                        .jobs()
                        .inNamespace(PLANS)
                        .withLabel(RunLabels.CHANGE_UID, change)
                        .list()
                        .getItems())
                .hasSize(1);
        assertThat(observation())
                .hasValueSatisfying(run -> assertThat(run.ended()).isEmpty());
    }

    @Test
    void the_newest_attempt_is_the_one_that_counts() {
        runs.start(plan(1));
        runs.start(plan(2));
        assertThat(observation())
                .hasValueSatisfying(run -> assertThat(run.attempt()).isEqualTo(2));
    }

    @Test
    void a_pod_of_a_run_is_known_by_its_token_and_hands_over_once() throws IOException {
        Pod pod = podOf(plan(1));
        RunApiClient line = line(pods.token(pod, RunPaths.AUDIENCE));
        assertThat(line.assignment()).isEmpty();
        assertThat(line.deliver(new Delivery.Failed("one"))).isEqualTo(Receipt.STORED);
        assertThat(line.deliver(new Delivery.Failed("one"))).isEqualTo(Receipt.STORED_ALREADY);
        assertThat(line.deliver(new Delivery.Failed("two"))).isEqualTo(Receipt.CONFLICT);
        assertThat(desk.came())
                .containsOnly(new RunApi.RunPod(
                        RunKind.PLAN,
                        PLANS,
                        pod.getMetadata().getName(),
                        pod.getMetadata().getUid(),
                        observation().orElseThrow().job(),
                        change,
                        1));
    }

    @Test
    void a_token_that_is_meant_for_the_api_server_is_refused() throws IOException {
        Pod pod = podOf(apply());
        assertThat(line(pods.token(pod, RunPaths.AUDIENCE)).assignment()).isEmpty();
        assertThat(desk.came()).hasSize(1);
        RunApiClient line = line(pods.token(pod));
        assertThatThrownBy(line::assignment).isInstanceOf(Stalled.class);
        assertThat(desk.came()).hasSize(1);
    }

    @Test
    void an_apply_that_nobody_granted_is_not_started() {
        RunRequest order = order(RunKind.APPLY, 1);
        assertThatThrownBy(() -> runs.start(order)).isInstanceOf(Stalled.class).hasMessageContaining("holdpoint-r3");
    }

    @Test
    void a_pod_that_was_deleted_proves_nothing_any_more() {
        Pod pod = podOf(plan(1));
        String token = pods.token(pod, RunPaths.AUDIENCE);
        KubePodProof proof = new KubePodProof(operator, address, own);
        assertThat(proof.prove(token)).isPresent();
        test.admin().resource(pod).withGracePeriod(0).delete();
        // A node of paper does not say that it ended, and the job controller waits for that.
        Attempt.of(() -> phase(pod, "Failed"));
        Wait.until(
                "the token is worth nothing",
                POD_WITHIN,
                () -> proof.prove(token).isEmpty());
    }

    @Test
    void a_pod_under_the_same_account_that_is_no_run_is_refused() throws IOException {
        RunApiClient line = line(pods.token(stranger(), RunPaths.AUDIENCE));
        assertThatThrownBy(line::assignment).isInstanceOf(Stalled.class);
        assertThat(desk.came()).isEmpty();
    }

    /** Rule R2 lets nobody make one: what a process proves must not rest on that. */
    private Pod stranger() {
        Removal rule = new Removal(test);
        rule.remove("holdpoint-r2");
        try {
            AtomicReference<Pod> made = new AtomicReference<>();
            Eventually.passes(() -> Attempt.of(() -> made.set(test.admin()
                    .resource(new PodBuilder()
                            .withNewMetadata()
                            .withNamespace(PLANS)
                            .withName("stranger-" + change)
                            .endMetadata()
                            .withNewSpec()
                            .withServiceAccountName(STACK)
                            .addNewVolume()
                            .withName("handover-token")
                            .withNewProjected()
                            .addNewSource()
                            .withNewServiceAccountToken()
                            .withAudience(RunPaths.AUDIENCE)
                            .withExpirationSeconds(3600L)
                            .withPath("token")
                            .endServiceAccountToken()
                            .endSource()
                            .endProjected()
                            .endVolume()
                            .withNewSecurityContext()
                            .withRunAsNonRoot(true)
                            .withNewSeccompProfile(null, "RuntimeDefault")
                            .endSecurityContext()
                            .addNewContainer()
                            .withName("nothing")
                            .withImage("localhost/nothing")
                            .withNewSecurityContext()
                            .withAllowPrivilegeEscalation(false)
                            .withNewCapabilities()
                            .addToDrop("ALL")
                            .endCapabilities()
                            .endSecurityContext()
                            .endContainer()
                            .endSpec()
                            .build())
                    .create())));
            return pods.place(made.get());
        } finally {
            rule.restore();
        }
    }

    @Test
    void a_run_of_another_process_is_refused_and_seen_as_ended() {
        RunEndpoint earlier = new RunEndpoint(RunEndpoint.OPERATOR, address.address(), digest("an earlier key"));
        runs(operator, earlier).start(plan(1));
        assertThat(observation())
                .hasValueSatisfying(run -> assertThat(run.ended()).isPresent());
    }

    @Test
    void a_run_of_the_other_role_is_refused() throws IOException {
        String token = pods.token(podOf(plan(1)), RunPaths.AUDIENCE);
        RunEndpoint attestor = new RunEndpoint(RunEndpoint.ATTESTOR, address.address(), address.pin());
        assertThat(new KubePodProof(operator, address, own).prove(token)).isPresent();
        assertThat(new KubePodProof(operator, attestor, own).prove(token)).isEmpty();
    }

    @Test
    void discarding_a_change_ends_its_runs() {
        runs.start(plan(1));
        runs.discard(change);
        assertThat(observation()).isEmpty();
    }

    @Test
    void a_finished_apply_pod_is_removed_and_a_running_one_is_not() {
        Pod pod = podOf(apply());
        Runs attestor =
                runs(client("attestor"), new RunEndpoint(RunEndpoint.ATTESTOR, address.address(), address.pin()));
        String uid = pod.getMetadata().getUid();
        phase(pod, "Running");
        assertThat(attestor.removeFinishedPod(change, 1)).isFalse();
        assertThat(attestor.podExists(uid)).isTrue();
        phase(pod, "Succeeded");
        Wait.until("the finished pod is gone", POD_WITHIN, () -> attestor.removeFinishedPod(change, 1));
        assertThat(attestor.podExists(uid)).isFalse();
    }

    @Test
    void an_apply_is_not_discarded() {
        runs.start(apply());
        runs.discard(change);
        assertThat(observation(RunKind.APPLY)).isPresent();
    }

    private void phase(Pod pod, String phase) {
        pods.node(pod)
                .pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .editStatus(seen -> new PodBuilder(seen)
                        .editOrNewStatus()
                        .withPhase(phase)
                        .endStatus()
                        .build());
    }
}
