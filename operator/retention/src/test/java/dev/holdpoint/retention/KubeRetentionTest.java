package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.StateBytes;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MovingClock;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is deleted and in which order; why something stays is {@code RetentionPolicyTest}'s. */
@Tag("slow")
@Tag("release")
class KubeRetentionTest {
    private static final String UID = "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61";
    private static final long BUDGET = 200_000_000;

    private final KubeServer kube = new KubeServer();
    private final MovingClock clock = new MovingClock();
    private final KubePlans plans = new KubePlans(kube.client(), Cipher.NONE);
    private final KubeRetention retention = new KubeRetention(kube.client(), clock, BUDGET);

    /** In its second round. */
    @BeforeEach
    void aChange() {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        change.getMetadata().setUid(UID);
        change.setSpec(new ChangeSpec());
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.AwaitingApproval;
        change.getStatus().round = 2;
        kube.client().resource(change).create();
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private InfrastructurePlan store(int round, int size) {
        PlanSpec spec = new PlanSpec();
        spec.change = new ChangeRef();
        spec.change.namespace = "agents";
        spec.change.name = "more-memory";
        spec.change.uid = UID;
        spec.stack = "shop";
        spec.round = round;
        return plans.store(spec, new byte[size]);
    }

    private List<String> secrets() {
        return kube.client().secrets().inNamespace(Namespaces.STATE).list().getItems().stream()
                .map(secret -> secret.getMetadata().getName())
                .toList();
    }

    private boolean stands(HasMetadata object) {
        return kube.client().resource(object).get() != null;
    }

    /** A look now and one when the grace is over. */
    private void lookTwice() {
        retention.look();
        clock.pass(KubeRetention.GRACE);
        retention.look();
    }

    @Test
    void the_plan_of_the_round_before_goes_with_its_bytes_after_a_while() {
        InfrastructurePlan first = store(1, 2 << 20);
        InfrastructurePlan second = store(2, 2 << 20);
        assertThat(first.getSpec().secrets).hasSize(3);

        retention.look();
        clock.pass(KubeRetention.GRACE.minusSeconds(1));
        retention.look();
        assertThat(stands(first)).as("people may be looking at it").isTrue();

        kube.writes();
        clock.pass(Duration.ofSeconds(1));
        retention.look();
        assertThat(stands(first)).isFalse();
        assertThat(secrets()).containsExactlyInAnyOrderElementsOf(second.getSpec().secrets);
        assertThat(kube.writes().getFirst())
                .as("no plan stands there without its bytes")
                .endsWith("/infrastructureplans/" + first.getMetadata().getName());
        assertThat(retention.deleted()).isEqualTo(4);
    }

    @Test
    void a_log_outlives_its_plan_and_is_deleted_after_a_month() {
        RunLogs logs =
                new KubeRunLogs(kube.client(), HybridCipher.toward("C0a7dnEglBF7RGbpNE8WG8y/N25mpVWKFV9CoNXaW3s="));
        logs.store(new RunLogs.LogId("shop", UID, 1, RunKind.PLAN, 1), 0, new byte[1]);
        store(1, 5);

        lookTwice();
        assertThat(secrets()).singleElement().asString().startsWith("log-shop-");

        clock.pass(Duration.ofDays(31));
        retention.look();
        assertThat(secrets()).isEmpty();
    }

    @Test
    void it_asks_for_no_byte_of_any_secret() {
        store(1, 5);
        lookTwice();
        assertThat(kube.secretsGivenOut()).isEmpty();
    }

    @Test
    void what_is_granted_between_the_look_and_the_deletion_stays() {
        InfrastructurePlan first = store(1, 5);
        retention.look();
        clock.pass(KubeRetention.GRACE);
        once(
                "GET " + path(first),
                () -> new KubeGrants(kube.client())
                        .write(new Grants.Grant(UID, "shop", 1, Sha256.parse(first.getSpec().digest))));

        retention.look();
        assertThat(stands(first)).isTrue();
        assertThat(secrets()).isNotEmpty();
    }

    @Test
    void another_object_than_was_read_is_not_deleted() {
        InfrastructurePlan first = store(1, 5);
        retention.look();
        clock.pass(KubeRetention.GRACE);
        once("DELETE " + path(first), () -> {
            InfrastructurePlan touched = kube.client().resource(first).get();
            touched.getMetadata().setLabels(null);
            kube.client().resource(touched).update();
        });

        retention.look();
        assertThat(stands(first)).isTrue();
        assertThat(secrets()).isNotEmpty();
    }

    private static String path(InfrastructurePlan plan) {
        return "/apis/holdpoint.dev/v1alpha1/namespaces/holdpoint-state/infrastructureplans/"
                + plan.getMetadata().getName();
    }

    /** This happens right before that request is answered for the first time. */
    private void once(String request, Runnable happens) {
        AtomicBoolean happened = new AtomicBoolean();
        kube.whenAsked(asked -> {
            if (asked.equals(request) && happened.compareAndSet(false, true)) {
                happens.run();
            }
        });
    }

    /** The other was faster with each object. */
    @Test
    void two_of_it_do_what_one_does() {
        InfrastructurePlan first = store(1, 5);
        InfrastructurePlan second = store(2, 5);
        KubeRetention other = new KubeRetention(kube.client(), clock, BUDGET);
        retention.look();
        other.look();
        clock.pass(KubeRetention.GRACE);
        once("DELETE " + path(first), other::look);

        retention.look();
        assertThat(stands(first)).isFalse();
        assertThat(stands(second)).isTrue();
        assertThat(secrets()).containsExactlyElementsOf(second.getSpec().secrets);
        assertThat(other.deleted()).isEqualTo(2);
        assertThat(retention.deleted()).isZero();
    }

    /** Nobody names them any more, and nobody knows for how long already. */
    @Test
    void bytes_that_a_broken_off_deletion_left_go_a_day_after_they_were_stored() {
        InfrastructurePlan first = store(1, 5);
        kube.client().resource(first).delete();
        kube.client()
                .resources(InfrastructureChange.class)
                .inNamespace("agents")
                .withName("more-memory")
                .delete();

        lookTwice();
        assertThat(secrets()).isEqualTo(first.getSpec().secrets);

        clock.pass(Duration.ofDays(1));
        lookTwice();
        assertThat(secrets()).isEmpty();
    }

    @Test
    void states_stay_and_old_candidates_go() {
        StateBytes states = new StateBytes(kube.client(), Cipher.NONE);
        List<String> state = states.store("shop", new byte[5]);
        states.keepCandidate("shop", new byte[5]);

        clock.pass(Duration.ofDays(10_000));
        lookTwice();
        assertThat(secrets()).isEqualTo(state);
    }

    @Test
    void it_says_when_little_room_is_left() {
        StackState shop = new StackState();
        shop.getMetadata().setNamespace(Namespaces.STATE);
        shop.getMetadata().setName("shop");
        shop.setSpec(new StackStateSpec());
        shop.getSpec().stack = "shop";
        StackState stored = kube.client().resource(shop).create();
        new StateBytes(kube.client(), Cipher.NONE).keepCandidate("shop", new byte[1_000_000]);
        RetentionLease lease = new RetentionLease(kube.client(), clock);
        assertThat(lease.read()).isEmpty();

        retention.look();
        assertThat(lease.read().orElseThrow())
                .isEqualTo(new RetentionLease.Said(
                        "2 of 200 MB (states 0, candidates 2, plans 0, logs 0)", Optional.empty()));
        assertThat(events()).isEmpty();

        KubeRetention small = new KubeRetention(kube.client(), clock, 1_100_000);
        small.look();
        small.look();
        assertThat(lease.read().orElseThrow().trouble().orElseThrow()).contains("for the stack shop");
        assertThat(events()).singleElement().satisfies(event -> {
            assertThat(event.getType()).isEqualTo("Warning");
            assertThat(event.getInvolvedObject().getUid())
                    .isEqualTo(stored.getMetadata().getUid());
        });

        clock.pass(Duration.ofHours(1));
        assertThat(lease.read()).as("it says nothing any more").isEmpty();
        small.look();
        assertThat(events()).hasSize(2);
    }

    private List<Event> events() {
        return kube.client().v1().events().inNamespace(Namespaces.STATE).list().getItems();
    }

    /** A Secret as it was stored before there was a note of its size. */
    @Test
    void what_nobody_noted_the_size_of_counts_as_much_as_it_may_hold() {
        store(1, 5);
        long noted = retention.look().taken().get(StoredSecret.Kind.PLAN);
        Secret secret = kube.client()
                .secrets()
                .inNamespace(Namespaces.STATE)
                .list()
                .getItems()
                .getFirst();
        secret.getMetadata().setAnnotations(null);
        kube.client().resource(secret).update();

        assertThat(retention.look().taken().get(StoredSecret.Kind.PLAN)).isEqualTo(noted - 5 + 700 * 1024);
    }

    private void enter(Phase phase) {
        InfrastructureChange change = kube.client()
                .resources(InfrastructureChange.class)
                .inNamespace("agents")
                .withName("more-memory")
                .get();
        change.getStatus().phase = phase;
        kube.client().resource(change).updateStatus();
    }

    @ParameterizedTest
    @CsvSource({"Drafted, false", "Refused, false", "Planning, true", "AwaitingApproval, true", "Rejected, true"})
    void a_plan_that_nobody_can_approve_is_freed_only_when_room_is_short(Phase phase, boolean stays) {
        InfrastructurePlan plan = store(2, 30_000);
        enter(phase);
        lookTwice();
        assertThat(stands(plan)).isTrue();

        new KubeRetention(kube.client(), clock, 100_000).look();

        assertThat(stands(plan)).isEqualTo(stays);
        assertThat(secrets()).hasSize(stays ? 1 : 0);
    }

    @Test
    void a_draft_that_becomes_ready_meanwhile_keeps_its_plan() {
        InfrastructurePlan plan = store(2, 30_000);
        enter(Phase.Drafted);
        once("GET " + path(plan), () -> enter(Phase.AwaitingApproval));

        new KubeRetention(kube.client(), clock, 100_000).look();

        assertThat(stands(plan)).isTrue();
    }
}
