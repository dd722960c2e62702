package dev.holdpoint.core.flow.simulation;

import static dev.holdpoint.core.flow.simulation.World.fact;

import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.pullrequest.IntakeFlow;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Origin;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import java.util.List;
import java.util.Optional;

/** Observes and performs for the intake of one pull request. Its stacks are planned one after another. */
final class IntakeModel {
    private final World world;
    private final MemoryForge.Pull pull;
    private final MemoryForge.Commit head;
    private final List<MemoryForge.Edit> pending;
    private final Optional<String> stack;
    private final Optional<Change> latest;
    private final int commands;

    IntakeModel(World world, MemoryForge.Pull pull) {
        this.world = world;
        this.pull = pull;
        this.head = pull.head;
        this.pending = world.forge.pending(head);
        this.stack = World.STACKS.stream()
                .filter(it -> !World.of(it, pending).isEmpty())
                .findFirst();
        this.latest = world.latest(pull);
        this.commands = pull.commands.size();
    }

    void examine() {
        if (!world.forge.activity.remove(pull.number)) {
            return;
        }
        IntakeSnapshot seen = new IntakeSnapshot(
                pull.state,
                pull.own ? new Origin.Change() : new Origin.Author(),
                false,
                fact(
                        stack.isEmpty()
                                ? new Edits.NoStack(false, false)
                                : new Edits.Stacks(
                                        1,
                                        false,
                                        fact(latest.map(it -> it.stack).equals(stack)),
                                        fact(Optional.empty()),
                                        fact(Optional.empty()))),
                fact(latest.map(it -> new IntakeSnapshot.Latest(
                        false,
                        it.isIn(head),
                        it.phase == FlowPhase.APPLYING || (it.phase == FlowPhase.APPLIED && it.updatesPull()),
                        it.isShown() && (it.phase != FlowPhase.APPLIED || it.partial),
                        it.withdrawal.stream().toList(),
                        IntakeSnapshot.Drafts.NONE))),
                fact(
                        commands > latest.map(it -> it.commands).orElse(0)
                                ? Optional.of(pull.commands.getLast())
                                : Optional.empty()));
        try {
            Replies.run(
                    steps -> IntakeFlow.decide(seen, steps),
                    (IntakeStep step) ->
                            world.step("pull " + pull.number + " at " + head.id(), step, () -> perform(step)),
                    IntakeStep.Done.class);
        } catch (World.Interruption e) {
            world.forge.activity.add(pull.number);
            throw e;
        }
    }

    private Reply perform(IntakeStep step) {
        switch (step) {
            case IntakeStep.CreateChanges(var byCommand) ->
                create(byCommand && pull.commands.get(commands - 1).scoped());
            case IntakeStep.Withdraw(var reason) ->
                latest.filter(Change::isBeforeApply).ifPresent(it -> it.withdraw(reason));
            case IntakeStep.SetStatus status -> world.forge.statuses.put(head, status.status());
            case IntakeStep.Action action
            when action == IntakeStep.Action.REPEAT_STATUS -> world.forge.statuses.put(head, IntakeStep.Status.FAILURE);
            default -> {}
        }
        return Reply.DONE;
    }

    private void create(boolean partial) {
        List<Change> open = world.changes.stream()
                .filter(it -> pull.equals(it.pull) && it.isBeforeApply())
                .toList();
        Change change = world.create(stack.orElseThrow(), World.of(stack.orElseThrow(), pending));
        change.pull = pull;
        change.source = head.source();
        change.commands = commands;
        change.partial = partial;
        for (Change older : open) {
            older.successor = older.successor == null && older.stack.equals(change.stack) ? change : older.successor;
            if (older.successor == null || older.phase == FlowPhase.APPROVED) {
                older.withdraw(WithdrawalReason.Cause.PLANNED_AGAIN);
            }
        }
    }
}
