package dev.holdpoint.attestor.versions;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.apply.VersionRetention;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.review.derive.StackUpstreams;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ExpiredVersionMarker} for a stack after each apply, after an edit of its retention settings, and when a
 * version is due to expire. A stack with nothing to expire costs no request.
 */
public final class VersionExpirySchedule implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(VersionExpirySchedule.class);
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);

    /** Spreads the first look at all stacks after a restart. */
    private static final int STACKS_AT_ONCE = 20;

    private final Lister lister;
    private final Clock clock;
    private final ExpiredVersionMarker marker;
    private final Executor executor;
    private final Throttle pace;
    private final AtomicBoolean working = new AtomicBoolean();
    private final Map<String, Look> looks = new ConcurrentHashMap<>();

    /** The informers' view, which only triggers a look; the marker verifies the settings itself. */
    private record Trigger(Long fence, Optional<VersionRetention> retention, Optional<Long> repositoryVersion) {}

    private record Look(Trigger trigger, Instant at, Optional<Instant> next) {}

    private record Due(InfrastructureStack stack, Trigger trigger, Instant lastLook) {}

    /** @param executor runs the looks, which wait for Git and the store of copies */
    public VersionExpirySchedule(
            Lister lister, Clock clock, Clock steady, ExpiredVersionMarker marker, Executor executor) {
        this.lister = lister;
        this.clock = clock;
        this.marker = marker;
        this.executor = executor;
        this.pace = new Throttle(steady, EVERY);
    }

    @Override
    public void run() {
        if (!pace.isDue() || working.get()) {
            return;
        }
        if (looks.isEmpty()
                && ExpiredVersionMarker.retention(lister.list(ChangePolicy.class).stream())
                        .isEmpty()) {
            return;
        }
        List<InfrastructureStack> stacks = lister.list(InfrastructureStack.class);
        List<Due> due = stacks.stream()
                .flatMap(stack -> due(stack).stream())
                .sorted(Comparator.comparing(Due::lastLook))
                .limit(STACKS_AT_ONCE)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        working.set(true);
        executor.execute(() -> {
            try {
                Housekeeping.of(new Housekeeping.Task("versions", () -> due.forEach(one -> look(one, stacks))))
                        .run();
            } finally {
                working.set(false);
            }
        });
    }

    private Optional<Due> due(InfrastructureStack stack) {
        String name = stack.getMetadata().getName();
        Optional<VersionRetention> retention =
                ExpiredVersionMarker.retention(Stream.ofNullable(stack.getSpec().policies)
                        .flatMap(List::stream)
                        .flatMap(policy -> lister.find(ChangePolicy.class, policy).stream()));
        Optional<Look> last = Optional.ofNullable(looks.get(name));
        // A stack that opted out gets one more look, which takes its marks back.
        if (retention.isEmpty()
                && last.filter(it -> it.trigger().retention().isPresent()
                                || it.next().isPresent())
                        .isEmpty()) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        return lister.find(StackState.class, name)
                .map(StackState::getStatus)
                .filter(status -> status.current != null && status.lock == null)
                .map(status -> new Trigger(
                        status.fence,
                        retention,
                        lister.find(ChangeRepository.class, stack.getSpec().repository)
                                .map(repository -> repository.getSpec().version)))
                .filter(trigger -> last.filter(it -> it.trigger().equals(trigger)
                                && it.next().filter(next -> !now.isBefore(next)).isEmpty())
                        .isEmpty())
                .map(trigger -> new Due(stack, trigger, last.map(Look::at).orElse(Instant.MIN)));
    }

    private void look(Due due, List<InfrastructureStack> stacks) {
        String name = due.stack().getMetadata().getName();
        Instant now = clock.instant();
        looks.put(name, new Look(due.trigger(), now, Optional.of(now.plus(AFTER_FAILURE))));
        List<String> readers = stacks.stream()
                .filter(other -> StackUpstreams.names(other.getSpec()).contains(name))
                .map(other -> other.getMetadata().getName())
                .toList();
        try {
            looks.put(name, new Look(due.trigger(), now, marker.mark(due.stack(), readers)));
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn("stack={} versions-expired=unknown why={}", name, e.getMessage());
        }
    }
}
