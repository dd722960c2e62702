package dev.holdpoint.cli.doctor;

import dev.holdpoint.admission.canary.SecretReaders;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.run.Installation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/** Reports who can read Holdpoint's Secrets. No admission policy sees a read. */
final class ReaderFindings {
    private ReaderFindings() {}

    static List<Finding> of(KubernetesClient client) {
        boolean closed = ClusterObjects.deployment(client, "operator")
                .filter(it -> Installation.keysAreOutside(ClusterObjects.variable(it, Installation.KEYS)))
                .isPresent();
        SecretReaders readers = KubeFailure.of("read who may read Secrets", () -> new SecretReaders(client, closed));
        return of(
                readers.strangers(),
                KubeFailure.of("read the cluster's version", client::getKubernetesVersion)
                        .getGitVersion());
    }

    /** @param version of the API server, such as {@code v1.33.5-eks-3cfe0ce} */
    static List<Finding> of(SortedMap<String, SortedSet<String>> strangers, String version) {
        boolean eks = version.contains("-eks-");
        List<Finding> all = new ArrayList<>();
        strangers.forEach(
                (what, who) -> all.add(
                        who.isEmpty()
                                ? Finding.well((eks ? "by RBAC, " : "")
                                        + "nobody but Holdpoint and Kubernetes itself reads " + what)
                                : Finding.todo(
                                        what + " can be read by " + String.join(", ", who),
                                        what.equals(SecretReaders.IMPERSONATION)
                                                ? "take the verb `impersonate` from them: who has it can be the attestor, or two people"
                                                : "take `get`, `list` and `watch` of Secrets there from everybody who need not know them")));
        if (eks) {
            all.add(
                    Finding.warning(
                            "the readers of Holdpoint's Secrets may be more than those listed, because EKS access policies grant permissions without RBAC",
                            "run `aws eks list-access-entries --cluster-name CLUSTER`, and for each entry"
                                    + " `aws eks list-associated-access-policies --cluster-name CLUSTER --principal-arn ARN`."
                                    + " Limit policies that read Secrets, such as AmazonEKSAdminViewPolicy, to other namespaces"));
        }
        return all;
    }
}
