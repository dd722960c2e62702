package dev.holdpoint.ports.change;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.StepTiming;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps of a round whose ends are recorded in {@code status.timings}. No decision depends on them. */
public enum ChangeStep {
    /** The round began. It has no duration. */
    BEGIN,
    /** The queue, the scan and any wait for permission, until the plan run is started. */
    PREPARE,
    /** The plan run, until its plan is stored. */
    PLAN,
    /** The render run and the verdict. */
    REVIEW,
    /** From the verdict until the pull request's comment has the review. It overlaps with {@link #PUBLISH}. */
    COMMENT,
    /** The push of the review, until the change awaits approval or is refused. */
    PUBLISH,
    /** The approvers, and everything else that an order waits for. */
    APPROVE,
    /** The apply pod's start and its checks, until it has the state lock. */
    VERIFY,
    /** The engine's apply. */
    APPLY,
    /** The merge to the base branch. */
    MERGE;

    /** The name in the status, in the metric and in the CLI. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Records the end of this step, unless the round has it already. {@link #BEGIN} drops the previous round's steps. */
    public void ended(ChangeStatus status, Instant now) {
        List<StepTiming> timings =
                new ArrayList<>(this == BEGIN || status.timings == null ? List.of() : status.timings);
        if (timings.stream().noneMatch(it -> word().equals(it.step))) {
            StepTiming timing = new StepTiming();
            timing.step = word();
            timing.at = now.truncatedTo(ChronoUnit.MILLIS).toString();
            timings.add(timing);
            status.timings = timings;
        }
    }

    /** Records the step that a new phase or round ends. */
    public static void afterTransition(ChangeStatus before, ChangeStatus after, Instant now) {
        if (!Objects.equals(before.round, after.round)) {
            BEGIN.ended(after, now);
        } else if (after.phase != null && after.phase != before.phase) {
            Optional<ChangeStep> step = switch (after.phase) {
                case AwaitingApproval, Reviewed, Drafted -> Optional.of(PUBLISH);
                case Refused -> REVIEW.end(after).map(any -> PUBLISH);
                case Approved -> Optional.of(APPROVE);
                case Applying -> Optional.of(VERIFY);
                case Applied, Failed -> VERIFY.end(after).map(any -> APPLY);
                case Pending, Open, Planning, Rejected, Withdrawn, Superseded, Expired, Merged -> Optional.empty();
            };
            step.ifPresent(it -> it.ended(after, now));
        }
    }

    private Optional<Instant> end(ChangeStatus status) {
        return Stream.ofNullable(status.timings)
                .flatMap(List::stream)
                .filter(timing -> word().equals(timing.step))
                .findFirst()
                .flatMap(ChangeStep::instant);
    }

    /** A time that cannot be read must not stop the change. */
    private static Optional<Instant> instant(StepTiming timing) {
        try {
            return Optional.of(Instant.parse(timing.at));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The durations of the steps that have ended, in their order. A step whose start was not recorded is left out. */
    public static Map<ChangeStep, Duration> durations(ChangeStatus status) {
        Map<ChangeStep, Duration> durations = new EnumMap<>(ChangeStep.class);
        Optional<Instant> start = Optional.empty();
        for (ChangeStep step : values()) {
            Optional<Instant> end = step.end(status);
            // The ends come from the clocks of different pods.
            start.flatMap(from -> end.map(to -> to.isBefore(from) ? Duration.ZERO : Duration.between(from, to)))
                    .ifPresent(took -> durations.put(step, took));
            start = step == COMMENT ? start : end;
        }
        return durations;
    }
}
