package dev.holdpoint.core.backend;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Holdpoint's lock, as an engine prints it to the person whom it stops.
 *
 * @param behind whether the object may be older than the cluster's state
 * @param order the apply that makes it so, if that is known
 */
public record OwnLock(String stack, boolean behind, Optional<BackendSnapshot.Order> order) {
    private static final String EMERGENCY = " In an emergency, see docs/operate/emergencies.md in Holdpoint's manual.";

    /** Whether a lock of Holdpoint already says this. A warning that names an order stays until the object is current. */
    boolean isShownBy(BackendLock lock) {
        return lock.id().equals(id()) && (order.isEmpty() || lock.who().equals(who()));
    }

    /**
     * OpenTofu removes a DynamoDB lock only if it equals Go's encoding of its fields. So the fields keep this order, the time
     * has whole seconds, and no character needs escaping.
     *
     * @param path {@code BUCKET/KEY}
     */
    public String json(String path, Instant now) {
        return "{"
                + String.join(
                        ",",
                        field("ID", id()),
                        field("Operation", behind ? "Holdpoint is applying" : "Managed by Holdpoint"),
                        field("Info", info()),
                        field("Who", who()),
                        field("Version", "1"),
                        field("Created", now.truncatedTo(ChronoUnit.SECONDS).toString()),
                        field("Path", path))
                + "}";
    }

    private String id() {
        return behind ? BackendLock.behindIdOf(stack) : BackendLock.idOf(stack);
    }

    private String who() {
        return "Holdpoint" + order.map(it -> ", order " + it.number()).orElse("");
    }

    private String info() {
        return behind
                ? "WARNING: this state may be out of date. Holdpoint has not yet written back the result of "
                        + order.map(it -> "order " + it.number() + " (commit " + it.commit() + ")")
                                .orElse("its last change")
                        + " on the stack " + stack + ". Wait for that, and do not apply with -lock=false." + EMERGENCY
                : "Holdpoint applies the stack " + stack
                        + ". Open a pull request with your edits, and do not apply with -lock=false." + EMERGENCY;
    }

    private static String field(String name, String value) {
        return "\"" + name + "\":\"" + value.replaceAll("[^ -~]|[\"\\\\<>&]", "?") + "\"";
    }
}
