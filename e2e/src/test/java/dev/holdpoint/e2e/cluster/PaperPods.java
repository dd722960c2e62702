package dev.holdpoint.e2e.cluster;

import dev.holdpoint.api.AccountsSpec;
import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.node.PodTokens;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.runs.KubeRuns;
import dev.holdpoint.kubernetes.runs.OwnJobs;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Pods of Holdpoint's identities that run nothing. Rules R1 to R4 let nobody make one by hand, so they come as they do in
 * an installation: a role's from a Deployment of the installer, an apply run's from a granted order of the controller. Their
 * node is of paper; its identity asks for their tokens as a kubelet does.
 */
public final class PaperPods {
    /** What the rules of the test cluster are rendered with. */
    public static final Installation INSTALLATION = new Installation(
            "localhost/holdpoint@sha256:" + digest("an image").hex(),
            Installation.PullPolicy.NEVER,
            digest("a roster").hex(),
            1,
            "");

    public static final Sha256 PLAN = digest("a plan");

    private static final String NODE = "paper";
    private static final String SYSTEM = "holdpoint-system";
    /** A long run has one cluster for hours. */
    private static final Duration HALF_A_DAY = Duration.ofHours(12);

    private static final Map<String, Quantity> ROOM =
            Map.of("cpu", new Quantity("1k"), "memory", new Quantity("1Ti"), "pods", new Quantity("1k"));
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Map<TestCluster, PaperPods> ALL = new ConcurrentHashMap<>();

    private final TestCluster test;
    private final String image;
    private final Map<String, Pod> roles = new ConcurrentHashMap<>();
    private final Map<String, KubernetesClient> clients = new ConcurrentHashMap<>();

    /** One for all tests on this cluster: pods and tokens are made once. */
    public static PaperPods of(TestCluster test) {
        return ALL.computeIfAbsent(test, it -> new PaperPods(it, INSTALLATION.image()));
    }

    /** A client with a role's identity on a cluster where Holdpoint runs with this image. The caller closes it. */
    public static KubernetesClient roleOn(InstalledCluster installed, String image, String account) {
        PaperPods pods = new PaperPods(new TestCluster(installed.root(), installed.cluster(), () -> {}), image);
        return pods.client(pods.role(account));
    }

    private PaperPods(TestCluster test, String image) {
        this.image = image;
        this.test = test;
        ensure(new NodeBuilder()
                .withNewMetadata()
                .withName(NODE)
                .endMetadata()
                .withNewSpec()
                .withUnschedulable(true)
                .endSpec()
                .withNewStatus()
                .withAllocatable(ROOM)
                .withCapacity(ROOM)
                .endStatus()
                .build());
    }

    private static Sha256 digest(String of) {
        return Sha256.of(of.getBytes(StandardCharsets.UTF_8));
    }

    /** The pod of an account in holdpoint-system. */
    public Pod role(String account) {
        return roles.computeIfAbsent(account, name -> place(deployed(name, account)));
    }

    /** A pod of ours that waits for a node. */
    public Pod unplaced() {
        return deployed("unplaced", "retention");
    }

    private Pod deployed(String name, String account) {
        Map<String, String> labels = Map.of("test.holdpoint.dev/paper", name);
        test.installer()
                .resource(new DeploymentBuilder()
                        .withNewMetadata()
                        .withNamespace(SYSTEM)
                        .withName("paper-" + name)
                        .endMetadata()
                        .withNewSpec()
                        .withNewSelector()
                        .withMatchLabels(labels)
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withServiceAccountName(account)
                        .withAutomountServiceAccountToken(true)
                        // A real node would try to run it.
                        .withSchedulerName("nobody")
                        // A node of paper is never ready, and what does not tolerate that is evicted after five
                        // minutes.
                        .addNewToleration()
                        .withOperator("Exists")
                        .endToleration()
                        .withNewSecurityContext()
                        .withRunAsNonRoot(true)
                        .withNewSeccompProfile(null, "RuntimeDefault")
                        .endSecurityContext()
                        .addNewContainer()
                        .withName("nothing")
                        .withImage(image)
                        .withArgs(account.equals("controller") ? "operator" : account)
                        .withNewSecurityContext()
                        .withAllowPrivilegeEscalation(false)
                        .withNewCapabilities()
                        .addToDrop("ALL")
                        .endCapabilities()
                        .endSecurityContext()
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .serverSideApply();
        return first(SYSTEM, labels);
    }

    /** The pod of a new order of this stack; each call another one. */
    public Pod apply(String stack) {
        return place(first("holdpoint-runs-apply", Map.of(RunLabels.CHANGE_UID, start(stack))));
    }

    /** Starts a granted order of this stack and returns the UID of its change. */
    public String start(String stack) {
        String change = UUID.randomUUID().toString();
        new KubeGrants(client(role("attestor"))).write(new Grants.Grant(change, stack, 1, PLAN));
        RunEndpoint desk = new RunEndpoint(RunEndpoint.OPERATOR, URI.create("https://127.0.0.1:8443"), digest("a key"));
        RunRequest order = order(RunKind.APPLY, stack, change, 1);
        new KubeRuns(client(role("controller")), INSTALLATION, desk, new OwnJobs()).start(order);
        return change;
    }

    /** Gives a run's place back: its namespace has room for fifty, and no kubelet here says that a pod has ended. */
    public void remove(Pod run) {
        client(role("controller"))
                .batch()
                .v1()
                .jobs()
                .inNamespace(run.getMetadata().getNamespace())
                .withName(run.getMetadata().getOwnerReferences().getFirst().getName())
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        node(run).resource(run).withGracePeriod(0).delete();
    }

    /** What the controller would ask for. */
    public static RunRequest order(RunKind kind, String stack, String changeUid, int attempt) {
        ChangeRef change = new ChangeRef();
        change.namespace = "holdpoint-agents";
        change.name = "change";
        change.uid = changeUid;
        StackSpec spec = new StackSpec();
        spec.repository = "infra";
        spec.engine = new EngineSpec();
        spec.engine.name = EngineName.OpenTofu;
        spec.engine.image = "localhost/opentofu@sha256:" + digest("an engine").hex();
        spec.engine.version = "1.11.5";
        spec.engine.sha256 = digest("its binary").hex();
        spec.accounts = new AccountsSpec();
        spec.accounts.plan = stack;
        spec.accounts.apply = stack;
        boolean apply = kind == RunKind.APPLY;
        return new RunRequest(
                kind,
                RunEndpoint.OPERATOR,
                change,
                stack,
                spec,
                digest("settings"),
                1,
                attempt,
                apply ? Optional.of(PLAN) : Optional.empty(),
                apply ? Optional.of(1L) : Optional.empty());
    }

    private Pod first(String namespace, Map<String, String> labels) {
        AtomicReference<Pod> found = new AtomicReference<>();
        Wait.until("Kubernetes makes the pod of " + labels, SOON, () -> {
            List<Pod> pods = test.admin()
                    .pods()
                    .inNamespace(namespace)
                    .withLabels(labels)
                    .list()
                    .getItems();
            pods.stream().findFirst().ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }

    /** Binds a pod to the node of paper, if no scheduler was faster. */
    public Pod place(Pod pod) {
        try {
            test.as(ClientIdentity.of("system:kube-scheduler"))
                    .resource(new BindingBuilder()
                            .withNewMetadata()
                            .withNamespace(pod.getMetadata().getNamespace())
                            .withName(pod.getMetadata().getName())
                            .endMetadata()
                            .withNewTarget()
                            .withApiVersion("v1")
                            .withKind("Node")
                            .withName(NODE)
                            .endTarget()
                            .build())
                    .create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
        return test.admin().resource(pod).get();
    }

    /** Whoever works in this pod. */
    public KubernetesClient client(Pod pod) {
        return clients.computeIfAbsent(pod.getMetadata().getUid(), uid -> test.withToken(token(pod)));
    }

    /** @param audiences none for the API server itself */
    public String token(Pod pod, String... audiences) {
        AtomicReference<String> token = new AtomicReference<>();
        // The authorizer of nodes hears of a new pod a moment later than whoever made it.
        Wait.until("the node may ask for the pod's token", SOON, () -> {
            try {
                token.set(PodTokens.request(node(pod), pod, HALF_A_DAY, List.of(audiences)));
                return true;
            } catch (KubernetesClientException e) {
                if (!e.getMessage().contains("no relationship found")) {
                    throw e;
                }
                return false;
            }
        });
        return token.get();
    }

    /** The kubelet of the pod's node. */
    public KubernetesClient node(Pod pod) {
        return test.as(ClientIdentity.of("system:node:" + pod.getSpec().getNodeName(), "system:nodes"));
    }

    private <T extends HasMetadata> void ensure(T wanted) {
        if (test.admin().resource(wanted).get() == null) {
            test.admin().resource(wanted).create();
        }
    }
}
