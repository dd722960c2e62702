package dev.holdpoint.reconcile;

import dev.holdpoint.ports.Notice;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes Kubernetes Events, for people and agents that do not read the status. */
public final class Events {
    private static final Logger LOG = LoggerFactory.getLogger(Events.class);

    private final KubernetesClient client;
    private final Clock clock;

    public Events(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** The same as {@link #write(Event)}, at once. */
    public void write(HasMetadata about, Notice notice) {
        write(event(about, notice));
    }

    /** What is to be written later: it does not hold on to what it is about, which may be large. */
    Event event(HasMetadata about, Notice notice) {
        return notice.about(about, "holdpoint", clock.instant()).build();
    }

    /** One that cannot be written is logged and stops nothing. */
    void write(Event event) {
        try {
            client.v1()
                    .events()
                    .inNamespace(event.getMetadata().getNamespace())
                    .resource(event)
                    .create();
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "{}={}/{} event not written: {}",
                    event.getInvolvedObject().getKind(),
                    event.getInvolvedObject().getNamespace(),
                    event.getInvolvedObject().getName(),
                    e.getMessage());
        }
    }
}
