package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction.Mode;
import java.util.List;

/**
 * The engine's list of actions on one resource.
 *
 * @param words its list of actions, joined by {@code +}
 * @param importing whether an existing resource is imported
 */
record Verbs(String words, boolean importing) {
    /** A replacement that keeps the old object ({@code lifecycle { destroy = false }}) counts as a forget and a create. */
    List<Verbs> split() {
        return words.equals("forget+create") || words.equals("create+forget")
                ? List.of(new Verbs("forget", importing), new Verbs("create", false))
                : List.of(this);
    }

    /** The verbs as one effect; what is not listed here is unknown, and unknown is refused. */
    Effect effect(Mode kind, boolean moved) {
        return switch (words) {
            case "no-op" -> importing ? Effect.IMPORT : moved ? Effect.MOVE : Effect.NOOP;
            case "create" -> Effect.CREATE;
            case "update" -> Effect.UPDATE;
            case "delete" -> Effect.DELETE;
            case "delete+create" -> Effect.REPLACE_DESTROY_FIRST;
            case "create+delete" -> Effect.REPLACE_CREATE_FIRST;
            case "forget" -> Effect.FORGET;
            case "read" -> kind == Mode.MANAGED ? Effect.UNKNOWN : Effect.READ;
            case "open" -> kind == Mode.EPHEMERAL ? Effect.OPEN : Effect.UNKNOWN;
            default -> Effect.UNKNOWN;
        };
    }

    /** Of a thing, or of a copy that an earlier replace left behind. */
    Effect effect(Mode kind, boolean moved, boolean deposed) {
        Effect plain = effect(kind, moved);
        if (kind != Mode.MANAGED && !plain.isIdle()) {
            return Effect.UNKNOWN; // what is only read cannot be destroyed, and a new kind of thing is judged by nobody
        }
        return plain == Effect.DELETE && deposed ? Effect.DEPOSED_DELETE : plain;
    }
}
