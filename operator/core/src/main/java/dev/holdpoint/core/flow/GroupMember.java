package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * One stack of a pull request whose stacks are planned together.
 *
 * @param upstreams the stacks of the group that are applied before this one
 * @param applied when its apply succeeded
 * @param readsOutputs whether it reads outputs of one of its upstreams, which may also be its staging stack only
 * @param skips the staging stack that two people let it skip
 */
public record GroupMember(
        String stack,
        Progress progress,
        Set<String> upstreams,
        Optional<Instant> applied,
        boolean readsOutputs,
        Optional<String> skips) {

    public GroupMember {
        upstreams = Set.copyOf(upstreams);
    }

    /** Whether its plan is put off until the stacks that it reads are applied. */
    public boolean isDeferred() {
        return progress == Progress.UNPLANNABLE && readsOutputs;
    }

    GroupMember stalled() {
        return new GroupMember(stack, Progress.STALLED, upstreams, applied, readsOutputs, skips);
    }

    /** How far the stack's change has come. */
    public enum Progress {
        PLANNING("being planned"),
        /** The engine made no plan, which may be for lack of an upstream stack's new output. */
        UNPLANNABLE("cannot be planned"),
        DRAFTED("a draft"),
        UNAPPROVED("waiting for approval"),
        /** Approved, and behind other changes of its stack. */
        IN_LINE("in line"),
        /** Approved, and being planned again because its turn has come. */
        REPLANNING("being planned again"),
        /** Approved, with neither its turn nor a place that others wait for. */
        PASSED("delayed"),
        /** Approved, and in a line that stands still: see {@link LinePlace#stallsStack}. */
        STALLED("behind a change that waits for a person"),
        APPROVED("approved"),
        /** Approved, and waiting for a reason of its own, such as an apply window. */
        DELAYED("approved, and delayed"),
        /** The apply order is numbered. */
        STARTING("starting its apply"),
        APPLYING("being applied"),
        APPLIED("applied"),
        FAILED("failed"),
        STOPPED("refused, rejected or ended"),
        /** The stack only observes. Such stacks are never planned together with others. */
        REVIEWED("reviewed as advice");

        private final String words;

        Progress(String words) {
            this.words = words;
        }

        public boolean isPlanning() {
            return this == PLANNING || this == REPLANNING;
        }

        /** Whether its current plan has all approvals, and no order yet. */
        public boolean isApproved() {
            return this == IN_LINE || this == PASSED || this == APPROVED || this == DELAYED;
        }

        boolean isInLine() {
            return this == IN_LINE || this == REPLANNING;
        }

        public String words() {
            return words;
        }
    }
}
