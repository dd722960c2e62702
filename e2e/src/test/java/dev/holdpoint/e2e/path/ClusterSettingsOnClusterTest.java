package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.LocalInstallation;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.TunnelProxy;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/install/cluster-settings.md: the chart's values reach every run, the policies admit those runs, and Git goes through the proxy. */
final class ClusterSettingsOnClusterTest {
    private static final String VALUES = """
            pullPolicy: Never
            replicas: 1
            standbyStacks: 0
            nodeSelector: {kubernetes.io/os: linux}
            proxy: {url: "PROXY_URL", noProxy: [.corp.example]}
            runs:
              nodeSelector: {kubernetes.io/os: linux}
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64, arm64]}, {key: spot, operator: DoesNotExist}]
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 10, preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}}
              tolerations: [{key: runs, operator: Exists}]
              priorityClassName: runs
              imagePullSecrets: [{name: registry}]
              podAnnotations: {note: "$(POD_IP)"}
              resources: {limits: {memory: 1Gi}}
            """;

    @Test
    void a_change_is_applied_with_a_placement_a_proxy_and_an_extra_authority(@TempDir Path folder) throws IOException {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        try (TestInstallation place = TestInstallation.on(InstalledCluster.start("settings"))) {
            String git = LocalInstallation.gitHost(place.cluster());
            Map<String, Pod> pods = new ConcurrentHashMap<>();
            place.admin().pods().inAnyNamespace().inform(new Recorder(pods));
            try (TunnelProxy proxy = new TunnelProxy(place.cluster().nodeAddress(), Map.of(git, git))) {
                install(place, folder, proxy);

                place.first();

                assertThat(proxy.requests)
                        .extracting(TunnelProxy.Request::target)
                        .containsOnly(git);
                assertThat(proxy.requests.stream()
                                .map(request -> pods.get(request.client()).getMetadata())
                                .map(pod -> pod.getLabels().getOrDefault("app.kubernetes.io/name", pod.getNamespace())))
                        .contains("operator", "attestor", "holdpoint-runs-apply");
            }
            assertThat(pods.values())
                    .filteredOn(pod -> pod.getMetadata().getNamespace().startsWith("holdpoint-runs-"))
                    .hasSizeGreaterThanOrEqualTo(4)
                    .allSatisfy(pod -> {
                        assertThat(pod.getSpec().getNodeSelector()).containsOnlyKeys("kubernetes.io/os");
                        assertThat(pod.getSpec().getPriority()).isEqualTo(1000);
                        assertThat(pod.getMetadata().getAnnotations()).containsEntry("note", "$(POD_IP)");
                    });
        }
    }

    /** Upgrades to the values above, with this proxy and with the cluster's own CA as an extra one. */
    static void install(TestInstallation place, Path folder, TunnelProxy proxy) throws IOException {
        upgrade(place, Files.writeString(folder.resolve("values.yaml"), VALUES.replace("PROXY_URL", proxy.url())));
        KeysOutsideTest.twoPeopleAcknowledge(place);
        unpinRelease(place);
    }

    /** The policy is signed for the admission policies with the former values. */
    private static void unpinRelease(TestInstallation place) {
        ChangePolicy policy =
                place.admin().resources(ChangePolicy.class).withName("shop").require();
        policy.getMetadata().setResourceVersion(null);
        policy.getSpec().version++;
        policy.getSpec().releases = null;
        SignedSettings.put(place, policy, signatures -> policy.getSpec().signatures = signatures);
    }

    private static void upgrade(TestInstallation place, Path values) {
        InstalledCluster installed = place.installed();
        Path kubectl = installed.cluster().kubectl();
        Kubectl admin = new Kubectl(kubectl, place.cluster().adminKubeconfig());
        Kubectl installer = new Kubectl(kubectl, place.cluster().kubeconfig(Release.INSTALLER));
        admin.run("create", "priorityclass", "runs", "--value=1000");
        String image = admin.run(
                "get", "deployment/canary", "-n", "holdpoint-system", "-o", "jsonpath={..containers[0].image}");
        Path helm = new GoTools(installed.root(), installed.cache(), new Progress(System.err, installed.cache()))
                .binary(GoTool.HELM);
        for (String template : new String[] {"holdpoint-*", "network", "deployments"}) {
            installer.applyText(Command.of(
                            helm.toString(),
                            "template",
                            installed.root().resolve("charts/holdpoint").toString(),
                            "--show-only=templates/" + template + ".yaml",
                            "--values=" + values,
                            "--set-file=extraCAs=" + place.cluster().authority().certificateFile(),
                            "--set-string=image=" + image.strip(),
                            "--set-string=rosterPin=" + place.rosterPin(),
                            "--set-string=statesKey="
                                    + StatesKey.publicHalf(installed.installed().people()),
                            "--set=installers={" + Release.INSTALLER.user() + "}")
                    .run());
        }
        installer.run("rollout", "status", "deployment", "-n", "holdpoint-system", "--timeout=5m");
    }

    /** Keeps each pod by its address; run pods are deleted soon after they end. */
    private record Recorder(Map<String, Pod> pods) implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            if (pod.getStatus().getPodIP() != null) {
                pods.put(pod.getStatus().getPodIP(), pod);
            }
        }

        @Override
        public void onUpdate(Pod before, Pod pod) {
            onAdd(pod);
        }

        @Override
        public void onDelete(Pod pod, boolean unknown) {}
    }
}
