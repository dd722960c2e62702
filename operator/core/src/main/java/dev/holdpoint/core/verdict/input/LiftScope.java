package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.text.Frozen;
import java.util.Set;

/**
 * The one resource that a lift is bound to, and the effects that it allows.
 *
 * @param resource its identity in the cloud, or the version of the state in which it has the lift's address
 */
public record LiftScope(Set<Kind> effects, String resource) {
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
    }
}
