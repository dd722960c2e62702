package dev.holdpoint.core.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which changes are planned now, and the order of the others. Applies take up to half of the turns. Changes that had
 * an approval are next, then the requesters take turns, and so do the pull requests of each.
 * Every turn counts for a limited time, so no change can block the queue.
 *
 * @param limit how many changes are planned at a time
 * @param lastTurns by requester and by request, when one of its changes last got a turn
 */
public record PlanQueue(int limit, List<QueueEntry> entries, Map<String, Instant> lastTurns) {
    /** A longer plan is stuck or waits for a cloud's API, and uses little CPU. */
    public static final Duration LONGEST_TURN = Duration.ofMinutes(5);

    /** An apply needs CPU while its pod starts and verifies the order. After that it waits for the cloud. */
    public static final Duration APPLY_TURN = Duration.ofMinutes(1);

    /** A short outage must not admit every waiting change, and a long one must not block the other repositories. */
    public static final Duration OUTAGE_TURN = Duration.ofSeconds(30);

    private static final Comparator<QueueEntry> APPROVED_FIRST = Comparator.comparing(entry -> !entry.approvedBefore());

    /**
     * @param admitted the changes whose turn begins now
     * @param waiting the others that are in line, the next one first
     */
    public record Schedule(List<QueueEntry> admitted, List<QueueEntry> waiting) {}

    public Schedule schedule(Instant now) {
        List<QueueEntry> line = line(now);
        // A long series of applies must not keep other changes from their reviews.
        long busy = counting(QueueEntry.Planning.class, now).count()
                + Math.min(counting(QueueEntry.Applying.class, now).count(), limit / 2);
        int free = Math.clamp(limit - busy, 0, line.size());
        return new Schedule(line.subList(0, free), line.subList(free, line.size()));
    }

    /** Whether plans and starting applies leave a turn unused. Only then may pods start that nobody waits for. */
    public boolean hasSpareTurn(Instant now) {
        return entries.stream()
                        .filter(entry -> entry.counts(now) || entry.state() instanceof QueueEntry.InLine)
                        .count()
                < limit;
    }

    /** Whether a change that is about to start its plan must give its turn to an approved change of the same stack. */
    public boolean mustYield(QueueEntry holder, Instant now) {
        return holder.counts(now)
                && !holder.approvedBefore()
                && entries.stream()
                        .anyMatch(other -> other.approvedBefore()
                                && other.state() instanceof QueueEntry.InLine
                                && other.stack().equals(holder.stack()));
    }

    private Stream<QueueEntry> counting(Class<? extends QueueEntry.State> state, Instant now) {
        return entries.stream().filter(entry -> state.isInstance(entry.state()) && entry.counts(now));
    }

    /**
     * @param ahead how many changes of the same owner are being planned or come before this one
     * @param unservedSince when the owner began to wait for its next turn
     */
    private record Ranked(QueueEntry entry, int ahead, Instant unservedSince) {}

    private List<QueueEntry> line(Instant now) {
        List<QueueEntry> byArrival = entries.stream()
                .filter(entry -> entry.state() instanceof QueueEntry.InLine)
                .sorted(APPROVED_FIRST.thenComparing(QueueEntry::since))
                .toList();
        return alternating(alternating(byArrival, QueueEntry::request, now), QueueEntry::requester, now);
    }

    /** Lets the owners take turns, and keeps the order of each one's changes. */
    private List<QueueEntry> alternating(List<QueueEntry> line, Function<QueueEntry, String> owner, Instant now) {
        Map<String, Integer> taken = new HashMap<>();
        counting(QueueEntry.Planning.class, now).forEach(entry -> taken.merge(owner.apply(entry), 1, Integer::sum));
        Map<String, Instant> unserved = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (QueueEntry entry : line) {
            Instant since = unserved.computeIfAbsent(owner.apply(entry), name -> {
                Instant last = lastTurns.getOrDefault(name, Instant.MIN);
                return last.isAfter(entry.since()) ? last : entry.since();
            });
            ranked.add(new Ranked(entry, taken.merge(owner.apply(entry), 1, Integer::sum) - 1, since));
        }
        return ranked.stream()
                .sorted(Comparator.comparing(Ranked::entry, APPROVED_FIRST)
                        .thenComparingInt(Ranked::ahead)
                        .thenComparing(Ranked::unservedSince))
                .map(Ranked::entry)
                .toList();
    }
}
