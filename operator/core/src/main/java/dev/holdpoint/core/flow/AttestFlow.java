package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.AttestSnapshot.Counted;
import dev.holdpoint.core.flow.AttestSnapshot.Counting;
import dev.holdpoint.core.flow.AttestSnapshot.Ended;
import dev.holdpoint.core.flow.AttestSnapshot.Outdated;
import dev.holdpoint.core.flow.AttestSnapshot.Rendered;
import dev.holdpoint.core.flow.AttestSnapshot.Unverified;
import java.util.Optional;

/**
 * The attestor's state machine. It trusts nothing that the controller wrote: a change is approved only after the
 * attestor's own derivation gave the same bytes and the ledger has numbered the order.
 */
public final class AttestFlow {
    static final String OBSERVES = "the stack only observes, so no approval counts and nothing is applied";

    private AttestFlow() {}

    /** Decides the one next step. */
    public static FlowDecision<AttestStep> decide(AttestSnapshot seen) {
        return switch (seen) {
            case AttestSnapshot.Early early ->
                early.granted() ? dropGrant() : waits("nothing to attest yet", Actor.HOLDPOINT);
            case Unverified unverified -> unverified(unverified);
            case AttestSnapshot.Refused refused -> refused(refused);
            case Counting counting -> counting(counting);
            case AttestSnapshot.Unordered unordered -> OrderFlow.unordered(unordered);
            case AttestSnapshot.Ordered ordered -> OrderFlow.ordered(ordered);
            case AttestSnapshot.Applying applying -> OrderFlow.applying(applying);
            case Ended ended -> ended(ended);
        };
    }

    /** A grant is valid for one round. */
    private static FlowDecision<AttestStep> dropGrant() {
        return decision(
                new AttestStep.DropGrant(), "the round is over; revoking its permission to apply", Actor.HOLDPOINT);
    }

    private static FlowDecision<AttestStep> unverified(Unverified seen) {
        String situation = switch (seen.phase()) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED, AWAITING_APPROVAL, REJECTED -> "";
            case REFUSED -> "refused, and cannot be recorded: ";
            case APPROVED -> "approved, but its progress cannot be read: ";
            case APPLYING -> "applying, but its progress cannot be read: ";
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED -> "ended, and cannot be recorded: ";
        };
        FlowDecision<AttestStep> wait =
                waits(situation + seen.settings().why(), Actor.PLATFORM).on(WaitReason.SETTINGS);
        return seen.stop().flatMap(stop -> OrderFlow.stopStep(stop, true)).orElse(wait);
    }

    private static FlowDecision<AttestStep> refused(AttestSnapshot.Refused seen) {
        if (seen.granted()) {
            return dropGrant();
        }
        return seen.unrecorded()
                ? decision(new AttestStep.RecordRefusal(), "refused; recorded in the ledger", Actor.HOLDPOINT)
                : waits("refused; the requester must correct the change", Actor.REQUESTER);
    }

    private static FlowDecision<AttestStep> counting(Counting seen) {
        if (seen.phase() == FlowPhase.REJECTED && seen.round().granted()) {
            return dropGrant();
        }
        if (seen.round().mode() == StackMode.OBSERVE) {
            return waits(OBSERVES, Actor.HOLDPOINT);
        }
        return switch (seen) {
            case AttestSnapshot.Uncountable over -> waits(over.why(), Actor.HOLDPOINT);
            case AttestSnapshot.BranchGone gone -> gone(gone);
            case Outdated outdated -> outdated(outdated);
            case AttestSnapshot.Unrendered unrendered -> rendering(unrendered.render());
            case Rendered rendered ->
                switch (rendered.preview()) {
                    case PreviewCheck.Differs differs -> alarm(differs.what());
                    case PreviewCheck.Same same -> verified(rendered);
                };
        };
    }

    /** An outdated round gets no order. Its decisions still count: for a rejection, and for a place in the line. */
    private static FlowDecision<AttestStep> outdated(Outdated seen) {
        if (seen.count().unrecorded() > 0) {
            return recordVotes();
        }
        return switch (seen.count().ballot()) {
            case BallotView.Denied denied -> denied(seen, denied);
            case BallotView any
            when seen.phase() == FlowPhase.REJECTED ->
                seen.count().others().everRejected() ? reopen() : waits(seen.why(), Actor.HOLDPOINT);
            case BallotView.Pending pending
            when seen.count().others().ahead().get().isEmpty() -> waits(seen.why(), Actor.HOLDPOINT);
            case BallotView.Pending pending ->
                seen.count().others().approvable()
                        ? waits(
                                ReplanTurn.message(false) + ". An approval of it is kept if the effects stay the same",
                                Actor.APPROVERS)
                        : waits(ReplanTurn.message(false) + ". Approve the new plan then", Actor.HOLDPOINT)
                                .on(WaitReason.OUTDATED_PLAN);
            case BallotView.Granted granted -> inLine(seen);
            case BallotView.Covered covered -> inLine(seen);
        };
    }

    private static FlowDecision<AttestStep> inLine(Outdated seen) {
        return waits(ReplanTurn.message(true), Actor.HOLDPOINT)
                .on(ReplanTurn.cause(true, seen.count().others().ahead()));
    }

    private static FlowDecision<AttestStep> recordVotes() {
        return decision(new AttestStep.RecordVotes(), "recording new approvals and rejections", Actor.HOLDPOINT);
    }

    private static FlowDecision<AttestStep> reopen() {
        return decision(new AttestStep.MarkReopened(), "the rejection has ended", Actor.HOLDPOINT);
    }

    /** Both roles derive the same from the same; whoever could make them differ writes in the operator's name. */
    private static FlowDecision<AttestStep> alarm(String saw) {
        String what =
                saw + "; do not vote on it, withdraw the change, and find out who else can use the operator's key or"
                        + " account";
        return decision(new AttestStep.Alarm(what), "alarm: " + what, Actor.PLATFORM)
                .on(WaitReason.ALARM);
    }

    /** A reject is not undone by deleting what was rejected, so no new round begins then. */
    private static FlowDecision<AttestStep> gone(AttestSnapshot.BranchGone seen) {
        return seen.phase() == FlowPhase.REJECTED
                ? waits("rejected, and its branch is gone; open a new change", Actor.REQUESTER)
                : waits("its branch is gone; a new round begins", Actor.HOLDPOINT);
    }

    /** The next step towards the attestor's own rendering of a plan. */
    public static FlowDecision<AttestStep> rendering(Run render) {
        return switch (render) {
            case Run.NotStarted not ->
                decision(
                        new AttestStep.StartRender(not.nextAttempt()),
                        "the attestor is rendering the plan to verify the review",
                        Actor.HOLDPOINT);
            case Run.Queued queued ->
                queued.waiting(
                        new AttestStep.Wait(),
                        WaitReason.RENDER_POD,
                        "the attestor's render run",
                        "the attestor is rendering the plan to verify the review");
            case Run.Running running ->
                waits("the attestor is rendering the plan to verify the review", Actor.HOLDPOINT);
            case Run.Delivered delivered -> waits("the attestor is verifying the review", Actor.HOLDPOINT);
            case Run.Rejected rejected -> alarm("the attestor's render run refused the plan");
            case Run.Vanished vanished ->
                decision(
                        new AttestStep.StartRender(vanished.attempt() + 1),
                        "the attestor's render run is tried again",
                        Actor.HOLDPOINT);
            case Run.Resting resting -> waits("the attestor's render run " + resting.words(), Actor.PLATFORM);
            case Run.Stalled stalled ->
                waits("the attestor's render run cannot work: " + stalled.why(), Actor.PLATFORM);
        };
    }

    private static FlowDecision<AttestStep> verified(Rendered seen) {
        if (seen.count().unrecorded() > 0) {
            return recordVotes();
        }
        return switch (seen.count().ballot()) {
            case BallotView.Denied denied -> denied(seen, denied);
            case BallotView any
            when seen.phase() == FlowPhase.REJECTED && seen.count().others().everRejected() -> reopen();
            case BallotView.Pending pending ->
                waits("waiting for approvals: " + pending.counted() + " of " + pending.required(), Actor.APPROVERS);
            case BallotView.Granted granted -> granting(seen, "approved");
            case BallotView.Covered(var by) -> granting(seen, "covered by " + by);
        };
    }

    private static FlowDecision<AttestStep> denied(Counted seen, BallotView.Denied denied) {
        if (seen.phase() != FlowPhase.REJECTED) {
            return decision(new AttestStep.MarkRejected(), "rejected by " + denied.by(), Actor.REQUESTER)
                    .on(WaitReason.REJECTION);
        }
        if (denied.lapsed()) {
            return decision(
                    new AttestStep.MarkOverruled(),
                    "rejected by " + denied.by() + ", who left the roster; a new round begins",
                    Actor.HOLDPOINT);
        }
        return denied.overruledBy().isEmpty()
                ? waits("rejected by " + denied.by(), Actor.REQUESTER).on(WaitReason.REJECTION)
                : decision(
                        new AttestStep.MarkOverruled(),
                        "rejected by " + denied.by() + ", overruled by " + denied.overruledBy()
                                + "; a new round begins",
                        Actor.HOLDPOINT);
    }

    /** @param why nobody is waited for */
    private static FlowDecision<AttestStep> granting(Rendered seen, String why) {
        if (seen.phase() == FlowPhase.REJECTED) {
            return waits("rejected, but the ledger no longer contains the rejection", Actor.PLATFORM);
        }
        Optional<Long> order = seen.order();
        if (order.isEmpty()) {
            Optional<Hold> group = seen.groupHold().get();
            Optional<String> ahead =
                    group.filter(hold -> hold.next() != Actor.HOLDPOINT).isPresent()
                            ? Optional.empty()
                            : seen.count().others().ahead().get();
            return ahead.map(first -> decision(
                                    new AttestStep.AwaitLine(),
                                    "approved, and in line: " + first + " goes first",
                                    Actor.HOLDPOINT)
                            .on(WaitReason.LINE.cause().behind(first)))
                    .or(() -> group.map(hold -> hold.decision(new AttestStep.Wait())))
                    .orElseGet(() -> decision(
                                    new AttestStep.NumberOrder(),
                                    why + "; recording the apply order in the ledger",
                                    Actor.HOLDPOINT)
                            .on(WaitReason.ORDER));
        }
        if (!seen.round().granted()) {
            return decision(
                            new AttestStep.WriteGrant(order.get()),
                            why + "; granting permission to apply",
                            Actor.HOLDPOINT)
                    .on(WaitReason.ORDER);
        }
        return decision(new AttestStep.MarkApproved(order.get()), why + " as order " + order.get(), Actor.HOLDPOINT)
                .on(WaitReason.ORDER);
    }

    private static FlowDecision<AttestStep> ended(Ended seen) {
        if (seen.apply() instanceof ApplyRun.Finished finished) {
            return OrderFlow.remove(finished);
        }
        if (seen.apply() instanceof ApplyRun.Stuck stuck && !stuck.podUid().isEmpty()) {
            return OrderFlow.stuck(stuck);
        }
        if (seen.granted()) {
            return decision(new AttestStep.DropGrant(), "ended; revoking its permission to apply", Actor.HOLDPOINT);
        }
        // A run that died before it gave the lock back could not mark itself unmerged: the held lock stands for it.
        if (seen.phase() == FlowPhase.APPLIED && !seen.mergedSeen()) {
            return waits("applied; waiting for the merge", Actor.HOLDPOINT);
        }
        if (seen.apply() instanceof ApplyRun.Gone gone && gone.holdsLock()) {
            return OrderFlow.free(gone);
        }
        if (!seen.recorded()) {
            return decision(new AttestStep.RecordEnd(), "ended; recorded in the ledger", Actor.HOLDPOINT);
        }
        if (seen.unmerged()) {
            return decision(
                    new AttestStep.ClearUnmerged(), "merged; the stack is free for the next change", Actor.HOLDPOINT);
        }
        return waits("ended", Actor.NOBODY);
    }

    static FlowDecision<AttestStep> waits(String because, Actor next) {
        return decision(new AttestStep.Wait(), because, next);
    }

    static FlowDecision<AttestStep> decision(AttestStep step, String because, Actor next) {
        return new FlowDecision<>(step, because, next);
    }
}
