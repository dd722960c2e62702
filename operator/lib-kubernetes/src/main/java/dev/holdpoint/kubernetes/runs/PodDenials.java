package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.run.Runs;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds out why a Job has no pod. Only an Event has the API server's answer to the job controller. */
record PodDenials(KubernetesClient client, InstantSource clock) {
    /** The job controller's first attempts may fail on a service account that was created a moment ago. */
    private static final Duration NORMAL = Duration.ofSeconds(7);

    private static final int LONGEST = 1000;

    static boolean isOverdue(Job job, Instant now) {
        String created = job.getMetadata().getCreationTimestamp();
        return created != null && !Instant.parse(created).plus(NORMAL).isAfter(now);
    }

    /** For a Job without a pod; empty while that is normal. */
    Optional<Runs.Unstarted> of(Job job) {
        if (!isOverdue(job, clock.instant())) {
            return Optional.empty();
        }
        String name = job.getMetadata().getName();
        List<Event> events = KubeFailure.of(
                "read the events of " + name,
                () -> client.v1()
                        .events()
                        .inNamespace(job.getMetadata().getNamespace())
                        .withField("involvedObject.uid", job.getMetadata().getUid())
                        .list()
                        .getItems());
        return Optional.of(events.stream()
                .filter(event -> "FailedCreate".equals(event.getReason()) && event.getMessage() != null)
                .max(Comparator.comparing(event -> String.valueOf(event.getLastTimestamp())))
                // Each attempt has another pod name, and each new text would cost an edit of the comment.
                .map(event ->
                        event.getMessage().replaceFirst("^.*?Error creating: (pods \"[^\"]*\" is forbidden: )?", ""))
                .map(why -> new Runs.Unstarted(Excerpt.marked(why, LONGEST), !why.startsWith("exceeded quota")))
                .orElseGet(() -> new Runs.Unstarted("the cluster has created no pod for the Job " + name)));
    }
}
