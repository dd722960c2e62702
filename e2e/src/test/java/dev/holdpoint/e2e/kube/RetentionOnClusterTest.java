package dev.holdpoint.e2e.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Cast;
import dev.holdpoint.e2e.policies.ChangeObjects;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.kubernetes.storage.KubeStateVersions;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateStore.Claim;
import dev.holdpoint.ports.state.StateStore.NewState;
import dev.holdpoint.retention.KubeRetention;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** On a real API server with the real rules, as the account that retention has: what it may delete, and what it leaves. */
@ExtendWith(ClusterExtension.class)
class RetentionOnClusterTest {
    private static final String AGENT = "system:serviceaccount:holdpoint-agents:claude";

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);
    private TestCluster test;
    private PaperPods pods;
    private KubePlans plans;
    private KubeRetention retention;

    @BeforeEach
    void identities(TestCluster test) {
        this.test = test;
        pods = PaperPods.of(test);
        plans = new KubePlans(pods.client(pods.role("controller")), Cipher.NONE);
        retention = new KubeRetention(pods.client(pods.role("retention")), clock, 200_000_000);
    }

    private InfrastructurePlan store(String change, String changeUid) {
        PlanSpec spec = new PlanSpec();
        spec.change = new ChangeRef();
        spec.change.namespace = "holdpoint-agents";
        spec.change.name = change;
        spec.change.uid = changeUid;
        // Of a stack that no other test of this cluster locks.
        spec.stack = "unlocked";
        spec.round = 1;
        spec.inputs = "a".repeat(64);
        spec.engine = "OpenTofu 1.11.14";
        spec.changeCommit = "b".repeat(40);
        spec.settings = "a".repeat(64);
        return plans.store(spec, changeUid.getBytes(StandardCharsets.UTF_8));
    }

    private boolean hasBytes(List<String> secrets) {
        return secrets.stream()
                .allMatch(name -> test.admin()
                                .secrets()
                                .inNamespace("holdpoint-state")
                                .withName(name)
                                .get()
                        != null);
    }

    private void lookTwice() {
        retention.look();
        now.updateAndGet(it -> it.plus(KubeRetention.GRACE));
        retention.look();
    }

    @Test
    void the_plan_of_a_deleted_change_goes_with_its_bytes_and_that_of_a_living_one_stays() {
        String gone = UUID.randomUUID().toString();
        InfrastructurePlan ofNobody = store("gone", gone);
        KubernetesClient agent = Cast.of(test).claude();
        InfrastructureChange living =
                agent.resource(ChangeObjects.of("kept-" + gone, AGENT, "shop")).create();
        InfrastructurePlan needed =
                store(living.getMetadata().getName(), living.getMetadata().getUid());

        lookTwice();

        assertThat(plans.find(gone, 1)).isEmpty();
        assertThat(hasBytes(ofNobody.getSpec().secrets)).isFalse();
        assertThat(plans.find(living.getMetadata().getUid(), 1)).isPresent();
        assertThat(hasBytes(needed.getSpec().secrets)).isTrue();
    }

    @Test
    void a_state_is_deleted_once_the_attestor_has_marked_it() {
        String stack = "expiring";
        test.stack(stack);
        Pod pod = pods.apply(stack);
        String uid = pod.getMetadata().getUid();
        KubeStateStore run = new KubeStateStore(pods.client(pod), Clock.systemUTC(), Cipher.NONE);
        var held = run.claim(run.find(stack).orElseThrow(), new Claim(uid, 1, "holdpoint-agents/x"))
                .orElseThrow();
        for (long serial = 1; serial <= 3; serial++) {
            byte[] state = ("{\"serial\":" + serial + "}").getBytes(StandardCharsets.UTF_8);
            held = run.write(held, uid, new NewState(state, "a-lineage", serial, true))
                    .orElseThrow();
        }
        run.release(held, uid, true);
        KubeStateVersions attestor = new KubeStateVersions(pods.client(pods.role("attestor")), Cipher.NONE);
        List<String> first = attestor.list(held).withSerial(1).orElseThrow().secrets();
        List<String> second = attestor.list(held).withSerial(2).orElseThrow().secrets();

        attestor.markExpired(stack, Set.copyOf(second), held.getStatus().fence);
        attestor.markExpired(stack, Set.copyOf(first), held.getStatus().fence);
        lookTwice();

        assertThat(hasBytes(first)).isFalse();
        assertThat(hasBytes(second)).as("its mark was taken back").isTrue();
        assertThat(hasBytes(held.getStatus().current.secrets)).isTrue();
        pods.remove(pod);
    }

    @Test
    void states_are_counted_and_stay_however_old_they_are() {
        String stack = "retained";
        test.stack(stack);
        Pod pod = pods.apply(stack);
        String uid = pod.getMetadata().getUid();
        KubeStateStore run = new KubeStateStore(pods.client(pod), Clock.systemUTC(), Cipher.NONE);
        var claimed = run.claim(run.find(stack).orElseThrow(), new Claim(uid, 1, "holdpoint-agents/x"))
                .orElseThrow();
        var first = run.write(claimed, uid, new NewState(new byte[] {'{', '}'}, "a-lineage", 1, true))
                .orElseThrow();
        StateVersion former = first.getStatus().current;
        assertThat(run.write(first, uid, new NewState(new byte[] {'{', ' ', '}'}, "a-lineage", 2, true)))
                .isPresent();

        now.updateAndGet(it -> it.plus(Duration.ofDays(10_000)));
        lookTwice();

        assertThat(hasBytes(former.secrets)).isTrue();
        assertThat(retention.look().taken().get(StoredSecret.Kind.STATE)).isPositive();
        pods.remove(pod);
    }
}
