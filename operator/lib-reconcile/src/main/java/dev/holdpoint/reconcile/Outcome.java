package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a step came to.
 *
 * @param edit what it means for the status; empty when the status stays as it is
 * @param trouble a sentence that replaces the decision's, when the step could not be done; empty when it was
 * @param until when time alone heals it: the moment at which to try again
 * @param isAlarm whether somebody must be woken by the trouble
 */
public record Outcome(
        Optional<Consumer<ChangeStatus>> edit, Optional<String> trouble, Optional<Instant> until, boolean isAlarm) {
    /** Done outside; the next pass sees it. */
    public static final Outcome DONE = new Outcome(Optional.empty(), Optional.empty(), Optional.empty(), false);

    /** Done, and the status is to say so. */
    public static Outcome status(Consumer<ChangeStatus> edit) {
        return new Outcome(Optional.of(edit), Optional.empty(), Optional.empty(), false);
    }

    /** An administrator must act; nothing was done. */
    public static Outcome stalled(String why) {
        return new Outcome(Optional.empty(), Optional.of(why), Optional.empty(), false);
    }

    /** The same, and it may be an attack. */
    public static Outcome alarm(String what) {
        return new Outcome(Optional.empty(), Optional.of("alarm: " + what), Optional.empty(), true);
    }

    /** Nothing was done, and nobody has to act before that moment. */
    public static Outcome waits(String why, Instant until) {
        return new Outcome(Optional.empty(), Optional.of(why), Optional.of(until), false);
    }
}
