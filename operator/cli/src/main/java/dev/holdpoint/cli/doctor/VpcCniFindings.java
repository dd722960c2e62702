package dev.holdpoint.cli.doctor;

import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Stalled;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Reads how the VPC CNI add-on of EKS enforces NetworkPolicies. A check run cannot see the gap at a pod's start. */
final class VpcCniFindings {
    private static final String HOP_LIMIT = "limit the nodes' instance metadata to IMDSv2 with a hop limit of 1";

    private VpcCniFindings() {}

    /** Empty on a cluster without that add-on. */
    static List<Finding> of(KubernetesClient client) {
        DaemonSet addOn;
        try {
            addOn = KubeFailure.of(
                    "read the DaemonSet aws-node",
                    () -> client.apps()
                            .daemonSets()
                            .inNamespace("kube-system")
                            .withName("aws-node")
                            .get());
        } catch (Stalled e) {
            return List.of(Finding.warning(
                    "you may not read the DaemonSet kube-system/aws-node, so the network add-on of EKS was not checked",
                    "on EKS, ask a cluster administrator to run this"));
        }
        return addOn == null
                ? List.of()
                : List.of(judge(addOn.getSpec().getTemplate().getSpec().getContainers()));
    }

    private static Finding judge(List<Container> containers) {
        if (containers.stream().noneMatch(container -> container.getArgs().contains("--enable-network-policy=true"))) {
            return Finding.warning(
                    "the VPC CNI add-on does not enforce NetworkPolicies",
                    "set enableNetworkPolicy to \"true\" in the add-on's configuration, unless another plugin enforces them; the option --stack tests that");
        }
        boolean strict = containers.stream()
                .flatMap(container -> container.getEnv().stream())
                .anyMatch(variable -> variable.getName().equals("NETWORK_POLICY_ENFORCING_MODE")
                        && "strict".equals(variable.getValue()));
        return strict
                ? Finding.well("the VPC CNI add-on enforces NetworkPolicies from a pod's start")
                : Finding.warning(
                        "the VPC CNI add-on is in standard mode, so a new run can reach everything until its NetworkPolicies are applied",
                        HOP_LIMIT + ", so that a run cannot get its node's role");
    }
}
