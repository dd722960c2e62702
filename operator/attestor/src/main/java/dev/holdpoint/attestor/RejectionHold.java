package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.Decided;
import dev.holdpoint.core.ledger.OrderReleases;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.round.LateRejections;
import dev.holdpoint.reconcile.round.RoundJudge;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds a plan while another stack or an earlier revision of its pull request has a rejection that is not in the ledger yet. Each change
 * records its own, a moment later.
 */
record RejectionHold(Changes changes, RoundJudge judge, ReviewReader reviews, Clock clock) implements ApplyHold {
    private static final Duration RECHECK = Duration.ofSeconds(5);

    @Override
    public Optional<Outcome> check(Rendered seen) {
        return unrecorded(seen.context());
    }

    private Optional<Outcome> unrecorded(ChangeContext context) {
        List<InfrastructureChange> others = Stream.concat(
                        ChangeGroup.of(context.change(), changes).changes().stream(),
                        judge.chain(context).changes().stream()
                                .flatMap(name -> ChangeId.parse(name).stream())
                                .filter(id ->
                                        !context.refs().below(RefNames.tags(id)).isEmpty())
                                .flatMap(id -> changes.find(id.namespace(), id.name()).stream()))
                .filter(other -> !other.getMetadata().getUid().equals(context.uid())
                        && !context.history().ended(other.getMetadata().getUid()))
                .toList();
        return others.stream()
                .flatMap(other -> signed(context, other))
                .findFirst()
                .or(() -> clicked(context, others))
                .map(what -> Outcome.awaits(
                        new Hold(
                                "approved, and not applied until " + what + " is recorded",
                                Actor.HOLDPOINT,
                                WaitReason.ORDER),
                        clock.instant().plus(RECHECK)));
    }

    @Override
    public Optional<Outcome> beforeRelease(Ordered seen) {
        Optional<Long> own = ChangeGroup.pullRequest(seen.change());
        // The apply pod stops for a rejection of its own pull request or of an edit in its plan. It knows no earlier
        // revision beyond that.
        return seen.late().stream()
                .flatMap(count -> count.rejections().named().stream())
                .filter(it -> it.blocks()
                        && !it.followed()
                        && !it.poll()
                                .template()
                                .subject()
                                .uid()
                                .equals(seen.change().getMetadata().getUid())
                        && (own.isEmpty() || !it.pullRequest().equals(own)))
                .findFirst()
                .map(it -> Outcome.awaits(
                        new Hold(
                                "approved, and held back: " + it.person() + " rejected the earlier revision "
                                        + it.poll().template().subject().id(),
                                Actor.REQUESTER,
                                WaitReason.REJECTION),
                        clock.instant().plus(RECHECK)))
                .or(() -> unrecorded(seen.context()));
    }

    /** A change records a late tag only at its end, which for an applied stack waits for the others. */
    private Stream<String> signed(ChangeContext context, InfrastructureChange other) {
        return isReleased(context, other) || other.getStatus() == null || other.getStatus().plan == null
                ? Stream.empty()
                : LateRejections.atEnd(context.with(other), List.of(), clock.instant()).stream()
                        .flatMap(fact -> fact instanceof Decided it && it.decision() == Decision.REJECT
                                ? Stream.of("the rejection by " + it.person())
                                : Stream.empty());
    }

    /** A review counts only for the stacks that its reviewer may approve, which may not include this one. */
    private Optional<String> clicked(ChangeContext context, List<InfrastructureChange> others) {
        List<String> stacks = others.stream()
                .filter(other -> !isReleased(context, other)
                        && !ChangeObservation.of(other).hasEnded())
                .map(ChangeGroup::stack)
                .toList();
        return ForgeReview.latest(stacks.isEmpty() ? List.of() : reviews.unbound(context)).stream()
                .filter(review -> review.decision() == Decision.REJECT
                        && new Rejections(context.history().proven())
                                .entryOf(review)
                                .isEmpty())
                .flatMap(review -> context.settings().roster().holderOf(review.account()).stream())
                .filter(person -> stacks.stream().anyMatch(person::mayVoteOn))
                .map(person -> "the rejection by " + person.name())
                .findFirst();
    }

    private static boolean isReleased(ChangeContext context, InfrastructureChange other) {
        return OrderReleases.of(context.history(), other.getMetadata().getUid()).isPresent();
    }
}
