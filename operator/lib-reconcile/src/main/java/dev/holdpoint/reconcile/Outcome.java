package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.FlowDecision;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The result of executing a step.
 *
 * @param edit the update to the status; empty if there is none
 * @param hold replaces the decision's message, actor and reason if the step could not be taken; otherwise empty
 * @param until when to check again; empty after a success, and if an administrator must correct a fault
 */
public record Outcome(Optional<Consumer<ChangeStatus>> edit, Optional<Hold> hold, Optional<Instant> until) {

    /** The step's effect is outside the status, and the next reconcile sees it. */
    public static final Outcome DONE = new Outcome(Optional.empty(), Optional.empty(), Optional.empty());

    /** Done, and the status is to say so. */
    public static Outcome status(Consumer<ChangeStatus> edit) {
        return DONE.with(edit);
    }

    /** Nothing was done, and somebody must act elsewhere. Holdpoint checks again at that moment. */
    public static Outcome awaits(Hold hold, Instant recheck) {
        return new Outcome(Optional.empty(), Optional.of(hold), Optional.of(recheck));
    }

    public static Outcome awaits(WaitReason reason, Actor actor, String why, Instant recheck) {
        return awaits(new Hold(why, actor, reason), recheck);
    }

    /** Nothing was done, and nobody has to act before that moment. */
    public static Outcome waits(WaitReason reason, String why, Instant until) {
        return awaits(reason, Actor.HOLDPOINT, why, until);
    }

    /** An administrator must act; nothing was done. */
    public static Outcome stalled(WaitReason reason, String why) {
        return new Outcome(Optional.empty(), Optional.of(new Hold(why, Actor.PLATFORM, reason)), Optional.empty());
    }

    public static Outcome stalled(String why) {
        return stalled(WaitReason.ADMINISTRATOR, why);
    }

    /** The same, and it may be an attack. */
    public static Outcome alarm(String what) {
        return stalled(WaitReason.ALARM, "alarm: " + what);
    }

    /** The same outcome with this update to the status. */
    public Outcome with(Consumer<ChangeStatus> update) {
        return new Outcome(Optional.of(update), hold, until);
    }

    public Optional<String> trouble() {
        return hold.map(Hold::because);
    }

    public boolean isAlarm() {
        return hold.filter(it -> it.cause().reason() == WaitReason.ALARM).isPresent();
    }

    /** What the status says after this outcome of the decision's step. */
    public Hold after(FlowDecision<?> decision) {
        return hold.orElseGet(() -> new Hold(decision.because(), decision.next(), decision.cause()));
    }
}
