package dev.holdpoint.reconcile.watch;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints.Checkpoint;
import dev.holdpoint.reconcile.watch.WatchedChanges.Watched;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The state of polling one forge. {@link ForgePoller} holds this object's lock while it reads or changes the settled changes. */
final class ForgeFeed {
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    /** A forge may not report every update, so at this interval one change is read again: the one unread for longest. */
    private static final Duration REREAD_INTERVAL = Duration.ofMinutes(1);

    private static final Duration OBSERVATION_LIFE = Duration.ofSeconds(15);

    /** An unchanged checkpoint is stored again, so that it does not expire. */
    private static final Duration RENEW_EVERY = Duration.ofHours(1);

    /** A restarted attestor renders each plan before it asks for the change's reviews. */
    private static final Duration CLAIMED_WITHIN = Duration.ofHours(6);

    final SettledPulls settled = new SettledPulls();

    /** The observations that are still in use. */
    final Set<ObservedForge> observations = Collections.newSetFromMap(new WeakHashMap<>());

    /** By pull request, the task that its next update runs. */
    final Map<Long, Runnable> awaited = new ConcurrentHashMap<>();

    volatile Optional<Instant> cursor = Optional.empty();
    volatile Optional<Instant> failingSince = Optional.empty();

    /** Until then, a change without an update counts as unchanged. */
    volatile Instant trustedUntil = Instant.MIN;

    /** Whether it continues from a checkpoint and has not been polled yet. */
    private boolean resuming;

    /** The subscribers of the checkpoint that have not subscribed again, and the pull requests that they will be told of. */
    private final Map<String, String> absent = new HashMap<>();

    private final Set<Long> missed = new HashSet<>();
    private final Instant started;
    private Optional<ObservedForge> observed = Optional.empty();
    private Instant observedUntil = Instant.MIN;
    private Instant nextReread = Instant.MIN;
    private Instant nextSave;
    private Instant nextRenewal = Instant.MIN;
    private Optional<Checkpoint> saved = Optional.empty();

    ForgeFeed(Optional<Checkpoint> restored, Instant now) {
        this.started = now;
        this.nextSave = now.plus(SAVE_EVERY);
        restored.ifPresent(checkpoint -> {
            cursor = Optional.of(Instant.parse(checkpoint.cursor()));
            settled.restore(checkpoint.changes());
            absent.putAll(checkpoint.subscribers());
            missed.addAll(checkpoint.unfinished());
            resuming = true;
        });
    }

    /** Whether an update of a settled change is, or will be, reported. */
    boolean isFollowed(Instant now) {
        return resuming || now.isBefore(trustedUntil);
    }

    /** An observation is shared only while polls report its updates. */
    ObservedForge observed(Forge forge, Instant now) {
        if (observed.isEmpty() || !now.isBefore(observedUntil) || failingSince.isPresent()) {
            observe(new ObservedForge(forge), now);
        }
        return observed.orElseThrow();
    }

    void observe(ObservedForge newer, Instant now) {
        observed = Optional.of(newer);
        observations.add(newer);
        observedUntil = now.isBefore(trustedUntil) ? now.plus(OBSERVATION_LIFE) : Instant.MIN;
    }

    /** @param watched the UIDs of the changes that are watched */
    void polled(Forge.Activity activity, Set<String> watched, Instant now) {
        observations.forEach(it -> activity.changed().forEach(it::forget));
        cursor = Optional.of(activity.cursor());
        failingSince = Optional.empty();
        trustedUntil = now.plus(RequeueIntervals.IDLE);
        resuming = false;
        settled.updated(activity.changed());
        if (now.isAfter(started.plus(CLAIMED_WITHIN))) {
            settled.retain(watched);
            absent.clear();
        }
        if (!absent.isEmpty()) {
            missed.addAll(activity.changed());
        }
    }

    /** Called in a lasting outage. A checkpoint from which the forge cannot continue is given up. */
    void distrust() {
        trustedUntil = Instant.MIN;
        settled.retain(Set.of());
        absent.clear();
        if (resuming) {
            cursor = Optional.empty();
            resuming = false;
        }
    }

    /** The pull requests that a subscriber has missed; empty unless the checkpoint has it in this state. */
    Optional<Set<Long>> resume(String subscriber, String state) {
        return ForgeCheckpoints.digest(state).equals(absent.remove(subscriber))
                ? Optional.of(Set.copyOf(missed))
                : Optional.empty();
    }

    Optional<Watched> dueForReread(List<Watched> changes, Instant now) {
        if (now.isBefore(nextReread)) {
            return Optional.empty();
        }
        nextReread = now.plus(REREAD_INTERVAL);
        return changes.stream()
                .filter(one -> !one.updated && one.read.isBefore(now.minus(RequeueIntervals.IDLE)))
                .min(Comparator.comparing(one -> one.read));
    }

    /** A change that is not settled may end without any activity on the forge, and its pull request is examined again then. */
    Checkpoint checkpoint(List<Watched> changes, Map<String, ForgePoller.Progress> subscribers) {
        Set<Long> unfinished = new HashSet<>();
        changes.stream().filter(one -> !settled.has(one.uid())).forEach(one -> unfinished.addAll(one.numbers));
        Map<String, String> states = new HashMap<>();
        subscribers.forEach((key, progress) -> {
            states.put(key, ForgeCheckpoints.digest(progress.state()));
            unfinished.addAll(progress.pending());
        });
        return new Checkpoint(cursor.orElseThrow().toString(), settled.saved(), states, unfinished, "");
    }

    boolean isSaveDue(Instant now) {
        return !now.isBefore(nextSave);
    }

    /** A moving cursor alone is not worth a write: an older one only lists more activity. */
    void save(Checkpoint next, Instant now, Predicate<Checkpoint> write) {
        nextSave = now.plus(SAVE_EVERY);
        Checkpoint content = new Checkpoint("", next.changes(), next.subscribers(), next.unfinished(), next.statuses());
        if ((!saved.equals(Optional.of(content)) || !now.isBefore(nextRenewal)) && write.test(next)) {
            saved = Optional.of(content);
            nextRenewal = now.plus(RENEW_EVERY);
        }
    }
}
