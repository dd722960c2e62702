package dev.holdpoint.attestor;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.settings.RecordedStack;
import java.util.Optional;

/**
 * Finds the stacks of a change's group that people have halted. The ledger tells, so a pause counts before any change's status shows it.
 */
final class GroupHalts {
    private final ChangeContext context;
    private final Forges forges;
    private final LazyFact<Boolean> exempt = new LazyFact<>(this::isExempt);
    private final LazyFact<BackendHistory> backends;

    GroupHalts(ChangeContext context, Forges forges) {
        this.context = context;
        this.forges = forges;
        this.backends =
                new LazyFact<>(() -> new BackendHistory(context.history().proven()));
    }

    /** Why the group must not start because of this stack, as a clause that follows "while". */
    Optional<Hold> of(String stack) {
        return pause(stack).or(() -> lostBackend(stack)).or(() -> takeIn(stack)).filter(any -> !exempt.get());
    }

    /**
     * An emergency's pull request ends a wait, and so must not wait for it. A follow-up is split already, and that pull request may need
     * its staging stack to be applied first.
     */
    private boolean isExempt() {
        TakeIns takeIns = new TakeIns(context.history());
        return ChangeGroup.isFollowUp(context.change())
                || ChangeGroup.pullRequest(context.change())
                        .filter(number -> ChangeGroup.stacksOf(context.change()).stream()
                                .anyMatch(stack -> takeIns.awaited(stack).contains(number)))
                        .isPresent();
    }

    private Optional<Hold> pause(String stack) {
        return new Interventions(context.history()).pause(stack).map(pause -> {
            String resume = CommandText.resume(pause.stack());
            return new Hold(
                    stack + " is paused: " + pause.words() + ". An approver continues with `" + resume + "`",
                    Actor.PLATFORM,
                    WaitReason.PAUSE.cause().endedBy(resume));
        });
    }

    private Optional<Hold> lostBackend(String stack) {
        boolean lost = backends.get().isLost(stack)
                && RecordedStack.besides("", context.history().proven()).stream()
                        .anyMatch(it -> it.name().equals(stack) && it.spec().backend != null);
        return Optional.of(new Hold(
                        "the state backend of " + stack
                                + " is unlocked or was written outside Holdpoint. The condition BackendKept in `kubectl describe infrastructurestack "
                                + stack + "` says how to continue",
                        Actor.PLATFORM,
                        WaitReason.BACKEND))
                .filter(any -> lost);
    }

    private Optional<Hold> takeIn(String stack) {
        String resume = CommandText.resume(stack);
        return Optional.of(TakeInHold.unmerged(forges, context, new TakeIns(context.history()).awaited(stack)))
                .filter(unmerged -> !unmerged.isEmpty())
                .map(unmerged -> new Hold(
                        stack + " waits for the edits of an emergency. Approve " + String.join(" and ", unmerged)
                                + " first. If those edits are not wanted, an approver runs `" + resume + "`",
                        Actor.PLATFORM,
                        WaitReason.TAKE_IN.cause().endedBy(resume)));
    }
}
