package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.change.Requested;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The facts that the controller decides on in one reconcile, read from their sources and never from memory. A missing
 * result means that an earlier phase is not finished.
 *
 * @param stage the phase in the change's status
 * @param round the current round, from 1
 * @param withdrawal the requester's reason, if the change was withdrawn
 * @param supersededBy the newer change that names this one, when there is one
 * @param failure how the apply run ended, if it failed
 * @param expires when the change ends, decided or not, unless it was applied
 * @param settings whether the settings are in force
 * @param source the edits and the branch
 * @param requested how the change was requested
 * @param partial whether the plan has targets or only refreshes, so that the edits are not merged
 * @param basis whether the inputs of the round's plan are still current
 * @param plan the plan run
 * @param render the render run
 * @param rendersBefore how many other changes have a render run under way, or may start one before this change because
 *     their plan run began no later; counts only the controller's runs
 * @param judgement the verdict
 * @param previewed whether the branch's head is the signed preview commit of exactly this plan
 * @param reported whether the status has the plan of this round
 * @param lane whether the stack is free: for this change's order once it is approved, and for a plan before that
 * @param stateImport whether the stack's existing state must be imported before this change is planned
 * @param apply the apply run
 * @param merged whether the edits are on the base branch
 * @param cleaned whether the branch and tags are deleted
 * @param recorded whether the ledger records the end of this change
 * @param rejected whether the ledger has decisions on this round, which is in Planning only if a rejection was overruled
 * @param unrecordedRefusal whether the round was refused and the ledger does not record that yet
 * @param pullRequestUnread whether the repository has a forge and the pull request is missing or cannot be read
 * @param pullRequestOpen whether the pull request is open
 * @param split the member changes, if the edits affect several stacks
 * @param group the stacks that are planned together with this one; no members if it is planned alone
 * @param missingPermission why the commit may not be planned yet; empty if it needs no permission or has it
 * @param unplannedMembers the other stacks of a split change that have no plan yet, if this change's commit is on no branch
 * @param turn the change's turn in the plan queue
 * @param mode whether the stack only observes
 * @param draft whether the change is a draft
 * @param predatesGap whether the signers have continued after lost ledger entries since the change was created
 * @param replan when an outdated plan is made again
 * @param groupQueuedUntil when the last of the group's apply pods got its node, or now if one waits for room
 */
public record ControllerSnapshot(
        FlowPhase stage,
        int round,
        Optional<String> withdrawal,
        Optional<String> supersededBy,
        Optional<String> failure,
        Optional<Instant> expires,
        SettingsStanding settings,
        SourceStatus source,
        Requested requested,
        boolean partial,
        Basis basis,
        Run plan,
        Run render,
        int rendersBefore,
        Judgement judgement,
        boolean previewed,
        boolean reported,
        QueuePosition lane,
        ImportStatus stateImport,
        ApplyRun apply,
        boolean merged,
        boolean cleaned,
        boolean recorded,
        boolean rejected,
        boolean unrecordedRefusal,
        boolean pullRequestUnread,
        boolean pullRequestOpen,
        SplitView split,
        LazyFact<GroupFlow> group,
        LazyFact<Optional<Hold>> missingPermission,
        LazyFact<List<String>> unplannedMembers,
        QueueTurn turn,
        StackMode mode,
        DraftState draft,
        boolean predatesGap,
        ReplanTurn replan,
        LazyFact<Optional<Instant>> groupQueuedUntil) {}
