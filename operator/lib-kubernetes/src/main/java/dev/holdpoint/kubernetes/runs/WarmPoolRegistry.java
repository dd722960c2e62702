package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tracks the runs in the warm pool and the change that each was assigned to. Runs are immutable in the cluster
 * (admission policy R1), so only this process knows the assignment, just as only it has the endpoint's key. Editing
 * labels cannot redirect a pod to another change. Each run is used once.
 */
final class WarmPoolRegistry {
    /** How long runs stand by for a stack after somebody worked on it. */
    static final Duration WANTED = Duration.ofMinutes(15);

    /** One that has not asked for work for so long will not any more. */
    static final Duration SILENT = Duration.ofMinutes(2);

    private final Clock clock;
    private final Duration patience;
    private final Map<String, Standby> byUid = new LinkedHashMap<>();

    /** For which orders runs were to stand by, and when that was said last. */
    private final Map<Fit, Instant> wanted = new HashMap<>();

    /** @param patience how long a pod's question for work is held; then it proves itself again */
    WarmPoolRegistry(Clock clock, Duration patience) {
        this.clock = clock;
        this.patience = patience;
    }

    /** Other settings are another engine, another account or another image. */
    private record Fit(RunKind kind, String stack, Sha256 settings) {
        static Fit of(RunRequest order) {
            return new Fit(order.kind(), order.stack(), order.settings());
        }

        boolean replaces(Fit other) {
            return kind == other.kind && stack.equals(other.stack);
        }
    }

    /** What a run was given to, and when. */
    private record Work(RunRequest order, Instant since) {}

    /** A run that stands by or stood by. */
    private static final class Standby {
        private final Job job;
        private final Fit fit;

        private final CompletableFuture<Work> work = new CompletableFuture<>();

        /** Questions for work that are held. */
        private int asking;

        private final Instant made;
        private Instant heard;

        Standby(Job job, Fit fit, Instant now) {
            this.job = job;
            this.fit = fit;
            this.made = now;
            this.heard = now;
        }

        boolean isFree() {
            return !work.isDone();
        }

        /** Its pod's deadline leaves the whole time of a run to one that begins within this time. */
        boolean lives(Instant now) {
            return !now.isAfter(made.plus(WANTED)) && (asking > 0 || now.isBefore(heard.plus(SILENT)));
        }
    }

    /** Says that somebody works on a stack, whose next order will be like this one. */
    synchronized void want(RunRequest like) {
        Fit fit = Fit.of(like);
        wanted.keySet().removeIf(fit::replaces);
        wanted.put(fit, clock.instant());
    }

    /** Whether a run stands by for such an order, or will in a moment. */
    synchronized boolean has(RunRequest like) {
        Instant now = clock.instant();
        return byUid.values().stream().anyMatch(one -> one.isFree() && one.lives(now) && one.fit.equals(Fit.of(like)));
    }

    /** A run that was started for nobody's change yet, but for orders like this one. */
    synchronized void add(Job job, RunRequest like) {
        byUid.put(uid(job), new Standby(job, Fit.of(like), clock.instant()));
    }

    /** Gives an order to a run that asks for work at this moment; empty when none does that fits. */
    synchronized Optional<Job> give(RunRequest order) {
        Instant now = clock.instant();
        Optional<Standby> free = byUid.values().stream()
                .filter(one -> one.isFree() && one.asking > 0 && one.lives(now) && one.fit.equals(Fit.of(order)))
                .findFirst();
        free.ifPresent(one -> one.work.complete(new Work(order, now)));
        return free.map(one -> one.job);
    }

    /** The Job as it would be had it been started for this order. */
    private static Job as(Job job, Work work) {
        return new JobBuilder(job)
                .editMetadata()
                .withCreationTimestamp(work.since().toString())
                .addToLabels(RunJob.labels(work.order()))
                .addToAnnotations(RunLabels.CHANGE, RunJob.change(work.order()))
                .endMetadata()
                .build();
    }

    /**
     * Waits a while for the change that a run is to work for, as its pod asks; returns whether it had to. A Job that never
     * stood by has its change.
     *
     * @throws NotYet when no change needed it meanwhile
     */
    boolean await(Job job) {
        if (seen(job).isPresent()) {
            return false;
        }
        Standby standby = ask(job, 1).orElseThrow(() -> new NotYet("this run is being ended"));
        try {
            standby.work.get(patience.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            throw new NotYet("no change needs this run yet");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotYet("this process ends");
        } catch (ExecutionException e) {
            throw new IllegalStateException("work is only ever given, never failed", e);
        } finally {
            ask(job, -1);
        }
    }

    private synchronized Optional<Standby> ask(Job job, int more) {
        Optional<Standby> standby = Optional.ofNullable(byUid.get(uid(job)));
        standby.ifPresent(one -> {
            one.asking += more;
            one.heard = clock.instant();
        });
        return standby;
    }

    /** The Job with the change that it works for; empty for one that stands by. */
    synchronized Optional<Job> seen(Job job) {
        Standby standby = byUid.get(uid(job));
        return standby == null
                ? Optional.of(job)
                : Optional.ofNullable(standby.work.getNow(null)).map(work -> as(job, work));
    }

    /** The namespace/name of the change that the Job with this UID was given to. */
    synchronized Optional<String> change(String jobUid) {
        return Optional.ofNullable(byUid.get(jobUid))
                .map(one -> one.work.getNow(null))
                .map(work -> RunJob.change(work.order()));
    }

    /** Those that work or worked for a change, as they were started. */
    synchronized List<Job> of(RunKind kind, String changeUid) {
        return byUid.values().stream()
                .filter(one -> one.fit.kind() == kind && !one.isFree())
                .filter(one -> one.work.join().order().change().uid.equals(changeUid))
                .map(one -> one.job)
                .toList();
    }

    /** Whether its pod asks for work at this moment. */
    synchronized boolean isAsked(Job job) {
        return byUid.containsKey(uid(job)) && byUid.get(uid(job)).asking > 0;
    }

    /** Whether it stood by or does. */
    synchronized boolean knows(Job job) {
        return byUid.containsKey(uid(job));
    }

    /** Its Job is gone, or will be. */
    synchronized void forget(Job job) {
        byUid.remove(uid(job));
    }

    /** Forgets and returns all that stand by. */
    synchronized List<Job> free() {
        wanted.clear();
        return superfluous(0);
    }

    /**
     * Forgets and returns those that nobody needs: of settings that were replaced, of a stack on which nobody works any
     * more, and those that went silent.
     *
     * @param stacks for how many stacks runs may stand by: those that were worked on last
     */
    synchronized List<Job> superfluous(int stacks) {
        Instant now = clock.instant();
        wanted.values().removeIf(when -> now.isAfter(when.plus(WANTED)));
        List<String> recent = wanted.entrySet().stream()
                .sorted(Map.Entry.<Fit, Instant>comparingByValue(Comparator.reverseOrder()))
                .map(entry -> entry.getKey().stack())
                .distinct()
                .limit(stacks)
                .toList();
        List<Job> all = byUid.values().stream()
                .filter(Standby::isFree)
                .filter(one -> !one.lives(now) || !wanted.containsKey(one.fit) || !recent.contains(one.fit.stack()))
                .map(one -> one.job)
                .toList();
        all.forEach(this::forget);
        return all;
    }

    private static String uid(Job job) {
        return job.getMetadata().getUid();
    }

    synchronized boolean hasFree() {
        return byUid.values().stream().anyMatch(Standby::isFree);
    }
}
