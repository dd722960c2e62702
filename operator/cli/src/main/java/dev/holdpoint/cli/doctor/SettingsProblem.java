package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.settings.Takeovers;
import dev.holdpoint.settings.UnreadyReason;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Objects;
import java.util.Optional;

/** The reason why a settings object is not ready, read from the status that the operator wrote. */
public record SettingsProblem(Cause cause, String message) {

    /** The causes, each with its remedy. */
    public enum Cause {
        UNREPORTED(
                "the operator reports on it once it can read the repository; see `kubectl logs -n holdpoint-system deployment/operator`"),
        NO_STATE_YET("see `kubectl logs -n holdpoint-system deployment/attestor`"),
        STATE_LOST("follow docs/operate/disaster-recovery.md"),
        STOPPED("follow docs/operate/disaster-recovery.md#a-restored-forge"),
        UNREADABLE(
                "correct that; the credentials are in the Secret operator-git in holdpoint-system (docs/install/forges.md#rotate-a-token)"),
        REJECTED(
                "add a missing signature with `holdpoint settings sign`, or sign a new version with `holdpoint settings edit`; then apply it"),
        BLOCKED("correct the cause that is named here; the stack then becomes ready by itself"),
        INVALID("correct the settings with `holdpoint settings edit`, and apply them");

        private final String remedy;

        Cause(String remedy) {
            this.remedy = remedy;
        }

        public String remedy() {
            return remedy;
        }
    }

    /** Empty if the object's current generation is in force. */
    public static Optional<SettingsProblem> of(CustomResource<?, ? extends SettingsStatus> object) {
        SettingsStatus status = object.getStatus();
        if (status == null
                || status.conditions == null
                || status.message == null
                || !Objects.equals(
                        status.observedGeneration, object.getMetadata().getGeneration())) {
            return Optional.of(new SettingsProblem(Cause.UNREPORTED, "the operator has not checked it yet"));
        }
        Optional<String> refusal = Takeovers.refusal(status);
        if (refusal.isPresent()) {
            return Optional.of(new SettingsProblem(
                    Cause.STOPPED,
                    refusal.get() + (causeOf(status) == Cause.STOPPED ? ". It is " + status.message : "")));
        }
        return status.conditions.stream()
                        .anyMatch(it ->
                                it.getType().equals("Ready") && it.getStatus().equals("True"))
                ? Optional.empty()
                : Optional.of(new SettingsProblem(causeOf(status), status.message));
    }

    private static Cause causeOf(SettingsStatus status) {
        return switch (UnreadyReason.of(status)) {
            case NoStateYet -> Cause.NO_STATE_YET;
            case StateLost -> Cause.STATE_LOST;
            case LedgerStopped -> Cause.STOPPED;
            case Unreadable -> Cause.UNREADABLE;
            case NotSigned -> Cause.REJECTED;
            case Blocked -> Cause.BLOCKED;
            case Invalid -> Cause.INVALID;
        };
    }
}
