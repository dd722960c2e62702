package dev.holdpoint.reconcile;

import dev.holdpoint.ports.Notice;
import dev.holdpoint.ports.Telemetry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.Optional;

/** Raises an alarm as a Kubernetes Event, with the reason that docs/operate/monitoring.md tells administrators to alert on. */
public final class Alarms {
    private static final String REASON = "Alarm";

    private final Events events;

    /** What was said last, by UID: whoever looks every few seconds says it once. */
    private final BoundedCache<String> told = new BoundedCache<>();

    public Alarms(KubernetesClient client, Clock clock) {
        this.events = new Events(client, clock);
    }

    /** @param what is wrong, in one sentence */
    public void raise(HasMetadata about, String what) {
        String uid = about.getMetadata().getUid();
        if (!told.get(uid).equals(Optional.of(what))) {
            told.put(uid, what);
            Telemetry.get().alarmRaised();
            events.write(about, notice(what));
        }
    }

    static Notice notice(String what) {
        return new Notice(true, REASON, what);
    }

    /** All is well, so that the same is news when it comes again. */
    public void over(HasMetadata about) {
        told.put(about.getMetadata().getUid(), "");
    }
}
