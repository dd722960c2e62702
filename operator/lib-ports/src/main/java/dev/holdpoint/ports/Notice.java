package dev.holdpoint.ports;

import dev.holdpoint.core.text.Excerpt;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The content of a Kubernetes Event, for people and agents that do not read the status.
 *
 * @param warns whether somebody should look
 * @param reason one word in CamelCase
 * @param note the API server takes 1024 characters; a long one is cut
 */
public record Notice(boolean warns, String reason, String note) {
    private static final int MAX_NOTE = 1000;

    public Notice {
        note = Excerpt.of(note, MAX_NOTE);
    }

    /**
     * The Event, which gets its name from the API server.
     *
     * @param object that it is about
     * @param speaker the role that says it
     * @param now whole seconds are written
     */
    public EventBuilder about(HasMetadata object, String speaker, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        String namespace = object.getMetadata().getNamespace();
        return new EventBuilder()
                .withNewMetadata()
                .withGenerateName(object.getMetadata().getName() + ".")
                // Of what is in no namespace, the API server takes Events in this one.
                .withNamespace(Optional.ofNullable(namespace).orElse("default"))
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withNamespace(namespace)
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .endInvolvedObject()
                .withReason(reason)
                .withType(warns ? "Warning" : "Normal")
                .withMessage(note)
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .withNewSource()
                .withComponent(speaker)
                .endSource();
    }
}
