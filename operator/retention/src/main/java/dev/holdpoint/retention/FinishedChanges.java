package dev.holdpoint.retention;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Pages;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the changes that {@link ChangeExpiry} selects. Each deletion names the version that was read. Not thread-safe. */
public final class FinishedChanges {
    private static final Logger LOG = LoggerFactory.getLogger(FinishedChanges.class);

    /** Listing thousands of changes takes a minute. */
    private static final Duration EVERY = Duration.ofHours(24);

    /** The first cleanup of an old installation must not flood the API server and the roles' watches. */
    private static final int AT_ONCE = 1000;

    private final KubernetesClient client;
    private final Clock clock;
    private final Duration age;
    private Instant next = Instant.MIN;
    private long deleted;

    /** @param age how long a change stays after the ledger has its end */
    public FinishedChanges(KubernetesClient client, Clock clock, Duration age) {
        this.client = client;
        this.clock = clock;
        this.age = age;
    }

    /** How many changes this process has deleted. */
    public long deleted() {
        return deleted;
    }

    /** Works once a day, and at each call while a backlog remains. */
    public void sweep() {
        Instant now = clock.instant();
        if (now.isBefore(next)) {
            return;
        }
        List<ChangeExpiry.Seen> all = new ArrayList<>();
        KubeFailure.of("list the changes", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructureChange.class)
                            .inAnyNamespace()
                            .list(page),
                    change -> all.add(ChangeExpiry.Seen.of(change)));
            return all;
        });
        long limit = deleted + AT_ONCE;
        Set<ChangeExpiry.Origin> interrupted = new HashSet<>();
        for (ChangeExpiry.Seen change : ChangeExpiry.due(all, now.minus(age))) {
            if (deleted == limit) {
                return;
            }
            if (!interrupted.contains(change.origin())
                    && !delete(change)
                    && !(change.origin() instanceof ChangeExpiry.Origin.Alone)) {
                interrupted.add(change.origin());
            }
        }
        next = now.plus(EVERY);
    }

    private boolean delete(ChangeExpiry.Seen change) {
        try {
            client.raw(
                    "/apis/holdpoint.dev/v1alpha1/namespaces/" + change.namespace() + "/infrastructurechanges/"
                            + change.name(),
                    "DELETE",
                    new DeleteOptionsBuilder()
                            .withNewPreconditions(change.version(), change.uid())
                            .build());
            deleted++;
            LOG.info("role=retention deleted=change name={}/{}", change.namespace(), change.name());
            return true;
        } catch (KubernetesClientException e) {
            LOG.warn("role=retention kept=change name={}/{} why={}", change.namespace(), change.name(), e.getMessage());
            return false;
        }
    }
}
