package dev.holdpoint.review.text;

import dev.holdpoint.api.Phase;
import dev.holdpoint.api.WaitStatus;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Converts between a {@link WaitCause} and {@code status.waiting}. */
public final class WaitStatuses {
    private static final String BRANCH_RULES = "approved, and waiting for the branch rules: ";

    /** How the messages of releases without {@code status.waiting} start. The first match counts. */
    private static final List<Map.Entry<String, WaitReason>> OLDER = List.of(
            Map.entry("alarm: ", WaitReason.ALARM),
            Map.entry("approved, and paused", WaitReason.PAUSE),
            Map.entry("approved, and waiting for staging", WaitReason.STAGING),
            Map.entry("approved, and not applied yet", WaitReason.WINDOW),
            Map.entry("approved, and not applied until the state", WaitReason.STATE_COPY),
            Map.entry("approved, and not applied until there", WaitReason.RECOVERY_POINT),
            Map.entry("approved", WaitReason.ORDER),
            Map.entry("applied, but not merged", WaitReason.MERGE));

    private WaitStatuses() {}

    /** Empty if nothing is awaited. A link or a command is useless when cut, so one that is too long is left to the message. */
    public static Optional<WaitStatus> write(WaitCause cause) {
        if (cause.reason() == WaitReason.NOTHING) {
            return Optional.empty();
        }
        WaitStatus status = new WaitStatus();
        status.reason = cause.reason().word();
        status.blockedBy = cause.blocker().orElse(null);
        status.url = cause.url().filter(WaitStatuses::fits).orElse(null);
        status.command = cause.command().filter(WaitStatuses::fits).orElse(null);
        status.unmet = cause.unmet().isEmpty()
                ? null
                : cause.unmet().stream()
                        .limit(WaitStatus.MOST_UNMET)
                        .map(rule -> Excerpt.marked(rule, WaitStatus.LONGEST_TEXT / 2))
                        .toList();
        return Optional.of(status);
    }

    private static boolean fits(String text) {
        return text.length() <= WaitStatus.LONGEST_TEXT;
    }

    static WaitCause read(ChangeProgress progress) {
        WaitStatus status = progress.status().waiting;
        return status == null
                ? older(progress)
                : new WaitCause(
                        WaitReason.named(status.reason).orElseGet(() -> general(progress)),
                        Optional.ofNullable(status.blockedBy),
                        Optional.ofNullable(status.url),
                        Optional.ofNullable(status.command),
                        Objects.requireNonNullElse(status.unmet, List.of()));
    }

    private static WaitCause older(ChangeProgress progress) {
        String message = progress.message();
        if (message.startsWith(BRANCH_RULES)) {
            return WaitReason.BRANCH_RULES
                    .cause()
                    .lacking(List.of(message.substring(BRANCH_RULES.length())
                            .replace(" (profile: evaluation)", "")
                            .split("; ")));
        }
        if (progress.status().obstacle != null && message.contains("render run")) {
            return WaitReason.RENDER_POD.cause();
        }
        return OLDER.stream()
                .filter(it -> message.startsWith(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> general(progress))
                .cause();
    }

    private static WaitReason general(ChangeProgress progress) {
        if (progress.phase() == Phase.Rejected) {
            return WaitReason.REJECTION;
        }
        return progress.phase() == Phase.Drafted
                ? WaitReason.DRAFT
                : WaitReason.of(progress.actor().orElse(Actor.HOLDPOINT));
    }
}
