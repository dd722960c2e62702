package dev.holdpoint.core.flow.pullrequest;

/** The answer of the forge or the Git server to a step. */
public sealed interface Reply {
    Reply DONE = new Done();
    Reply MOVED = new Moved();

    /** The step has taken effect, now or earlier. */
    record Done() implements Reply {}

    /** Somebody else moved the branch first. */
    record Moved() implements Reply {}

    /** The forge is still checking. */
    record NotYet(String why) implements Reply {}

    /** The repository allows only a rebase, which cannot merge this branch of Holdpoint's own. */
    record NoRebase() implements Reply {}

    /** A rule or a missing right prevents the step. */
    record Denied(String why) implements Reply {}
}
