import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A role of Holdpoint as the rules know it: by a token that its node asked for, bound to a pod of the installer's Deployment.
 * The pod runs nothing, and its node is of paper. The tests have the same in {@code PaperPods}.
 */
final class PaperRole {
    private static final String SYSTEM = "holdpoint-system";
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final String NODE = """
            {apiVersion: v1, kind: Node, metadata: {name: paper}, spec: {unschedulable: true}}
            """;

    /** It tolerates a node that is never ready, and no scheduler knows it. */
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: paper-ACCOUNT, namespace: holdpoint-system}
            spec:
              selector: {matchLabels: {paper: ACCOUNT}}
              template:
                metadata: {labels: {paper: ACCOUNT}}
                spec:
                  serviceAccountName: ACCOUNT
                  schedulerName: nobody
                  tolerations: [{operator: Exists}]
                  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                  containers:
                  - name: nothing
                    image: IMAGE
                    args: [PROGRAM]
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """;

    private PaperRole() {}

    /** @param image one that the rules know */
    static KubernetesClient client(NativeCluster cluster, String account, String image) {
        Kubectl admin = kubectl(cluster, ClientIdentity.of("holdpoint-admin", "system:masters"));
        admin.applyText(NODE);
        kubectl(cluster, Release.INSTALLER)
                .applyText(DEPLOYMENT
                        .replace("ACCOUNT", account)
                        .replace("PROGRAM", account.equals("controller") ? "operator" : account)
                        .replace("IMAGE", image));
        String[] pod = said(
                        admin,
                        "get",
                        "pods",
                        "--namespace=" + SYSTEM,
                        "--selector=paper=" + account,
                        "--output=jsonpath={.items[0].metadata.name} {.items[0].metadata.uid}")
                .split(" ");
        place(cluster, pod[0]);
        String token = said(
                kubectl(cluster, ClientIdentity.of("system:node:paper", "system:nodes")),
                "create",
                "token",
                account,
                "--namespace=" + SYSTEM,
                "--bound-object-kind=Pod",
                "--bound-object-name=" + pod[0],
                "--bound-object-uid=" + pod[1]);
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl(cluster.apiServer().toString())
                        .withCaCertFile(cluster.authority().certificateFile().toString())
                        .withOauthToken(token)
                        .build())
                .build();
    }

    private static Kubectl kubectl(NativeCluster cluster, ClientIdentity who) {
        return new Kubectl(cluster.kubectl(), cluster.kubeconfig(who));
    }

    private static void place(NativeCluster cluster, String pod) {
        Config scheduler = Config.fromKubeconfig(
                cluster.kubeconfig(ClientIdentity.of("system:kube-scheduler")).toFile());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(scheduler).build()) {
            client.resource(new BindingBuilder()
                            .withNewMetadata()
                            .withNamespace(SYSTEM)
                            .withName(pod)
                            .endMetadata()
                            .withNewTarget()
                            .withApiVersion("v1")
                            .withKind("Node")
                            .withName("paper")
                            .endTarget()
                            .build())
                    .create();
        }
    }

    /** What a command prints as soon as it can: pods come a moment after their Deployment, and nodes hear of theirs later still. */
    private static String said(Kubectl who, String... words) {
        AtomicReference<String> text = new AtomicReference<>();
        Wait.until(String.join(" ", words), SOON, () -> {
            Command.Result result = who.attempt(words);
            text.set(result.output().strip());
            return result.ok();
        });
        return text.get();
    }
}
