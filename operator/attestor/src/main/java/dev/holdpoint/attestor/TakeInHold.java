package dev.holdpoint.attestor;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * After a take-in, lets only the pull request with the outside edits apply. Any other plan lacks those edits, and would undo
 * them. Imports and restores apply no configuration, and pass.
 */
record TakeInHold(Forges forges, Clock clock) implements ApplyHold {
    @Override
    public Optional<Outcome> check(Rendered seen) {
        ChangeContext context = seen.context();
        Set<Long> awaited = new TakeIns(context.history()).awaited(context.stack());
        if (ChangeOperation.of(context.change()).storesState()
                || ChangeGroup.pullRequest(context.change())
                        .filter(awaited::contains)
                        .isPresent()) {
            return Optional.empty();
        }
        List<String> unmerged = unmerged(forges, context, awaited);
        if (unmerged.isEmpty()) {
            return Optional.empty();
        }
        String resume = CommandText.resume(context.stack());
        return Optional.of(Outcome.awaits(
                new Hold(
                        "approved, and held: " + context.stack()
                                + " was changed outside Holdpoint, and this plan may undo that. Approve "
                                + String.join(" and ", unmerged)
                                + " with the outside edits first." + revertAdvice(seen)
                                + " If those edits are not wanted, an approver runs `"
                                + resume + "`",
                        Actor.PLATFORM,
                        WaitReason.TAKE_IN.cause().endedBy(resume)),
                clock.instant().plus(RequeueIntervals.IDLE)));
    }

    /** Names those of the awaited pull requests that are not merged. */
    static List<String> unmerged(Forges forges, ChangeContext context, Set<Long> awaited) {
        return awaited.stream()
                .filter(number -> !isMerged(forges, context, number))
                .map(number -> "pull request " + number)
                .toList();
    }

    /** The awaited pull request has the base branch's rejected edit too, and this change may be the revert that would free it. */
    private static String revertAdvice(Rendered seen) {
        return seen.votes().rejections().awaitsRevert().get()
                ? " If a rejected edit of the base branch blocks that pull request, add the revert to it; its comment has the commands."
                : "";
    }

    /** The ledger has no entry for a pull request that a person merged. */
    private static boolean isMerged(Forges forges, ChangeContext context, long number) {
        return context.settings().hasForge()
                && forges.of(context.settings().repository())
                        .get(number)
                        .filter(pull -> pull.state() == PullRequestState.Merged)
                        .filter(pull -> pull.base()
                                .equals(context.settings().repository().getSpec().baseBranch))
                        .isPresent();
    }
}
