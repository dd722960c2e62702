package dev.holdpoint.attestor;

import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.text.ApproverCommand;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares an approved plan with what other stacks manage and guard now, which may have changed since the controller did. */
final class OtherStacksHold implements ApplyHold {
    private static final Logger LOG = LoggerFactory.getLogger(OtherStacksHold.class);
    private static final Duration RECHECK = Duration.ofMinutes(1);

    private final HeldElsewhere elsewhere;
    private final Clock clock;

    /** The orders, by their change's uid. The names in a plan may be sensitive, so the ledger cannot keep them. */
    private final Map<String, Compared> ordered = new ConcurrentHashMap<>();

    private record Compared(HeldElsewhere.PlanReach reach, Set<String> approvers) {}

    OtherStacksHold(Ports ports) {
        this.elsewhere = new HeldElsewhere(ports);
        this.clock = ports.clock();
    }

    private static Compared compared(AttestorObservation seen) {
        return new Compared(
                HeldElsewhere.PlanReach.of(seen.preview().orElseThrow()),
                seen.votes().flatMap(it -> it.votes().ballot().granted()).stream()
                        .flatMap(it -> it.votes().stream())
                        .map(Vote::person)
                        .collect(Collectors.toSet()));
    }

    @Override
    public Optional<Outcome> check(AttestorObservation seen) {
        return held(seen.context().orElseThrow(), compared(seen));
    }

    @Override
    public PlanApproved withEvidence(AttestorObservation seen, PlanApproved approved) {
        ChangeContext context = seen.context().orElseThrow();
        ordered.keySet().removeIf(context.history()::ended);
        ordered.put(context.uid(), compared(seen));
        return approved;
    }

    @Override
    public Optional<Outcome> beforeRelease(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        Compared plan = ordered.get(context.uid());
        if (plan == null) {
            LOG.warn(
                    "stack={} the attestor has restarted since the order, whose comparison with other stacks is not repeated",
                    context.stack());
            return Optional.empty();
        }
        return held(context, plan);
    }

    private Optional<Outcome> held(ChangeContext context, Compared plan) {
        List<Objection> found = elsewhere.of(
                context,
                plan.reach(),
                stack -> context.settings().roster().content().people().stream()
                        .anyMatch(person -> plan.approvers().contains(person.name()) && person.mayVoteOn(stack)));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<Objection> certain = elsewhere.of(context, plan.reach(), stack -> true);
        return Optional.of(Outcome.awaits(
                certain.isEmpty() ? Actor.APPROVERS : Actor.REQUESTER,
                certain.isEmpty()
                        ? ApproverCommand.OTHER_STACK + found.getFirst()
                        : "approved, and held back: " + certain.getFirst(),
                clock.instant().plus(RECHECK)));
    }
}
