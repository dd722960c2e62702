package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.ports.Notice;
import dev.holdpoint.reconcile.Events;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Emits a Warning Event when the first of two people has confirmed a deletion or a forced unlock, and repeats it every
 * hour. Admission policies have no clock, so on an unedited object a confirmation stays valid until someone removes it.
 */
public final class Confirmations {
    /** Rules D2 and D3. */
    private static final String DELETION = "holdpoint.dev/delete-confirmed-by";

    /** Rules L2 and L3. */
    private static final String UNLOCK = "holdpoint.dev/unlock-confirmed-by";

    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration SAY_EVERY = Duration.ofHours(1);

    private final Lister lister;
    private final Clock clock;
    private final Events events;
    private final Throttle pace;

    /** When each was told last. */
    private Map<Confirmation, Instant> told = Map.of();

    public Confirmations(KubernetesClient client, Lister lister, Clock clock, Clock steady) {
        this.lister = lister;
        this.clock = clock;
        this.events = new Events(client, clock);
        this.pace = new Throttle(steady, LOOK_EVERY);
    }

    /** @param said what the annotation holds: what was seen, a colon, and who saw it */
    private record Confirmation(String uid, String annotation, String said) {
        private String who() {
            return said.substring(said.indexOf(':') + 1);
        }
    }

    /** Looks at settings and states, at most once a minute. */
    public void tell() {
        if (!pace.isDue()) {
            return;
        }
        Map<Confirmation, Instant> standing = new HashMap<>();
        objects()
                .forEach(object -> Stream.of(DELETION, UNLOCK)
                        .flatMap(annotation -> standing(object, annotation).stream())
                        .forEach(one -> standing.put(one, told(object, one))));
        told = standing;
    }

    private Stream<HasMetadata> objects() {
        Stream<HasMetadata> settings = Stream.of(
                        InfrastructureStack.class,
                        ChangeRepository.class,
                        ChangePolicy.class,
                        ApproverRoster.class,
                        DeletionGuard.class)
                .flatMap(kind -> lister.list(kind).stream());
        return Stream.concat(settings, lister.list(StackState.class).stream());
    }

    /** What somebody confirmed before the last edit, or the last holder of the lock, is worth nothing any more. */
    private static Optional<Confirmation> standing(HasMetadata object, String annotation) {
        Optional<Long> seen = object instanceof StackState state
                ? Optional.ofNullable(state.getStatus())
                        .filter(status -> annotation.equals(DELETION) || status.lock != null)
                        .map(status -> status.fence)
                : Optional.ofNullable(object.getMetadata().getGeneration());
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .map(all -> all.get(annotation))
                .filter(said -> said.startsWith(seen.orElse(0L) + ":"))
                .map(said -> new Confirmation(object.getMetadata().getUid(), annotation, said));
    }

    private Instant told(HasMetadata object, Confirmation one) {
        Instant now = clock.instant();
        Instant last = told.get(one);
        if (last != null && now.isBefore(last.plus(SAY_EVERY))) {
            return last;
        }
        boolean deletion = one.annotation().equals(DELETION);
        events.write(
                object,
                new Notice(
                        true,
                        deletion ? "DeletionConfirmed" : "UnlockConfirmed",
                        one.who() + " agreed that this may be " + (deletion ? "deleted" : "unlocked by force")
                                + ": one more person of holdpoint-breakglass can do it. If nobody should, take the annotation "
                                + one.annotation() + " off (docs/operate/two-person-operations.md)"));
        return now;
    }
}
