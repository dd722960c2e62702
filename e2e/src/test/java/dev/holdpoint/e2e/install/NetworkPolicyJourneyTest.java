package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.PodProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;

/** The journey of {@link FirstPullRequestTest} with NetworkPolicies enforced. Gitea is on port 3000, and the values are those of {@code init}. */
class NetworkPolicyJourneyTest extends FirstPullRequestTest {
    private static final int GITEA = 3000;
    private static final int PROBES = 8080;

    private record RunningPod(String uid, String address) {}

    @Override
    void onEmptyCluster(String dev, Journey journey) throws IOException {
        super.onEmptyCluster(dev, cluster -> {
            cluster.enforceNetworkPolicies();
            journey.run(cluster);
            runsReachOnlyWhatThePoliciesAllow(cluster);
            doctorSeesTheEnforcement();
        });
        assertThat(Command.of("iptables-save", "-t", "filter").run()
                        + Command.of("ipset", "list", "-name").run())
                .as("the firewall after the cluster was taken down")
                .doesNotContain("KUBE-ROUTER-", "KUBE-NWPLCY-", "KUBE-POD-FW-", "KUBE-SRC-", "KUBE-DST-");
    }

    /** Each blocked port is shown to be open from another pod. The plan pod is one of the warm pool. */
    private void runsReachOnlyWhatThePoliciesAllow(NativeCluster cluster) throws IOException {
        String node = cluster.nodeAddress();
        RunningPod plan = running("holdpoint-runs-plan", "holdpoint.dev/standby");
        RunningPod operator = running("holdpoint-system", "app.kubernetes.io/name=operator");
        RunningPod canary = running("holdpoint-system", "app.kubernetes.io/name=canary");
        // A new pod is unfiltered until kube-router has seen its address.
        Wait.until(
                "the plan pod has its rules",
                Duration.ofMinutes(1),
                () -> Command.of("iptables-save", "-t", "filter").run().contains("-s " + plan.address() + "/32"));

        try (ServerSocket own = new ServerSocket(0, 10, InetAddress.getByName(node))) {
            assertThat(connects(canary, node, own.getLocalPort())).isTrue();
            assertThat(connects(plan, node, own.getLocalPort()))
                    .as("a plan, to the test's own port")
                    .isFalse();
        }
        assertThat(connects(plan, node, GITEA))
                .as("a plan, to the port that init allowed")
                .isTrue();

        assertThat(connects(canary, operator.address(), PROBES)).isTrue();
        assertThat(connects(plan, operator.address(), PROBES))
                .as("a plan, to the operator's probes")
                .isFalse();
    }

    /** Only its network tests count here: the local registry lacks some providers that the stack may use. */
    private void doctorSeesTheEnforcement() {
        String stack = admin.run("get", "infrastructurechanges", "-A", "-o", "jsonpath={.items[0].status.stack}")
                .strip();
        assertThat(ada.attempt("holdpoint doctor --stack " + stack).output())
                .contains("ok   forge:", "ok   NetworkPolicies are enforced");
    }

    private RunningPod running(String namespace, String label) {
        String[] get = {
            "get",
            "pods",
            "-n",
            namespace,
            "-l",
            label,
            "--field-selector=status.phase=Running",
            "-o",
            "jsonpath={range .items[*]}{.metadata.uid} {.status.podIP} {end}"
        };
        Wait.until(
                "a pod with " + label + " runs in " + namespace,
                Duration.ofMinutes(2),
                () -> !admin.run(get).isBlank());
        String[] words = admin.run(get).split(" ");
        return new RunningPod(words[0], words[1]);
    }

    /** Connects from the pod's network namespace, because the admission policies deny `kubectl exec`. */
    private static boolean connects(RunningPod from, String address, int port) {
        long pid = PodProcesses.of(from.uid()).stream()
                .map(ProcessHandle::pid)
                .min(Long::compare)
                .orElseThrow();
        Command.Result result = Command.of(
                        "nsenter", "--target=" + pid, "--net", "bash", "-c", "exec 3<>/dev/tcp/" + address + "/" + port)
                .with("LC_ALL", "C")
                .within(Duration.ofSeconds(20))
                .attempt();
        if (!result.ok()) {
            assertThat(result.output()).as("kube-router rejects what it blocks").contains("Connection refused");
        }
        return result.ok();
    }
}
