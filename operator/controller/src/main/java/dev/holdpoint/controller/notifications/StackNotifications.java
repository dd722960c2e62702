package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.DriftedResource;
import dev.holdpoint.api.EndingRule;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.ports.notifications.Notification.Reason;
import io.fabric8.kubernetes.api.model.Condition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a person must be told of a stack's drift, a failed restore drill, a held backend, or the end of auto-approval rules. */
record StackNotifications(InfrastructureStack stack) {
    static final String DRIFT = "drift/";

    private static final int MAX_NAMED = 5;
    private static final int DIGEST_LENGTH = 16;

    /** A drill that could not run is retried, and most outages of a bucket end sooner. */
    private static final Duration NOT_RUN_DELAY = Duration.ofMinutes(15);

    /** Time for the issue to be opened, so that the message can link to it. */
    private static final Duration ISSUE_DELAY = Duration.ofMinutes(1);

    /** @param policies those that are reported with this stack */
    List<PendingNotification> pending(List<ChangePolicy> policies) {
        return Stream.of(drift(), drill(), backend(), endingRules(policies))
                .flatMap(Optional::stream)
                .filter(it -> !notified().contains(it.key()))
                .toList();
    }

    /** Whether reported drift is gone. The same drift is news when it comes back. */
    boolean hasStaleDriftEntry() {
        return notified().stream().anyMatch(key -> key.startsWith(DRIFT))
                && (status().drift == null || status().drift.result == DriftResult.Clean);
    }

    private SettingsStatus status() {
        return Objects.requireNonNullElseGet(stack.getStatus(), SettingsStatus::new);
    }

    private List<String> notified() {
        return Objects.requireNonNullElse(status().notified, List.of());
    }

    private Optional<PendingNotification> drift() {
        DriftStatus drift = status().drift;
        if (drift == null || drift.result != DriftResult.Drifted || drift.report == null) {
            return Optional.empty();
        }
        List<String> addresses = Objects.requireNonNullElse(drift.report.resources, List.<DriftedResource>of()).stream()
                .map(resource -> resource.address)
                .toList();
        int total = drift.report.total;
        String findings = total + " " + addresses.stream().sorted().toList();
        String key = DRIFT + digest(findings);
        List<String> named = addresses.stream().limit(MAX_NAMED).toList();
        String detail = total + (total == 1 ? " resource differs" : " resources differ") + " from the configuration: "
                + String.join(", ", named) + (total > named.size() ? " and " + (total - named.size()) + " more" : "");
        boolean opening = drift.issue != null && Boolean.TRUE.equals(drift.issue.pending);
        return Optional.of(pending(
                Reason.DRIFT,
                key,
                detail,
                Optional.ofNullable(drift.issue).map(issue -> issue.url),
                opening ? ISSUE_DELAY : PendingNotification.SHORT_DELAY));
    }

    /** The key leaves out the uses, so that a rule is reported once before its end and once after it. */
    private Optional<PendingNotification> endingRules(List<ChangePolicy> policies) {
        List<String> occasions = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (ChangePolicy policy : policies) {
            String name = policy.getMetadata().getName();
            for (EndingRule rule : EndingRule.of(policy)) {
                occasions.add(name + " " + rule.name + " " + rule.until + " " + rule.ended);
                details.add("In ChangePolicy " + name + ", " + rule.message + ". ");
            }
        }
        return details.isEmpty()
                ? Optional.empty()
                : Optional.of(pending(
                        Reason.AUTO_APPROVAL_ENDING,
                        "auto-approval/" + digest(occasions.toString()),
                        String.join("", details) + "Settings signers can " + EndingRule.REMEDY + ".",
                        Optional.empty(),
                        PendingNotification.SHORT_DELAY));
    }

    private static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).shortName(DIGEST_LENGTH);
    }

    private Optional<PendingNotification> drill() {
        return CopyHealth.condition(stack, CopyHealth.DRILL)
                .filter(drill -> !drill.getStatus().equals("True"))
                .map(this::drill);
    }

    private PendingNotification drill(Condition drill) {
        return pending(
                Reason.DRILL_FAILED,
                "drill/" + drill.getLastTransitionTime(),
                drill.getMessage(),
                Optional.empty(),
                drill.getStatus().equals("False") ? PendingNotification.SHORT_DELAY : NOT_RUN_DELAY);
    }

    /** A lost lock and a foreign write are reported at once. Outages and other people's locks mostly end by themselves. */
    private Optional<PendingNotification> backend() {
        return CopyHealth.condition(stack, BackendStatus.CONDITION)
                .filter(backend -> !backend.getStatus().equals("True"))
                .map(backend -> pending(
                        Reason.BACKEND_HELD,
                        "backend/" + backend.getReason() + "/" + backend.getLastTransitionTime(),
                        backend.getMessage(),
                        Optional.empty(),
                        Stream.of(BackendStatus.Reason.LOCK_LOST, BackendStatus.Reason.FOREIGN_WRITE)
                                        .anyMatch(lost -> lost.word().equals(backend.getReason()))
                                ? PendingNotification.SHORT_DELAY
                                : NOT_RUN_DELAY));
    }

    private PendingNotification pending(
            Reason reason, String key, String detail, Optional<String> url, Duration delay) {
        String uid = stack.getMetadata().getUid();
        // Drift that comes back has the same key, and must not look like a repeated delivery.
        String occasion = reason == Reason.DRIFT ? "/" + status().drift.report.checkedAt : "";
        Notification.Item item = new Notification.Item(
                uid + "/" + key + occasion,
                stack.getMetadata().getName(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                detail,
                url,
                Optional.empty());
        return new PendingNotification(reason, item, uid, key, delay, uid, List.of());
    }
}
