package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import java.util.Optional;

/**
 * The facts that the attestor decides on in one reconcile. Each phase has a record with only the facts that it reads. The
 * attestor reads Git, the plan bytes and the settings itself, and copies nothing that the controller wrote.
 */
public sealed interface AttestSnapshot {

    /** The phase in the change's status. */
    FlowPhase phase();

    /** No plan awaits approval yet. {@code granted} means that an earlier round's grant still exists. */
    record Early(FlowPhase phase, boolean granted) implements AttestSnapshot {}

    /** The stack's settings are not in force. {@code stop} is present if an apply can be stopped all the same. */
    record Unverified(FlowPhase phase, UnverifiedSettings settings, Optional<StopView> stop)
            implements AttestSnapshot {}

    /** @param unrecorded whether the ledger still lacks the refusal */
    record Refused(boolean granted, boolean unrecorded) implements AttestSnapshot {
        @Override
        public FlowPhase phase() {
            return FlowPhase.REFUSED;
        }
    }

    /** AwaitingApproval or Rejected. A rejected round is still counted, because people can overrule the rejection. */
    sealed interface Counting extends AttestSnapshot {
        OpenRound round();

        @Override
        default FlowPhase phase() {
            return round().phase();
        }
    }

    /** @param granted whether the grant exists in the cluster */
    record OpenRound(FlowPhase phase, StackMode mode, boolean granted) {}

    /** A round whose approvals and rejections were counted. */
    sealed interface Counted extends Counting {
        Count count();
    }

    /**
     * @param unrecorded how many approvals and rejections are not in the ledger yet
     * @param others earlier rejections, and the stack's line
     */
    record Count(int unrecorded, BallotView ballot, RoundView others) {}

    /** The round is over, and nothing is left to count its approvals against. */
    record Uncountable(OpenRound round, String why) implements Counting {}

    /** The branch with the published review no longer exists. */
    record BranchGone(OpenRound round) implements Counting {}

    /** The inputs, the settings or the state have changed since the plan was made. */
    record Outdated(OpenRound round, String why, Count count) implements Counted {}

    /** The plan is current, and the attestor's own {@code render} run has not delivered it yet. */
    record Unrendered(OpenRound round, Run render) implements Counting {}

    /**
     * The plan is current, and the attestor has derived its review. Only such a round gets an order.
     *
     * @param preview how the published review compares with the attestor's
     * @param order the number that the ledger gave to this approval
     * @param groupHold why the other stacks that are planned together with this one delay its order
     */
    record Rendered(
            OpenRound round,
            PreviewCheck preview,
            Count count,
            Optional<Long> order,
            LazyFact<Optional<Hold>> groupHold)
            implements Counted {}

    /** The status says Approved, but the ledger has no order. {@code endRecorded} means that the ledger has ended the change. */
    record Unordered(boolean endRecorded) implements AttestSnapshot {
        @Override
        public FlowPhase phase() {
            return FlowPhase.APPROVED;
        }
    }

    /**
     * Approved, with an order whose pod has not reported the state lock yet.
     *
     * @param unrecorded how many approvals and rejections arrived after the order and are not in the ledger yet
     * @param intent the pod that the ledger lets claim the order
     * @param heldBack why that pod may not take the lock
     * @param rejected names the rejections for which that pod stops
     */
    record Ordered(
            long order,
            StackMode mode,
            boolean withdrawn,
            int unrecorded,
            ApplyRun apply,
            Optional<String> intent,
            Optional<Hold> heldBack,
            Optional<String> rejected,
            StopView stop)
            implements AttestSnapshot {
        @Override
        public FlowPhase phase() {
            return FlowPhase.APPROVED;
        }
    }

    /** The apply pod has reported the state lock. {@code endRecorded} means that the ledger has ended the change. */
    record Applying(Optional<Long> order, boolean endRecorded, boolean granted, ApplyRun apply, StopView stop)
            implements AttestSnapshot {
        @Override
        public FlowPhase phase() {
            return FlowPhase.APPLYING;
        }
    }

    /**
     * @param recorded whether the ledger records the end
     * @param mergedSeen whether the edits are on the base branch; also true after a partial apply, which merges nothing
     * @param unmerged whether the stack still waits for this order's merge
     */
    record Ended(
            FlowPhase phase,
            int round,
            Optional<Long> order,
            boolean granted,
            ApplyRun apply,
            boolean recorded,
            boolean mergedSeen,
            boolean unmerged)
            implements AttestSnapshot {}
}
