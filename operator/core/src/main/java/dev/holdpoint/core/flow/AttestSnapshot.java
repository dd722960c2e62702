package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import java.util.Optional;

/**
 * The facts that the attestor decides on in one reconcile. It reads Git, the plan bytes and the settings itself;
 * nothing is copied from what the controller wrote.
 *
 * @param stage the phase in the change's status
 * @param round the current round
 * @param withdrawn whether the change was withdrawn
 * @param settings whether the settings are in force
 * @param render the attestor's own render run
 * @param derived how the published preview compares with its own derivation
 * @param basis whether the inputs of the round's plan are still current
 * @param unrecorded how many votes of this round are not in the ledger yet
 * @param ballot the vote count
 * @param heldBack why the pod of an approved plan may not take the lock; empty if nothing delays it
 * @param order the number that the ledger gave to this approval
 * @param granted whether the grant exists in the cluster
 * @param apply the apply run of the order
 * @param intent the pod that the ledger lets claim the order
 * @param endRecorded whether the ledger records the end
 * @param unrecordedRefusal whether the round was refused and the ledger does not record that yet
 * @param mergedSeen whether the edits are on the base branch, seen in Git; also true after a partial apply, which merges nothing
 * @param unmerged whether the stack still waits for this order's merge
 * @param groupHold why the other stacks that are planned together with this one delay its order
 * @param stop whether a person has stopped the apply
 * @param mode whether the stack only observes
 * @param others earlier rejections, and the stack's line
 */
public record AttestSnapshot(
        FlowPhase stage,
        int round,
        boolean withdrawn,
        SettingsStanding settings,
        Run render,
        PreviewCheck derived,
        Basis basis,
        int unrecorded,
        BallotView ballot,
        Optional<Hold> heldBack,
        Optional<Long> order,
        boolean granted,
        ApplyRun apply,
        Optional<String> intent,
        boolean endRecorded,
        boolean unrecordedRefusal,
        boolean mergedSeen,
        boolean unmerged,
        LazyFact<Optional<Hold>> groupHold,
        StopView stop,
        StackMode mode,
        RoundView others) {}
