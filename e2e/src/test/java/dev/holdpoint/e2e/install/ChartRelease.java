package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.install.RenderedChart;
import dev.holdpoint.cli.install.ValuesCheck;
import dev.holdpoint.cli.install.WorkloadCheck;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.BareCluster;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.runs.SampleRuns;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.Installation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A Helm release that a dedicated installer manages, on an API server without nodes. Its pods are created as dry runs. */
final class ChartRelease implements AutoCloseable {
    private static final String CONTROLLER_MANAGER = "system:kube-controller-manager";
    private static final String ACCOUNTS = "system:serviceaccount:holdpoint-system:";

    /** The priority classes of the cases, and stand-ins for the Prometheus Operator's CRDs. */
    private static final String SURROUNDINGS =
            """
            {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: roles}, value: 1000}
            ---
            {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: runs}, value: 2000}
            """ + crd("ServiceMonitor", "servicemonitors") + crd("PrometheusRule", "prometheusrules");

    private final BareCluster bare;
    private final Path file;
    private final Path chart;
    private final String helm = ChartTest.tool(GoTool.HELM);
    private final Map<String, KubernetesClient> clients = new HashMap<>();
    private final Map<String, Pod> pods = new TreeMap<>();
    private boolean hasStack;

    /** Closes the cluster when it is closed. */
    ChartRelease(BareCluster bare, Path folder) {
        this.bare = bare;
        this.file = folder.resolve("values.yaml");
        this.chart = folder.resolve("chart");
    }

    private static String crd(String kind, String plural) {
        return """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.monitoring.coreos.com}
                spec:
                  group: monitoring.coreos.com
                  scope: Namespaced
                  names: {kind: %1$s, plural: %2$s}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """.formatted(kind, plural);
    }

    /** Copies the chart without its CRDs, which use no value and take most of Helm's time, and permits the installer. */
    void prepare() throws IOException {
        Command.of("cp", "-R", ChartTest.CHART.toString(), chart.toString()).run();
        try (var crds = Files.newDirectoryStream(chart.resolve("templates"), "crd-*")) {
            for (Path crd : crds) {
                assertThat(crd).content(StandardCharsets.UTF_8).doesNotContain(".Values");
                Files.delete(crd);
            }
        }
        Kubectl admin = new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig());
        admin.applyKustomization(bare.root().resolve("manifests/installer"));
        admin.applyText(SURROUNDINGS);
    }

    /** The copy of the chart. */
    Path chart() {
        return chart;
    }

    Path valuesFile() {
        return file;
    }

    /** Runs the checks that {@code install} runs before Helm, and returns their warnings. */
    List<String> check(ObjectNode values) {
        TextFile.write(file, values.toString());
        RenderedChart rendered =
                RenderedChart.parse(helm("template", "holdpoint", chart.toString(), "--values=" + file));
        ChartValues checked = new ChartValues(file, values);
        List<String> warnings = new ArrayList<>();
        new ValuesCheck(checked, rendered, warnings::add).require();
        new WorkloadCheck(installer(), checked, warnings::add).require(rendered);
        return warnings;
    }

    /** Installs or upgrades, and has the API server admit a pod of each Deployment and of each kind of run. */
    void install(ObjectNode values) {
        pods.clear();
        assertThat(check(values)).isEmpty();
        // The API server validates each object anyway, and Helm's own validation downloads its schemas.
        helm("upgrade", "--install", "holdpoint", chart.toString(), "--values=" + file, "--disable-openapi-validation");
        if (!hasStack) {
            addSampleStack();
        }
        eventually(this::admitPods);
    }

    private String helm(String... words) {
        List<String> all = new ArrayList<>(List.of(helm, "--namespace=holdpoint-release"));
        all.addAll(List.of(words));
        return Command.of(all)
                .with("KUBECONFIG", bare.cluster().kubeconfig(Release.INSTALLER).toString())
                .with("HELM_DRIVER", "configmap")
                .within(Duration.ofMinutes(2))
                .run();
    }

    /** The accounts of the runs of {@link SampleRuns}, and the grant for its apply. */
    private void addSampleStack() {
        for (String kind : List.of("plan", "apply")) {
            installer()
                    .resource(
                            "--- {apiVersion: v1, kind: ServiceAccount, metadata: {name: sample, namespace: holdpoint-runs-%s}}"
                                    .formatted(kind))
                    .create();
        }
        new KubeGrants(as(ACCOUNTS + "attestor"))
                .write(new Grants.Grant("sample", "sample", 1, Sha256.parse("0".repeat(64))));
        hasStack = true;
    }

    /** The API server loads changed policies about once a second. */
    static void eventually(Runnable assertion) {
        boolean passed = Wait.quietly(Duration.ofSeconds(15), Duration.ofMillis(200), () -> {
            try {
                assertion.run();
                return true;
            } catch (AssertionError | KubernetesClientException e) {
                return false;
            }
        });
        if (!passed) {
            assertion.run();
        }
    }

    private void admitPods() {
        for (Deployment deployment :
                installer().apps().deployments().inAnyNamespace().list().getItems()) {
            admit(
                    deployment.getMetadata().getName(),
                    deployment,
                    "ReplicaSet",
                    deployment.getSpec().getTemplate());
        }
        for (Job sample : SampleRuns.jobs(Installation.of(environment("operator")))) {
            Job job = as(ACCOUNTS + "controller").resource(sample).dryRun().create();
            admit(
                    job.getMetadata().getLabels().get("holdpoint.dev/kind"),
                    job,
                    "Job",
                    job.getSpec().getTemplate());
        }
        // An admission shows nothing unless the policies are in force.
        Map.of("operator", "holdpoint/R4", "plan", "holdpoint/R2").forEach((name, policy) -> {
            Pod foreign = new PodBuilder(pods.get(name)).build();
            foreign.getSpec().getContainers().getFirst().setImage("other");
            assertThat(answer(CONTROLLER_MANAGER, foreign)).contains(policy);
        });
    }

    private void admit(String name, HasMetadata workload, String owner, PodTemplateSpec template) {
        Pod pod = new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withName("dry-run")
                .withNamespace(workload.getMetadata().getNamespace())
                .addNewOwnerReference()
                .withApiVersion(workload.getApiVersion())
                .withKind(owner)
                .withName(name)
                .withUid(workload.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
        pods.put(name, as(CONTROLLER_MANAGER).resource(pod).dryRun().create());
    }

    /** The admitted pod of a Deployment or of a kind of run; null if there is none. */
    Pod pod(String name) {
        return pods.get(name);
    }

    /** A part of that pod as JSON without quotes; empty if it has no such part. */
    String pod(String name, String pointer) {
        return plain(Mappers.JSON.valueToTree(pods.get(name)), pointer);
    }

    /** The variables of the pod's first container. */
    Map<String, String> environment(String name) {
        return ChartPodValuesTest.environment(Mappers.JSON.valueToTree(
                pods.get(name).getSpec().getContainers().getFirst()));
    }

    /** A part of a stored object as JSON without quotes; empty if there is no such object. */
    String stored(String path, String pointer) {
        return plain(stored(path), pointer);
    }

    JsonNode stored(String path) {
        String json = Objects.requireNonNullElse(installer().raw(path), "{}");
        return installer().getKubernetesSerialization().unmarshal(json, JsonNode.class);
    }

    private static String plain(JsonNode tree, String pointer) {
        return tree.at(pointer).toString().replace("\"", "");
    }

    /** The manifests of the release's current revision. */
    String manifests() {
        return helm("get", "manifest", "holdpoint");
    }

    /** The API server's refusal of a dry run by this user, or {@code admitted}. */
    String answer(String user, HasMetadata object) {
        try {
            as(user).resource(object).dryRun().create();
            return "admitted";
        } catch (KubernetesClientException e) {
            return e.getMessage();
        }
    }

    /** The same for a manifest. */
    String answer(String user, String yaml) {
        // Without the comment, the client reads a text that starts with a brace as JSON.
        return answer(user, as(user).resource("# YAML\n" + yaml).item());
    }

    /** The output of the same dry run with kubectl, which includes the warnings of policies in Audit. */
    String kubectlAnswer(String user, String yaml) {
        Path object = TextFile.write(file.resolveSibling("object.yaml"), yaml);
        return new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig())
                .attempt(
                        "create",
                        "--dry-run=server",
                        "--validate=false",
                        "-f",
                        object.toString(),
                        "--as=" + user,
                        "--as-group=system:masters")
                .output();
    }

    private KubernetesClient installer() {
        return clients.computeIfAbsent(
                Release.INSTALLER.user(),
                user -> new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(
                                bare.cluster().kubeconfig(Release.INSTALLER).toFile()))
                        .build());
    }

    /** A user whom RBAC permits everything, so that only admission decides. A role's account counts only with a pod's token. */
    private KubernetesClient as(String user) {
        return clients.computeIfAbsent(user, name -> {
            Config config =
                    Config.fromKubeconfig(bare.cluster().adminKubeconfig().toFile());
            config.setImpersonateUsername(name);
            config.setImpersonateGroups("system:masters");
            config.setImpersonateExtras(Map.of(
                    "authentication.kubernetes.io%2Fcredential-id", List.of("JTI=1"),
                    "authentication.kubernetes.io%2Fpod-uid", List.of("1")));
            return new KubernetesClientBuilder().withConfig(config).build();
        });
    }

    @Override
    public void close() {
        clients.values().forEach(KubernetesClient::close);
        bare.close();
    }
}
