package dev.holdpoint.e2e.path;

import dev.holdpoint.devtools.cluster.TextFile;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.nio.file.Path;

/** What happens to a platform: its Git server is away or says no, its nodes are full. */
final class Troubles {
    private Troubles() {}

    /** The Git server is killed, and started again afterwards. */
    static void withoutGit(TestInstallation place, Runnable whileAway) {
        place.installed().installed().withoutGit(place.cluster(), whileAway);
    }

    /** The Git server knows another password for this user, and the right one again afterwards. */
    static void withWrongPassword(TestInstallation place, String user, Runnable meanwhile) {
        Path settings = place.installed().installed().gitFolder().resolve("server.properties");
        String right = TextFile.readIfThere(settings).orElseThrow();
        TextFile.secret(
                settings,
                right.replaceAll("(?m)^user\\." + user + "=(\\S+) \\S+$", "user." + user + "=$1 " + "0".repeat(64)));
        try {
            meanwhile.run();
        } finally {
            TextFile.secret(settings, right);
        }
    }

    /** Waits until the Job controller, the scheduler and the kubelet all act on a new Job. Its image does not exist. */
    static void awaitPodsStarting(TestInstallation place) {
        Job job = place.admin()
                .resource(new JobBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withGenerateName("probe-")
                        .endMetadata()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewSpec()
                        .withRestartPolicy("Never")
                        .addNewContainer()
                        .withName("probe")
                        .withImage("absent")
                        .withImagePullPolicy("Never")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();
        try {
            TestInstallation.until(
                    () -> "the kubelet reports on the pod of a new Job",
                    () -> place
                            .admin()
                            .pods()
                            .inNamespace("default")
                            .withLabel(
                                    "batch.kubernetes.io/job-name",
                                    job.getMetadata().getName())
                            .list()
                            .getItems()
                            .stream()
                            .anyMatch(pod ->
                                    !pod.getStatus().getContainerStatuses().isEmpty()));
        } finally {
            place.admin().resource(job).delete();
        }
    }

    /** Whether no new pod finds room on any node. */
    static void cordon(TestInstallation place, boolean closed) {
        place.admin()
                .nodes()
                .list()
                .getItems()
                .forEach(node -> place.admin()
                        .nodes()
                        .withName(node.getMetadata().getName())
                        .edit(n -> {
                            n.getSpec().setUnschedulable(closed);
                            return n;
                        }));
    }
}
