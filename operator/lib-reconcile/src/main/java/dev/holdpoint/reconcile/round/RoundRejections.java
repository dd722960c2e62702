package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.RejectionRules;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.List;

/**
 * What the rejections in the ledger mean for one round.
 *
 * @param named those that the round's comment and status name
 * @param any whether anybody ever rejected its pull request, an earlier revision, or an edit that it contains
 * @param due the lifts that the ledger lacks
 * @param resources those of the round's plan
 * @param awaitsRevert whether the base branch has a rejected edit that the stack has not applied
 */
public record RoundRejections(
        List<Rejection> named,
        boolean any,
        List<RejectionLifted> due,
        LazyFact<PlannedResources> resources,
        LazyFact<Boolean> awaitsRevert) {
    public static final RoundRejections NONE = new RoundRejections(
            List.of(), false, List.of(), new LazyFact<>(() -> PlannedResources.NONE), new LazyFact<>(() -> false));

    static RoundRejections of(
            ChangeContext context, VoteContext poll, RevisionChain chain, ReviewAnswers clicks, Instant now) {
        LazyFact<PlannedResources> resources = new LazyFact<>(() -> RoundScopes.resources(context, poll));
        RejectionRules rules = new RejectionRules(
                new Rejections(context.history().proven()),
                poll,
                chain,
                resources::get,
                new BaseEdits(context, poll.template().subject().changeCommit()),
                context.settings().roster());
        return new RoundRejections(
                rules.concerning(now),
                rules.wasRejected(),
                rules.due(clicks),
                resources,
                new LazyFact<>(rules::awaitsRevert));
    }

    /** The people whose rejection blocks the round. */
    public List<String> blockers() {
        return named.stream()
                .filter(Rejection::blocks)
                .map(Rejection::person)
                .distinct()
                .toList();
    }
}
