package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.settings.StoppedRepository;
import dev.holdpoint.settings.Takeovers;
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
                    refusal.get() + (StoppedRepository.isStopped(status.message) ? ". It is " + status.message : "")));
        }
        return status.conditions.stream()
                        .anyMatch(it ->
                                it.getType().equals("Ready") && it.getStatus().equals("True"))
                ? Optional.empty()
                : Optional.of(new SettingsProblem(causeOf(status.message), status.message));
    }

    /** The conditions have one reason for all causes, so only the message tells them apart. */
    private static Cause causeOf(String message) {
        if (StoppedRepository.isStopped(message)) {
            return Cause.STOPPED;
        }
        if (message.startsWith("cannot be read:")) {
            return Cause.UNREADABLE;
        }
        if (message.startsWith("nothing is applied:") || message.startsWith("its changes wait:")) {
            return Cause.BLOCKED;
        }
        if (message.contains("has no StackState")) {
            return message.contains("has no StackState yet") ? Cause.NO_STATE_YET : Cause.STATE_LOST;
        }
        return message.contains("not in force:") ? Cause.REJECTED : Cause.INVALID;
    }
}
