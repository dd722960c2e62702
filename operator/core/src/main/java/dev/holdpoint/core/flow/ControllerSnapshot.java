package dev.holdpoint.core.flow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The facts that the controller decides on in one reconcile. Each phase has a record with only the facts that it reads. */
public sealed interface ControllerSnapshot {
    CommonFacts change();

    /** A change that needs a turn in the plan queue. Its plan also waits while another apply blocks {@code stackQueue}. */
    sealed interface Unplanned extends ControllerSnapshot {
        QueuePosition stackQueue();

        QueueTurn turn();
    }

    /** A change in a round, which ends when its edits ({@code source}) or its plan's inputs ({@code basis}) change. */
    sealed interface InRound extends ControllerSnapshot {
        SourceStatus source();

        Basis basis();
    }

    /** The change has no status yet. */
    record Arrived(CommonFacts change, QueueTurn turn) implements ControllerSnapshot {}

    /** The change waits in the plan queue. */
    record Queued(CommonFacts change, QueueTurn.Waiting turn) implements ControllerSnapshot {}

    /** The stack's settings are not in force, so neither Git nor the ledger was read. */
    record Unverified(CommonFacts change, UnverifiedSettings settings, Optional<String> failure)
            implements ControllerSnapshot {}

    /** The ledger lost entries since this open change was created, and its commits may be lost too. */
    record PredatesGap(CommonFacts change) implements ControllerSnapshot {}

    /** Pending or Open. {@code plan} is the first plan run, which is read only until the first push of the branch. */
    record Preparing(
            CommonFacts change,
            SourceStatus source,
            Optional<Run> plan,
            QueuePosition stackQueue,
            LazyFact<ImportStatus> stateImport,
            QueueTurn turn)
            implements Unplanned {}

    /**
     * @param overruled whether the ledger has decisions on this round, which means that a rejection was overruled
     * @param missingPermission why the commit may not be planned yet; empty if it needs no permission or has it
     */
    record Planning(
            CommonFacts change,
            SourceStatus source,
            Basis basis,
            boolean overruled,
            SplitView split,
            QueuePosition stackQueue,
            ImportStatus stateImport,
            LazyFact<Optional<Hold>> missingPermission,
            QueueTurn turn,
            PlanRuns runs,
            Review review)
            implements Unplanned, InRound {}

    /** @param rendersBefore how many other changes have a render run, or may start one before this change */
    record PlanRuns(Run plan, Run render, LazyFact<Integer> rendersBefore) {}

    /**
     * @param published whether the branch's head is the signed preview commit of exactly this plan
     * @param reported whether the status has the plan of this round
     * @param hasPullRequest whether a pull request is open, or is still to be read
     * @param grouped whether other stacks are planned together with this one
     * @param unplannedMembers the other stacks of a split change that have no plan yet, if the commit is on no branch
     */
    record Review(
            Judgement judgement,
            boolean published,
            boolean reported,
            boolean hasPullRequest,
            boolean grouped,
            LazyFact<List<String>> unplannedMembers) {}

    /**
     * @param recorded whether the ledger records the refusal
     * @param editsChanged whether the edits are now refused with other findings than the status shows
     */
    record Refused(
            CommonFacts change,
            SourceStatus source,
            Basis basis,
            ReplanTurn replan,
            boolean recorded,
            boolean editsChanged)
            implements InRound {}

    record Drafted(CommonFacts change, SourceStatus source, Basis basis) implements InRound {}

    record Reviewed(CommonFacts change, SourceStatus source, Basis basis) implements InRound {}

    record AwaitingApproval(CommonFacts change, SourceStatus source, Basis basis, ReplanTurn replan)
            implements InRound {}

    record Rejected(CommonFacts change, SourceStatus source, Basis basis, ReplanTurn replan) implements InRound {}

    /** Approved, without an apply run. {@code pullRequestUnread} means that the forge's pull request is missing or unreadable. */
    record Approved(
            CommonFacts change, SourceStatus source, Basis basis, QueuePosition applyQueue, boolean pullRequestUnread)
            implements InRound {}

    /** Approved, with an apply run. {@code windowClosed} means that the apply window closed while its pod was starting. */
    record ApplyStarted(CommonFacts change, ApplyRun run, boolean windowClosed) implements ControllerSnapshot {}

    /** The apply run has the state lock, and the attestor follows it. */
    record Applying(CommonFacts change) implements ControllerSnapshot {}

    /**
     * @param failure how the apply run ended, if it failed
     * @param mergedByMembers the outcome of a split change whose members are all applied and merged
     * @param merged whether the edits are on the base branch
     * @param recorded whether the ledger records the end
     * @param cleaned whether the branch and tags are deleted
     * @param groupQueuedUntil when the last of the group's apply pods got its node, or now if one waits for room
     */
    record Ended(
            CommonFacts change,
            Optional<String> failure,
            Optional<String> mergedByMembers,
            boolean merged,
            boolean recorded,
            boolean cleaned,
            boolean applyPodRunning,
            boolean pullRequestOpen,
            LazyFact<GroupFlow> group,
            LazyFact<Optional<Instant>> groupQueuedUntil)
            implements ControllerSnapshot {}
}
