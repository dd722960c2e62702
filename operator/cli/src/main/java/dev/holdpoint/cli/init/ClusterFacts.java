package dev.holdpoint.cli.init;

import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.ControlPlaneNames;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What the cluster says about itself.
 *
 * @param user the caller's Kubernetes user name; empty if the cluster was not asked
 * @param values the chart values that follow from it
 * @param concurrentPlans empty if the nodes are unknown
 * @param architectures of the nodes
 * @param resolvers the addresses of the cluster's DNS
 * @param warnings about the values that could not be found
 */
record ClusterFacts(
        Optional<String> server,
        Optional<String> user,
        String installer,
        Map<String, List<String>> values,
        Optional<Integer> concurrentPlans,
        List<String> architectures,
        List<String> resolvers,
        List<String> warnings) {
    static final String ARCHITECTURE = "kubernetes.io/arch";
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9@._:/|+=~-]{1,253}");

    /** The webhooks that give pods a cloud identity on EKS and AKS. */
    private static final List<String> IDENTITY_WEBHOOKS =
            List.of("pod-identity-webhook", "azure-wi-webhook-mutating-webhook-configuration");

    static ClusterFacts of(InitContext context) {
        InitOptions options = context.options();
        if (options.noCluster) {
            return new ClusterFacts(
                    Optional.empty(),
                    Optional.empty(),
                    context.value(
                            options.installer,
                            "Kubernetes user name of the installer",
                            Optional.empty(),
                            "--no-cluster needs --installer USER; `kubectl auth whoami` prints that user's name",
                            ClusterFacts::user),
                    Map.of(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(
                            "The cluster was not asked for its own user names. On Gardener or the like, set controllerManagers and schedulers before you install.",
                            "The cluster was not asked for its DNS address. On EKS Auto Mode and GKE, add it to runs.egress (docs/install/cluster-settings.md#dns)."));
        }
        String otherwise = ". Without access to the cluster, pass --no-cluster --installer USER.";
        try (KubernetesClient client = options.cluster.client()) {
            String user = new StateClient(client).user();
            List<String> warnings = new ArrayList<>();
            List<Node> nodes = permitted("concurrentPlans and nodeSelector", warnings, () -> nodes(client))
                    .orElse(List.of());
            return new ClusterFacts(
                    Optional.of(client.getMasterUrl().toString()),
                    Optional.of(user),
                    user(Objects.requireNonNullElse(options.installer, user)),
                    values(client, warnings),
                    PlanCapacity.of(nodes),
                    nodes.stream()
                            .map(node -> node.getMetadata().getLabels().get(ARCHITECTURE))
                            .filter(Objects::nonNull)
                            .distinct()
                            .sorted()
                            .toList(),
                    permitted(
                                    "the rule for DNS in runs.egress",
                                    warnings,
                                    () -> ClusterDns.addresses(client, version(client)))
                            .orElse(List.of()),
                    warnings);
        } catch (UserError | Stalled e) {
            throw UserError.badInputLine(e.getMessage() + otherwise);
        } catch (Unavailable e) {
            throw new Unavailable(e.getMessage() + otherwise, e);
        }
    }

    private static String version(KubernetesClient client) {
        return KubeFailure.of("ask the API server for its version", client::getKubernetesVersion)
                .getGitVersion();
    }

    private static List<Node> nodes(KubernetesClient client) {
        return KubeFailure.of(
                "list the nodes",
                () -> client.nodes()
                        .list(new ListOptionsBuilder()
                                .withLimit(PlanCapacity.ENOUGH_NODES)
                                .build())
                        .getItems());
    }

    private static String user(String name) {
        if (!USER.matcher(name).matches()) {
            throw UserError.badInputLine("the installer cannot be '" + name
                    + "'; pass --installer with a user name of letters, digits and @._:/|+=~-");
        }
        return name;
    }

    private static Map<String, List<String>> values(KubernetesClient client, List<String> warnings) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        permitted("controllerManagers and schedulers", warnings, () -> ControlPlaneNames.find(client))
                .ifPresent(names -> {
                    values.put("controllerManagers", names.controllerManagers());
                    values.put("schedulers", names.schedulers());
                });
        permitted(
                        "joiners",
                        warnings,
                        () -> KubeFailure.of(
                                "read the ConfigMap kubeadm-config",
                                () -> client.configMaps()
                                        .inNamespace("kube-system")
                                        .withName("kubeadm-config")
                                        .get()))
                .ifPresent(kubeadm -> values.put("joiners", List.of("kubernetes-admin")));
        permitted("mutators", warnings, () -> ClusterObjects.all(client, MutatingWebhookConfiguration.class))
                .ifPresent(webhooks -> values.put(
                        "mutators",
                        webhooks.stream()
                                .map(webhook -> webhook.getMetadata().getName())
                                .filter(IDENTITY_WEBHOOKS::contains)
                                .toList()));
        values.values().removeIf(List::isEmpty);
        return values;
    }

    /** Empty if the object does not exist, or the caller may not read it. */
    private static <T> Optional<T> permitted(String value, List<String> warnings, Supplier<T> read) {
        try {
            return Optional.ofNullable(read.get());
        } catch (Stalled e) {
            warnings.add("Check " + value + " in values.yaml yourself, because init " + e.getMessage());
            return Optional.empty();
        }
    }
}
