package dev.holdpoint.e2e.install;

import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.install.Kubectl;
import java.util.List;

/** Runs the real controller manager and scheduler as service accounts, as Gardener does. */
final class ServiceAccountControlPlane {
    static final String ACCOUNT = "system:serviceaccount:kube-system:";

    private ServiceAccountControlPlane() {}

    static void grant(Kubectl admin) {
        for (String name : List.of("kube-controller-manager", "kube-scheduler")) {
            admin.run("create", "serviceaccount", name, "-n", "kube-system");
            admin.run(
                    "create",
                    "clusterrolebinding",
                    "own-" + name,
                    "--clusterrole=system:" + name,
                    "--serviceaccount=kube-system:" + name);
        }
        admin.run(
                "create",
                "clusterrolebinding",
                "volumes",
                "--clusterrole=system:volume-scheduler",
                "--user=" + ACCOUNT + "kube-scheduler");
    }

    static void restart(NativeCluster cluster, Kubectl admin) {
        cluster.restartControllersWithTokens(token(admin, "kube-controller-manager"), token(admin, "kube-scheduler"));
    }

    private static String token(Kubectl admin, String account) {
        return admin.run("create", "token", account, "-n", "kube-system").strip();
    }
}
