package dev.holdpoint.e2e.path;

import dev.holdpoint.e2e.cluster.PodProcesses;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** {@code kill -9}, as a machine or the kernel's memory killer does it. */
final class Crash {
    private static final String SYSTEM = "holdpoint-system";
    private static final String LABEL = "app.kubernetes.io/name";

    private Crash() {}

    /** Kills a role's process and takes its pod away; the Deployment makes another one. Returns how many processes. */
    static int role(TestInstallation place, String role) {
        int killed = 0;
        KubernetesClient admin = place.admin();
        for (Pod pod :
                admin.pods().inNamespace(SYSTEM).withLabel(LABEL, role).list().getItems()) {
            int hit = processes(pod);
            killed += hit;
            if (hit > 0) {
                // A container that is killed twice waits before it starts again; a new pod does not.
                admin.resource(pod).withGracePeriod(0).delete();
            }
        }
        return killed;
    }

    /** Whether a process of this role runs, be it only starting. */
    static boolean lives(TestInstallation place, String role) {
        return place.admin().pods().inNamespace(SYSTEM).withLabel(LABEL, role).list().getItems().stream()
                .anyMatch(pod -> !processesOf(pod).isEmpty());
    }

    /** Kills all processes of a pod's containers; returns how many. */
    static int processes(Pod pod) {
        List<ProcessHandle> victims = processesOf(pod);
        victims.forEach(ProcessHandle::destroyForcibly);
        return victims.size();
    }

    /** All processes of a pod's containers. */
    static List<ProcessHandle> processesOf(Pod pod) {
        return PodProcesses.of(pod.getMetadata().getUid());
    }
}
