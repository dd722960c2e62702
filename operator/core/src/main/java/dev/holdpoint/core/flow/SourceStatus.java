package dev.holdpoint.core.flow;

import java.util.List;

/** The status of a change's edits and of its Git branch. */
public sealed interface SourceStatus {
    /** Not a branch yet; the edits are fine. */
    record Unbuilt() implements SourceStatus {}

    /** The branch stands and holds exactly these edits. */
    record Built(String changeCommit) implements SourceStatus {}

    /**
     * The pushed branch moved, or our branch was moved by somebody: the edits are other ones now.
     *
     * @param byBase whether the edits are the same, and only the base branch has changed the stack's inputs
     */
    record Moved(String why, boolean byBase) implements SourceStatus {
        public Moved(String why) {
            this(why, false);
        }
    }

    /** The edits may not be made. */
    record Refused(List<Objection> findings) implements SourceStatus {}
}
