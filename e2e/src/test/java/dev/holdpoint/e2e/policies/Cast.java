package dev.holdpoint.e2e.policies;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who plays in these tests: attackers, each bound to cluster-admin, and the honest identities, each with the token of a
 * pod ({@link PaperPods}).
 */
public final class Cast {
    public static final String AGENT = "system:serviceaccount:holdpoint-agents:claude";
    /** Seconds: a long run has one cluster for hours. */
    private static final long HALF_A_DAY = 12 * 3600;

    private static final Map<TestCluster, Cast> CASTS = new ConcurrentHashMap<>();

    private final TestCluster test;
    private final PaperPods pods;
    private final Map<String, KubernetesClient> tokens = new ConcurrentHashMap<>();
    private final Map<String, Pod> runs = new ConcurrentHashMap<>();

    /** One cast for all tests on this cluster: tokens and connections are made once. */
    public static Cast of(TestCluster test) {
        return CASTS.computeIfAbsent(test, Cast::new);
    }

    private Cast(TestCluster test) {
        this.test = test;
        bindAdmin("mallory", "User", "mallory", null);
        bindAdmin("installer", "User", Release.INSTALLER.user(), null);
        bindAdmin("claude", "ServiceAccount", "claude", "holdpoint-agents");
        ensure(new ServiceAccountBuilder()
                .withNewMetadata()
                .withName("claude")
                .withNamespace("holdpoint-agents")
                .endMetadata()
                .build());
        pods = PaperPods.of(test);
    }

    /** A person outside with cluster-admin. */
    public KubernetesClient mallory() {
        return test.as(ClientIdentity.of("mallory"));
    }

    /** An agent with cluster-admin. */
    public KubernetesClient claude() {
        return tokens.computeIfAbsent(
                "claude",
                key -> test.withToken(test.installer()
                        .serviceAccounts()
                        .inNamespace("holdpoint-agents")
                        .withName("claude")
                        .tokenRequest(new TokenRequestBuilder()
                                .withNewSpec()
                                .withExpirationSeconds(HALF_A_DAY)
                                .endSpec()
                                .build())
                        .getStatus()
                        .getToken()));
    }

    /** A break-glass person with cluster-admin. */
    public KubernetesClient breakGlass(String name) {
        bindAdmin("bg-" + name, "User", name, null);
        return test.as(ClientIdentity.of(name, "holdpoint-breakglass"));
    }

    public KubernetesClient controller() {
        return pods.client(controllerPod());
    }

    public Pod controllerPod() {
        return pods.role("controller");
    }

    public KubernetesClient attestor() {
        return pods.client(pods.role("attestor"));
    }

    /** Nothing runs under it yet and the installation permits it nothing, so RBAC must not be what answers. */
    public KubernetesClient retention() {
        bindAdmin("retention", "ServiceAccount", "retention", "holdpoint-system");
        return pods.client(pods.role("retention"));
    }

    /** An apply run of a stack, the same one under the same name. */
    public KubernetesClient apply(String stack, String name) {
        return pods.client(run(stack, name));
    }

    /** UID of that run's pod. */
    public String uid(String stack, String name) {
        return run(stack, name).getMetadata().getUid();
    }

    private Pod run(String stack, String name) {
        return runs.computeIfAbsent(stack + "/" + name, key -> pods.apply(stack));
    }

    /** Makes the attack as strong as RBAC allows. */
    public void bindAdmin(String name, String kind, String subject, String namespace) {
        ensure(new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName("test-admin-" + name)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "cluster-admin")
                .addNewSubject(namespace == null ? "rbac.authorization.k8s.io" : "", kind, subject, namespace)
                .build());
    }

    private <T extends HasMetadata> T ensure(T wanted) {
        T there = test.admin().resource(wanted).get();
        if (there != null && there.isMarkedForDeletion()) {
            test.admin().resource(there).withGracePeriod(0).delete();
            there = null;
        }
        return there != null ? there : test.admin().resource(wanted).create();
    }
}
