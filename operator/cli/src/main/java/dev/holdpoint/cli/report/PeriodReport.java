package dev.holdpoint.cli.report;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code report -o json}, and the figures of the text.
 *
 * @param superseded changes that a later push or proposal replaced; {@code stacks} leaves them out
 * @param unattributed changes of an earlier release, whose entries name no stack
 */
record PeriodReport(
        String format,
        String since,
        String until,
        List<StackCounts> stacks,
        int superseded,
        int unattributed,
        List<Refusal> refusals,
        Permissions permissions,
        Approvals approvals) {
    static final String FORMAT = "holdpoint.dev/report/v1";

    /**
     * The finished changes of one stack in one mode. {@code tiers}, {@code refused} and {@code unplanned} add up to {@code changes}.
     *
     * @param tiers by tier, from none to critical
     */
    record StackCounts(
            String stack,
            boolean observed,
            int changes,
            Map<String, Integer> tiers,
            int refused,
            int unplanned,
            int applied,
            int failed) {}

    /**
     * A change with a refused round.
     *
     * @param time of its last refusal in the period
     * @param observed whether the refusal was only advice
     */
    record Refusal(String time, String change, String stack, boolean observed, List<String> rules) {}

    /** @param waited by those that were allowed; null without any */
    record Permissions(int asked, int allowed, Waits waited) {}

    /**
     * @param automatic approved without a person, by an auto-approval rule or a policy that requires nobody
     * @param waited by those that people approved; null without any
     * @param waitedByTier the same for each tier that has any
     */
    record Approvals(int byPeople, int automatic, Waits waited, Map<String, Waits> waitedByTier) {}

    record Waits(int changes, long medianSeconds, long longestSeconds) {
        /** The ends come from different clocks, so a negative wait counts as none. */
        static Optional<Waits> of(List<Duration> waits) {
            List<Long> seconds = waits.stream()
                    .map(it -> Math.max(0, it.toSeconds()))
                    .sorted()
                    .toList();
            int count = seconds.size();
            return count == 0
                    ? Optional.empty()
                    : Optional.of(new Waits(
                            count, (seconds.get((count - 1) / 2) + seconds.get(count / 2)) / 2, seconds.getLast()));
        }
    }
}
