package dev.holdpoint.core.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which changes are planned now, and the order of the others. Applies go first, then changes that had an approval,
 * then the requesters take turns. Every turn counts for a limited time, so no change can block the queue.
 *
 * @param limit how many changes are planned at a time
 * @param lastTurns by requester, when one of their changes last got a turn
 */
public record PlanQueue(int limit, List<QueueEntry> entries, Map<String, Instant> lastTurns) {
    /** A longer plan is stuck or waits for a cloud's API, and uses little CPU. */
    public static final Duration LONGEST_TURN = Duration.ofMinutes(5);

    /** An apply needs CPU while its pod starts and verifies the order. After that it waits for the cloud. */
    public static final Duration APPLY_TURN = Duration.ofMinutes(1);

    /** A short outage must not admit every waiting change, and a long one must not block the other repositories. */
    public static final Duration OUTAGE_TURN = Duration.ofSeconds(30);

    /**
     * @param admitted the changes whose turn begins now
     * @param waiting the others that are in line, the next one first
     */
    public record Schedule(List<QueueEntry> admitted, List<QueueEntry> waiting) {}

    public Schedule schedule(Instant now) {
        List<QueueEntry> line = line(now);
        // A long series of applies must not keep every other change from its review.
        boolean starved =
                line.stream().anyMatch(entry -> !now.isBefore(entry.since().plus(APPLY_TURN)));
        long busy = entries.stream()
                .filter(entry -> entry.counts(now) && !(starved && entry.state() instanceof QueueEntry.Applying))
                .count();
        int free = Math.clamp(limit - busy, 0, line.size());
        return new Schedule(line.subList(0, free), line.subList(free, line.size()));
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

    /**
     * @param ahead how many changes of the same requester are being planned or come before this one
     * @param unservedSince when the requester began to wait for their next turn
     */
    private record Ranked(QueueEntry entry, int ahead, Instant unservedSince) {}

    private List<QueueEntry> line(Instant now) {
        Map<String, Integer> taken = new HashMap<>();
        entries.stream()
                .filter(entry -> entry.state() instanceof QueueEntry.Planning && entry.counts(now))
                .forEach(entry -> taken.merge(entry.requester(), 1, Integer::sum));
        Comparator<QueueEntry> approvedFirst = Comparator.comparing(entry -> !entry.approvedBefore());
        List<QueueEntry> byArrival = entries.stream()
                .filter(entry -> entry.state() instanceof QueueEntry.InLine)
                .sorted(approvedFirst.thenComparing(QueueEntry::since))
                .toList();
        Map<String, Instant> unserved = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (QueueEntry entry : byArrival) {
            Instant since = unserved.computeIfAbsent(entry.requester(), requester -> {
                Instant last = lastTurns.getOrDefault(requester, Instant.MIN);
                return last.isAfter(entry.since()) ? last : entry.since();
            });
            ranked.add(new Ranked(entry, taken.merge(entry.requester(), 1, Integer::sum) - 1, since));
        }
        return ranked.stream()
                .sorted(Comparator.comparing(Ranked::entry, approvedFirst)
                        .thenComparingInt(Ranked::ahead)
                        .thenComparing(Ranked::unservedSince))
                .map(Ranked::entry)
                .toList();
    }
}
