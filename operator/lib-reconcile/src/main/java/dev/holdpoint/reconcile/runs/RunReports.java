package dev.holdpoint.reconcile.runs;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Flow;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The reports that runs sent to this role besides their results, such as failures. They are kept in memory: after a
 * restart, the run is retried and reports the same.
 */
public final class RunReports {
    private static final int MAX_ENTRIES = 1000;

    /** Forty changes at once were planned within six minutes by two processors. Whoever waits longer may do so for ever. */
    private static final Duration QUEUE = Duration.ofMinutes(30);

    /** How long a run rests after its third failure. Each further one doubles it, up to a day: a person has to see it first. */
    private static final Duration REST = Duration.ofMinutes(15);

    private static final Duration LONGEST_REST = Duration.ofDays(1);

    private final Map<String, RunApi.Delivery> said = new LinkedHashMap<>();
    /** By Job, whether its product is still stored. */
    private final Map<String, BooleanSupplier> delivered = new HashMap<>();
    /** When each timeout in {@link #said} was first seen. */
    private final Map<String, Instant> timedOutAt = new HashMap<>();

    private final Map<String, Crowded> crowded = new LinkedHashMap<>();

    /** Attempts of rounds that are refused because no attempt came to a plan: their Jobs would wait for days in the quota. */
    private final Set<String> givenUp = new HashSet<>();

    /** A plan that found no place: whose it was, and how many bytes it had. */
    private record Crowded(String changeUid, long bytes) {}

    /** Notes that a run said why it has no product. */
    public synchronized void note(RunApi.RunPod pod, RunApi.Delivery delivery) {
        said.put(pod.job(), delivery);
        givenUp.remove(pod.job());
        if (said.size() > MAX_ENTRIES) {
            said.remove(said.keySet().iterator().next());
        }
    }

    /** Notes that a plan found no place, which is no failure of its run. */
    public synchronized void noRoom(RunApi.RunPod pod, long bytes, String why) {
        note(pod, new RunApi.Delivery.Failed(why));
        crowded.put(pod.job(), new Crowded(pod.changeUid(), bytes));
        if (crowded.size() > MAX_ENTRIES) {
            crowded.remove(crowded.keySet().iterator().next());
        }
    }

    /** Notes that a run could not begin for a reason that is none of its own, and is no failure. */
    public synchronized void inVain(RunApi.RunPod pod, String why) {
        noRoom(pod, 0, why);
    }

    /** How much place the next plan of a change will want, by those that found none; 0 when all did. */
    public synchronized long wanted(String changeUid) {
        return crowded.values().stream()
                .filter(one -> one.changeUid().equals(changeUid))
                .mapToLong(Crowded::bytes)
                .max()
                .orElse(0);
    }

    /**
     * Notes that a run handed its product over.
     *
     * @param stored looks the product up again; it must not refer to the product's bytes
     */
    public synchronized void delivered(RunApi.RunPod pod, BooleanSupplier stored) {
        if (delivered.size() >= MAX_ENTRIES) {
            delivered.clear();
        }
        delivered.put(pod.job(), stored);
        // It has room now, and its next round may be smaller.
        crowded.replaceAll(
                (job, one) -> one.changeUid().equals(pod.changeUid()) ? new Crowded(one.changeUid(), 0) : one);
    }

    /** Whether all that a run had to say is kept: its product, or why there can be none. */
    public synchronized boolean isSpent(String job) {
        return delivered.containsKey(job) || givenUp.contains(job) || said.get(job) instanceof RunApi.Delivery.Rejected;
    }

    /** Attempts of this process that have ended and handed nothing over, though settings and room would have let them. */
    private synchronized List<String> failed(Runs.Observation run) {
        return run.ours().stream()
                .filter(job -> !delivered.containsKey(job)
                        && !crowded.containsKey(job)
                        && !(said.get(job) instanceof RunApi.Delivery.Stalled))
                .toList();
    }

    /** What failed under other settings says nothing of these: more memory is given by signing them. */
    private synchronized void forgive(Runs.Observation run, Sha256 settings) {
        if (run.settings().filter(its -> !its.equals(settings.hex())).isPresent()) {
            run.ours().forEach(job -> crowded.putIfAbsent(job, new Crowded("", 0)));
        }
    }

    /** An attempt that came to nothing: the next may begin, unless too many failed one after the other. */
    private Run vanished(Runs.Observation run, String why, Instant now) {
        int failures = failed(run).size();
        Instant until = run.made().plus(rest(failures));
        return failures >= Flow.MAX_ATTEMPTS && now.isBefore(until)
                ? new Run.Resting(failures, until, why)
                : new Run.Vanished(run.attempt(), failures, why);
    }

    /** A timeout rests at once, and from its end: the run itself may have taken longer than the rest. */
    private synchronized Run timedOut(Runs.Observation run, String why, Instant now) {
        int failures = failed(run).size();
        timedOutAt.keySet().retainAll(said.keySet());
        Instant until = timedOutAt
                .computeIfAbsent(run.job(), job -> now.truncatedTo(ChronoUnit.SECONDS))
                .plus(rest(failures + Flow.MAX_ATTEMPTS - 1));
        return failures > 0 && now.isBefore(until)
                ? new Run.Resting(failures, until, why)
                : new Run.Vanished(run.attempt(), failures, why);
    }

    private static Duration rest(int failures) {
        Duration rest = REST.multipliedBy(1L << Math.clamp(failures - Flow.MAX_ATTEMPTS, 0, 10));
        return rest.compareTo(LONGEST_REST) < 0 ? rest : LONGEST_REST;
    }

    /** Why an apply run ended that had taken nothing, in its own words. */
    public Optional<String> whyNotApplied(Runs.Observation apply) {
        return of(apply.job())
                .flatMap(words ->
                        words instanceof RunApi.Delivery.Failed(var why) ? Optional.of(why) : Optional.empty());
    }

    private synchronized Optional<RunApi.Delivery> of(String job) {
        return Optional.ofNullable(said.get(job));
    }

    /**
     * How a run stands that has not delivered its product.
     *
     * @param settings those in force: what was impossible with others is tried again
     */
    public Run undelivered(Optional<Runs.Observation> observation, RunKind kind, Sha256 settings, Instant now) {
        if (observation.isEmpty()) {
            return new Run.NotStarted(1);
        }
        Runs.Observation run = observation.get();
        run.uncopied().ifPresent(why -> amend(run.job(), why));
        forgive(run, settings);
        Optional<RunApi.Delivery> words = of(run.job());
        if (words.isPresent()) {
            return switch (words.get()) {
                case RunApi.Delivery.Rejected(var said) -> new Run.Rejected(objections(said, kind));
                case RunApi.Delivery.Unplanned(var said) -> unplanned(run, objections(said, kind), now);
                case RunApi.Delivery.Failed failed -> vanished(run, failed.why(), now);
                case RunApi.Delivery.TimedOut late -> timedOut(run, late.why(), now);
                case RunApi.Delivery.Stalled stalled
                when run.settings().equals(Optional.of(settings.hex())) -> new Run.Stalled(stalled.why());
                case RunApi.Delivery.Stalled stalled ->
                    vanished(run, "the settings it could not work with are other ones now", now);
                case RunApi.Delivery.LogPart part -> ending(run, settings, now);
                case RunApi.Delivery.Checked checked -> ending(run, settings, now);
                case RunApi.Delivery.Plan plan -> ending(run, settings, now);
                case RunApi.Delivery.Rendered rendered -> ending(run, settings, now);
            };
        }
        return ending(run, settings, now);
    }

    /** Half a copy of the engine looks like another one to the run, which cannot see how the copying ended. */
    private synchronized void amend(String job, String why) {
        said.computeIfPresent(
                job,
                (name, delivery) ->
                        delivery instanceof RunApi.Delivery.Stalled ? new RunApi.Delivery.Failed(why) : delivery);
    }

    private Run ending(Runs.Observation run, Sha256 settings, Instant now) {
        Optional<BooleanSupplier> stored = product(run.job());
        if (stored.isPresent()) {
            // The product may have arrived after the caller looked for it. That delivery wakes the change again.
            return stored.get().getAsBoolean()
                    ? new Run.Running(run.attempt())
                    : vanished(run, "its product is kept no longer", now);
        }
        if (run.ended().isPresent()) {
            return vanished(run, run.ended().get(), now);
        }
        if (run.unplaced().isPresent()
                && run.settings().filter(its -> !its.equals(settings.hex())).isPresent()) {
            // A Job keeps the account and the images that it was made with, and those may be why it has no pod.
            return vanished(run, "it waited for a node under settings that are other ones now", now);
        }
        return run.unplaced().map(waiting -> queued(run, waiting, now)).orElseGet(() -> new Run.Running(run.attempt()));
    }

    private static Run queued(Runs.Observation run, Runs.Unstarted waiting, Instant now) {
        String why = waiting.why();
        return waiting.denied() || now.isBefore(run.made().plus(QUEUE))
                ? new Run.Queued(run.attempt(), run.made(), why, waiting.denied())
                : new Run.Stalled("its pod has found no node for " + QUEUE.toMinutes() + " minutes ("
                        + (why.isEmpty() ? "see the events of the Job " + run.job() : why) + ")");
    }

    private synchronized Optional<BooleanSupplier> product(String job) {
        return Optional.ofNullable(delivered.get(job));
    }

    private synchronized Run unplanned(Runs.Observation run, List<Objection> said, Instant now) {
        List<String> failed = failed(run);
        // A pod that was evicted says nothing about the configuration.
        if (!failed.stream().allMatch(job -> this.said.get(job) instanceof RunApi.Delivery.Unplanned)) {
            return vanished(run, said.getFirst().saw(), now);
        }
        if (failed.size() >= Flow.MAX_ATTEMPTS) {
            if (givenUp.size() >= MAX_ENTRIES) {
                givenUp.clear();
            }
            givenUp.addAll(run.ours());
        }
        return new Run.Vanished(run.attempt(), failed.size(), said.getFirst().saw(), said);
    }

    private static List<Objection> objections(List<RunApi.Diagnostic> diagnostics, RunKind kind) {
        // The first one is what everybody reads, and engines warn before they fail.
        List<Objection> all = diagnostics.stream()
                .sorted(Comparator.comparing(one -> !one.severity().equals(EngineReport.ERROR)))
                .map(RunApi.Diagnostic::text)
                .map(RunReports::wrong)
                .toList();
        return all.isEmpty()
                ? List.of(wrong("the engine refused the configuration in the " + kind.word() + " run and said nothing"))
                : all;
    }

    private static Objection wrong(String text) {
        // What the requester can do about it depends on where the edits are: the flow says it.
        return new Objection("configuration-wrong", "", text, "");
    }
}
