package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.text.Frozen;
import java.util.Set;

/**
 * The one resource that a lift is bound to, and the effects that it allows.
 *
 * @param resource its identity in the cloud, or the version of the state in which it has the lift's address
 * @param attributes the only ones that may be weakened or delete data, each alone or as {@code ATTRIBUTE: DETAIL}
 */
public record LiftScope(Set<Kind> effects, String resource, Set<String> attributes) {
    public enum Kind {
        DESTROY,
        FORGET,
        MOVE,
        IMPORT,
        UNPROTECT,
        DELETE_DATA
    }

    public LiftScope {
        effects = Frozen.set(effects);
        attributes = Frozen.set(attributes);
    }

    /** Names a resource by the version of the state in which it has the lift's address. */
    public static String inSerial(boolean deposed, long serial) {
        return (deposed ? "the deposed object" : "the resource") + " in state serial " + serial;
    }

    public LiftScope(Set<Kind> effects, String resource) {
        this(effects, resource, Set.of());
    }
}
