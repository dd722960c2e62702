package dev.holdpoint.app.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The election itself runs on a real cluster in {@code LeaderFailoverTest}. */
class LeaderElectionTest {
    private final AtomicLong now = new AtomicLong();
    private final KubeServer kube = new KubeServer();
    private final LeaderElection election = new LeaderElection("operator", "operator-a", now::get);
    private final LeaderCallbacks sdk =
            election.configuration().getLeaderCallbacks().orElseThrow();
    private final KubernetesClient client = new KubernetesClientBuilder()
            .withConfig(kube.client().getConfiguration())
            .withHttpClientFactory(new JdkHttpClientFactory())
            .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("election", election))
            .build();

    @AfterEach
    void close() {
        client.close();
        kube.close();
    }

    private Lease lease(String name, String holder) {
        return kube.client()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace("holdpoint-system")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity(holder)
                        .withLeaseDurationSeconds(20)
                        .withAcquireTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .create();
    }

    private void pass(int seconds) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void a_standby_may_wait_forever() {
        pass(3600);
        assertThat(election.isElected()).isFalse();
        assertThat(election.problem()).isEmpty();
    }

    @Test
    void a_leader_stops_before_its_lease_expires_unless_a_write_of_that_lease_succeeds() {
        Lease own = client.resource(lease("holdpoint-operator", "operator-a")).update();
        Lease other = lease("holdpoint-canary", "canary");
        pass(10);
        client.resource(own).get();
        // A slow answer does not extend the Lease.
        pass(1);
        client.resource(own).update();
        pass(9);
        assertThat(election.problem()).isEmpty();

        client.resource(own).get();
        client.resource(other).update();
        assertThatThrownBy(() -> client.resource(own).update())
                .as("an old version")
                .isInstanceOf(KubernetesClientException.class);
        pass(3);

        assertThat(election.problem()).hasValue("could not renew the Lease holdpoint-operator for 12 s");
        assertThat(LeaderElection.LEASE).isGreaterThan(Duration.ofSeconds(13));
    }

    @Test
    void a_restarted_leader_that_reads_its_own_name_works_only_once_it_has_written_the_lease() throws Exception {
        Lease own = lease("holdpoint-operator", "operator-a");
        ExecutorService reconciles = ReconcileThreads.pool(election);
        try {
            client.resource(own).require();
            sdk.onStartLeading();
            Future<Boolean> reconcile = reconciles.submit(election::isElected);

            assertThatThrownBy(() -> reconcile.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            assertThat(election.isElected()).isFalse();

            client.resource(own).update();
            assertThat(reconcile.get(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            reconciles.shutdown();
        }
    }

    @Test
    void a_leader_that_sees_another_holder_stops() {
        sdk.onStartLeading();
        sdk.onStopLeading();
        assertThat(election.problem()).hasValue("lost the Lease holdpoint-operator");
    }

    @Test
    void only_the_holder_releases_the_lease() {
        Lease lease = lease("holdpoint-operator", "operator-a");
        new LeaderElection("operator", "operator-b", now::get).release(client);
        assertThat(client.resource(lease).get().getSpec().getHolderIdentity()).isEqualTo("operator-a");
        election.release(client);
        assertThat(client.resource(lease).get().getSpec().getHolderIdentity()).isEmpty();
    }
}
