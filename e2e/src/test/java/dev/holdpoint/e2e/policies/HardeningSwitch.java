package dev.holdpoint.e2e.policies;

import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.TestCluster;
import java.time.Duration;

/** Changes the mode of the cluster hardening policies on the shared cluster, as an upgrade with another value would. */
public final class HardeningSwitch {
    private HardeningSwitch() {}

    /** Returns when the API server has followed. */
    public static void to(Hardening mode, TestCluster test) {
        Kubectl installer = new Kubectl(test.kubectl(), test.cluster().kubeconfig(Release.INSTALLER));
        // A patch, because server-side apply keeps the actions that another test's field manager has written.
        String patch = "{\"spec\": {\"validationActions\": [\"%s\", \"Audit\"]}}"
                .formatted(mode == Hardening.Audit ? "Warn" : "Deny");
        Hardening.OPENINGS
                .keySet()
                .forEach(id -> installer.run(
                        "patch",
                        "validatingadmissionpolicybinding",
                        Hardening.binding(id),
                        "--type=merge",
                        "-p",
                        patch));
        Kubectl admin = new Kubectl(test.kubectl(), test.cluster().adminKubeconfig());
        // T4 is written last.
        Wait.until(
                "cluster hardening is in " + mode,
                Duration.ofSeconds(30),
                () -> admin.attempt(
                                        "create",
                                        "configmap",
                                        "aws-auth",
                                        "-n",
                                        "kube-system",
                                        "--from-literal=mapUsers=holdpoint-breakglass",
                                        "--dry-run=server")
                                .ok()
                        == (mode == Hardening.Audit));
    }
}
