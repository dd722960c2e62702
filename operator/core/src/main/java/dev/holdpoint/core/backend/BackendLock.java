package dev.holdpoint.core.backend;

import dev.holdpoint.core.text.Excerpt;

/**
 * A lock that was read from a backend. Its fields are empty if it is not the JSON that engines write.
 *
 * @param revision identifies this content in a conditional write
 */
public record BackendLock(LockKind kind, String id, String who, String created, String revision) {
    /** The ID of Holdpoint's lock while the object is current. */
    public static String idOf(String stack) {
        return "holdpoint-" + stack;
    }

    /** The ID of Holdpoint's lock while the object may be older than the cluster's state. */
    public static String behindIdOf(String stack) {
        return idOf(stack) + "-behind";
    }

    /** Whether Holdpoint took it for this stack. */
    public boolean isOwn(String stack) {
        return id.equals(idOf(stack)) || id.equals(behindIdOf(stack));
    }

    /** For people, such as {@code ada@laptop since 2027-01-02T02:00:00Z (ID 5c1f)}. */
    public String holder() {
        return id.isEmpty()
                ? "an unknown holder (the " + kind.words() + " cannot be read)"
                : printable(who) + " since " + printable(created) + " (ID " + printable(id) + ")";
    }

    private static String printable(String text) {
        return Excerpt.of(text.replaceAll("[^A-Za-z0-9@._:+\\\\/ -]", "?"), 80);
    }
}
