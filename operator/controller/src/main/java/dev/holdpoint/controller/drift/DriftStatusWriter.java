package dev.holdpoint.controller.drift;

import dev.holdpoint.api.DriftIssueStatus;
import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.review.text.DriftText;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a stack's {@code status.drift} and its condition, and leaves the rest of the status as it is. */
final class DriftStatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DriftStatusWriter.class);
    private static final int MAX_MESSAGE = 2000;
    private static final int ATTEMPTS = 5;

    private final KubernetesClient client;
    private final Clock clock;

    DriftStatusWriter(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    static Optional<DriftStatus> of(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus()).map(status -> status.drift);
    }

    /** @param checked the stack as it was when the check began */
    void found(InfrastructureStack checked, long order, DriftReport report) {
        report.checkedAt = now();
        DriftResult result = report.total == 0 ? DriftResult.Clean : DriftResult.Drifted;
        record(checked, order, result, DriftText.summary(report), Optional.of(report));
    }

    void failed(InfrastructureStack checked, long order, String why) {
        record(
                checked,
                order,
                DriftResult.Failed,
                "the drift check failed: " + Sentences.visible(why),
                Optional.empty());
    }

    void neverApplied(InfrastructureStack checked, long order) {
        String message = "the stack is checked for drift after its first apply or import";
        record(checked, order, DriftResult.NeverApplied, message, Optional.empty());
    }

    private void record(
            InfrastructureStack checked, long order, DriftResult result, String message, Optional<DriftReport> report) {
        Long generation = checked.getMetadata().getGeneration();
        update(checked, status -> {
            DriftStatus before = Objects.requireNonNullElseGet(status.drift, DriftStatus::new);
            DriftStatus after = new DriftStatus();
            after.result = result;
            after.checkedAt = now();
            after.observedGeneration = generation;
            after.order = order;
            after.failures = result == DriftResult.Failed ? Objects.requireNonNullElse(before.failures, 0) + 1 : 0;
            after.report = report.orElse(before.report);
            after.issue = Objects.requireNonNullElseGet(before.issue, DriftIssueStatus::new);
            // The first report also looks for an open issue that a lost status no longer names.
            if (result == DriftResult.Drifted
                    || Boolean.TRUE.equals(after.issue.open)
                    || (report.isPresent() && before.report == null)) {
                after.issue.pending = true;
            }
            status.drift = after;
            setCondition(status, condition(result, Excerpt.marked(message, MAX_MESSAGE)), generation);
        });
        LOG.info("stack={} drift={} message={}", checked.getMetadata().getName(), result, message);
    }

    private static ChangeConditions.Said condition(DriftResult result, String message) {
        return switch (result) {
            case Clean -> new ChangeConditions.Said(DriftStatus.CONDITION, "False", "NoDrift", message);
            case Drifted -> new ChangeConditions.Said(DriftStatus.CONDITION, "True", "ResourcesDiffer", message);
            case Failed -> new ChangeConditions.Said(DriftStatus.CONDITION, "Unknown", "CheckFailed", message);
            case NeverApplied -> new ChangeConditions.Said(DriftStatus.CONDITION, "Unknown", "NeverApplied", message);
        };
    }

    private void setCondition(SettingsStatus status, ChangeConditions.Said said, Long generation) {
        List<Condition> before = Objects.requireNonNullElse(status.conditions, List.of());
        status.conditions = others(status);
        status.conditions.add(said.after(before, generation, clock.instant()));
    }

    private static List<Condition> others(SettingsStatus status) {
        List<Condition> others = new ArrayList<>(Objects.requireNonNullElse(status.conditions, List.of()));
        others.removeIf(condition -> condition.getType().equals(DriftStatus.CONDITION));
        return others;
    }

    void issue(InfrastructureStack stack, Consumer<DriftIssueStatus> edit) {
        update(stack, status -> Optional.ofNullable(status.drift).ifPresent(drift -> edit.accept(drift.issue)));
    }

    /** For a stack that is no longer checked. */
    void remove(InfrastructureStack stack) {
        update(stack, status -> {
            status.drift = null;
            status.conditions = others(status);
        });
    }

    private void update(InfrastructureStack known, Consumer<SettingsStatus> edit) {
        String name = known.getMetadata().getName();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            InfrastructureStack stack =
                    client.resources(InfrastructureStack.class).withName(name).get();
            if (stack == null
                    || !Objects.equals(
                            stack.getMetadata().getUid(), known.getMetadata().getUid())) {
                return;
            }
            stack.setStatus(Objects.requireNonNullElseGet(stack.getStatus(), SettingsStatus::new));
            edit.accept(stack.getStatus());
            try {
                client.resource(stack).updateStatus();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
        throw new Unavailable("the status of InfrastructureStack " + name + " keeps changing");
    }

    private String now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
