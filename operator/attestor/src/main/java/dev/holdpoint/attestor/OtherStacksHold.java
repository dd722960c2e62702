package dev.holdpoint.attestor;

import dev.holdpoint.attestor.AttestorObservation.Ordered;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.derive.Preview;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Compares an approved plan with what other stacks manage and guard now, which may have changed since the controller did. */
final class OtherStacksHold implements ApplyHold {
    private static final Duration RECHECK = Duration.ofMinutes(1);

    private final HeldElsewhere elsewhere;
    private final OrderPreviews previews;
    private final Clock clock;

    /** The orders, by their change's uid. The names in a plan may be sensitive, so the ledger cannot keep them. */
    private final Map<String, HeldElsewhere.PlanReach> ordered = new ConcurrentHashMap<>();

    OtherStacksHold(Ports ports, OrderPreviews previews) {
        this.elsewhere = new HeldElsewhere();
        this.previews = previews;
        this.clock = ports.clock();
    }

    @Override
    public Optional<Outcome> check(Rendered seen) {
        return held(
                seen.context(),
                HeldElsewhere.PlanReach.of(seen.preview()),
                seen.votes().votes().ballot().granted().stream()
                        .flatMap(it -> it.votes().stream())
                        .map(Vote::person)
                        .toList());
    }

    @Override
    public PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        ChangeContext context = seen.context();
        ordered.keySet().removeIf(context.history()::ended);
        ordered.put(context.uid(), HeldElsewhere.PlanReach.of(seen.preview()));
        return approved;
    }

    @Override
    public Optional<Outcome> beforeRelease(Ordered seen) {
        ChangeContext context = seen.context();
        PlanApproved order = seen.approved();
        if (!ordered.containsKey(context.uid())) {
            if (!elsewhere.mayObject(context, mayImport(context, order))) {
                return Optional.empty();
            }
            Optional<Preview> preview = previews.find(seen);
            if (preview.isEmpty()) {
                return Optional.of(previews.render(seen));
            }
            ordered.put(context.uid(), HeldElsewhere.PlanReach.of(preview.get()));
        }
        return held(context, ordered.get(context.uid()), order.ballot().approvers());
    }

    private static boolean mayImport(ChangeContext context, PlanApproved order) {
        return ChangeOperation.of(context.change()).storesState()
                || order.effects()
                        .map(it -> !it.of(OrderEffects.Kind.IMPORT).isEmpty())
                        .orElse(true);
    }

    private Optional<Outcome> held(ChangeContext context, HeldElsewhere.PlanReach reach, List<String> approvers) {
        List<Objection> found = elsewhere.of(
                context,
                reach,
                stack -> context.settings().roster().content().people().stream()
                        .anyMatch(person -> approvers.contains(person.name()) && person.mayVoteOn(stack)));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<Objection> certain = elsewhere.of(context, reach, stack -> true);
        return Optional.of(Outcome.awaits(
                certain.isEmpty()
                        ? new Hold(
                                "waiting for an approver of another stack: " + found.getFirst(),
                                Actor.APPROVERS,
                                WaitReason.OTHER_APPROVER)
                        : new Hold(
                                "approved, and held back: " + certain.getFirst(),
                                Actor.REQUESTER,
                                WaitReason.OTHER_STACK),
                clock.instant().plus(RECHECK)));
    }
}
