package dev.holdpoint.ports;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Receives the events that the operator and the attestor export as metrics. Other programs install no receiver, so the
 * CLI and the run pods never load the metrics library.
 */
public interface Telemetry {
    /** A change's status was written. */
    default void statusWritten(InfrastructureChange before, ChangeStatus after, Instant now) {}

    /** An Event with the reason {@code Alarm} was raised. */
    default void alarmRaised() {}

    /** @param status the HTTP status; empty if no usable response arrived */
    default void forgeRequest(String method, OptionalInt status, Duration took) {}

    /** The state copies of all stacks that have them, whenever that list changes. */
    default void stateCopies(List<CopyHealth> stacks) {}

    /** By stack with a backend, whether that backend holds its applies. */
    default void heldBackends(Map<String, Boolean> stacks) {}

    /** A notification was posted to the webhook. */
    default void notification(boolean delivered) {}

    /** The receiver of this process. */
    static Telemetry get() {
        return TelemetryHolder.receiver;
    }

    static void install(Telemetry receiver) {
        TelemetryHolder.receiver = receiver;
    }
}
