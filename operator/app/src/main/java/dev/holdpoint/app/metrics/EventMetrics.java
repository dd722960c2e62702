package dev.holdpoint.app.metrics;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Telemetry;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.reconcile.Phases;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counts and times what a role does to changes and asks of forges. */
final class EventMetrics implements Telemetry {
    private static final Set<Phase> ENDS = Stream.of(Phase.values())
            .filter(phase -> Phases.stage(phase).isEnd())
            .collect(Collectors.toSet());
    private static final Set<Phase> UNPLANNED = EnumSet.of(Phase.Pending, Phase.Open, Phase.Planning);

    private final CopyMetrics copies;
    private final Counter alarms;
    private final Meter.MeterProvider<Counter> notifications;
    private final Timer timeToPreview;
    private final Timer forgeTime;
    private final Meter.MeterProvider<Timer> steps;
    private final Meter.MeterProvider<Timer> timeToDecision;
    private final Meter.MeterProvider<Counter> refusals;
    private final Meter.MeterProvider<Counter> approvals;
    private final Meter.MeterProvider<Counter> ended;
    private final Meter.MeterProvider<Counter> forgeRequests;

    EventMetrics(MeterRegistry registry) {
        copies = new CopyMetrics(registry);
        alarms = Counter.builder("holdpoint_alarms_total")
                .description("Events with the reason Alarm.")
                .register(registry);
        timeToPreview = Timer.builder("holdpoint_time_to_preview_seconds")
                .description("Time from the creation of a change to the review of its first plan.")
                .serviceLevelObjectives(seconds(5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600))
                .register(registry);
        timeToDecision = Timer.builder("holdpoint_time_to_decision_seconds")
                .description("Time from a review to its approval or rejection.")
                .serviceLevelObjectives(seconds(10, 60, 300, 900, 1800, 3600, 14_400, 28_800, 86_400, 259_200))
                .withRegistry(registry);
        steps = Timer.builder("holdpoint_step_duration_seconds")
                .description("Duration of each step of a round.")
                .serviceLevelObjectives(seconds(1, 2, 5, 10, 30, 60, 300, 1800, 14_400))
                .withRegistry(registry);
        refusals = Counter.builder("holdpoint_refusals_total")
                .description("Refused rounds, counted once for each rule that refused.")
                .withRegistry(registry);
        approvals = Counter.builder("holdpoint_approvals_total")
                .description("Plans that reached their quorum.")
                .withRegistry(registry);
        ended = Counter.builder("holdpoint_changes_ended_total")
                .description("Changes whose end was recorded in the ledger.")
                .withRegistry(registry);
        forgeRequests = Counter.builder("holdpoint_forge_requests_total")
                .description("Requests to the forge's API.")
                .withRegistry(registry);
        forgeTime = Timer.builder("holdpoint_forge_request_duration_seconds")
                .description("Duration of requests to the forge's API.")
                .serviceLevelObjectives(LongStream.of(50, 100, 250, 500, 1000, 2500, 5000, 10_000)
                        .mapToObj(Duration::ofMillis)
                        .toArray(Duration[]::new))
                .register(registry);
        notifications = Counter.builder("holdpoint_notifications_total")
                .description("Attempts to post a notification to the webhook.")
                .withRegistry(registry);
        // Prometheus sees no increase in a series that first appears with the value 1.
        Stream.of("sent", "failed").forEach(result -> notifications.withTag("result", result));
        Stream.of(ChangeStep.values())
                .filter(step -> step != ChangeStep.BEGIN)
                .forEach(step -> steps.withTag("step", step.word()));
        ENDS.forEach(phase -> ended.withTag("phase", phase.name()));
        Stream.of("approved", "rejected").forEach(decision -> timeToDecision.withTag("decision", decision));
        for (TierName tier : TierName.values()) {
            Stream.of("people", "rule").forEach(by -> approvals.withTags("tier", tier.name(), "approver", by));
        }
    }

    @Override
    public void stateCopies(List<CopyHealth> stacks) {
        copies.update(stacks);
    }

    @Override
    public void heldBackends(Map<String, Boolean> stacks) {
        copies.updateBackends(stacks);
    }

    @Override
    public void notification(boolean delivered) {
        notifications.withTag("result", delivered ? "sent" : "failed").increment();
    }

    @Override
    public void alarmRaised() {
        alarms.increment();
    }

    @Override
    public void forgeRequest(String method, OptionalInt status, Duration took) {
        String code = status.isPresent() ? String.valueOf(status.getAsInt()) : "error";
        forgeRequests.withTags("method", method, "code", code).increment();
        forgeTime.record(took);
    }

    @Override
    public void statusWritten(InfrastructureChange change, ChangeStatus after, Instant now) {
        ChangeStatus before = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        // The apply pod writes Applied and Failed but exports no metrics, so an end counts once it is in the ledger.
        if (ENDS.contains(after.phase) && isRecorded(after) && !isRecorded(before)) {
            ended.withTag("phase", after.phase.name()).increment();
        }
        time(before, after);
        if (after.phase == before.phase && Objects.equals(after.round, before.round)) {
            return;
        }
        if (isFirstPreview(change, before, after)) {
            Timestamps.between(change.getMetadata().getCreationTimestamp(), now).ifPresent(timeToPreview::record);
        }
        if (after.phase == Phase.Refused) {
            refusingRules(after).forEach(rule -> refusals.withTag("rule", rule).increment());
        } else if (after.phase == Phase.Approved) {
            approved(after, now);
        } else if (after.phase == Phase.Rejected) {
            decided("rejected", after, now);
        }
    }

    /** The apply pod's steps are counted with the change's end. */
    private void time(ChangeStatus before, ChangeStatus after) {
        Set<ChangeStep> known = ChangeStep.durations(before).keySet();
        ChangeStep.durations(after).forEach((step, took) -> {
            boolean byPod = step == ChangeStep.VERIFY || step == ChangeStep.APPLY;
            if (byPod ? isRecorded(after) && !isRecorded(before) : !known.contains(step)) {
                steps.withTag("step", step.word()).record(took);
            }
        });
    }

    private void approved(ChangeStatus status, Instant now) {
        boolean people =
                status.approval != null && status.approval.approvers != null && !status.approval.approvers.isEmpty();
        TierName tier = Objects.requireNonNullElse(status.tier, TierName.None);
        approvals
                .withTags("tier", tier.name(), "approver", people ? "people" : "rule")
                .increment();
        if (people) {
            decided("approved", status, now);
        }
    }

    private void decided(String decision, ChangeStatus status, Instant now) {
        Timestamps.between(status.plan == null ? null : status.plan.publishedAt, now)
                .ifPresent(time -> timeToDecision.withTag("decision", decision).record(time));
    }

    /** No status says when a later round began, so only the first is timed. */
    private static boolean isFirstPreview(InfrastructureChange change, ChangeStatus before, ChangeStatus after) {
        // The time until a draft is marked ready is its requester's.
        return UNPLANNED.contains(before.phase)
                && !Boolean.FALSE.equals(change.getSpec().draft)
                && (after.phase == Phase.AwaitingApproval
                        || after.phase == Phase.Reviewed
                        || after.phase == Phase.Drafted
                        || after.phase == Phase.Refused)
                && after.plan != null
                && Objects.equals(after.round, 1);
    }

    /** Rule IDs come from Holdpoint's code: all custom rules share one. */
    private static Stream<String> refusingRules(ChangeStatus status) {
        return Stream.ofNullable(status.findings)
                .flatMap(List::stream)
                .filter(finding ->
                        finding.rule != null && Severity.REFUSE.word().equals(finding.severity))
                .map(finding -> finding.rule)
                .distinct();
    }

    private static boolean isRecorded(ChangeStatus status) {
        return status.conditions != null
                && status.conditions.stream().anyMatch(it -> ChangeObservation.RECORDED.equals(it.getType()));
    }

    private static Duration[] seconds(long... bounds) {
        return LongStream.of(bounds).mapToObj(Duration::ofSeconds).toArray(Duration[]::new);
    }
}
