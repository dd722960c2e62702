package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.RejectionLifts;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.List;

/**
 * What the rejections in the ledger mean for one round.
 *
 * @param named those that the round's comment and status name
 * @param any whether anybody ever rejected its pull request or an earlier revision
 * @param due the lifts that the ledger lacks
 * @param resources those of the round's plan
 */
public record RoundRejections(
        List<Rejection> named, boolean any, List<RejectionLifted> due, LazyFact<PlannedResources> resources) {
    public static final RoundRejections NONE =
            new RoundRejections(List.of(), false, List.of(), new LazyFact<>(() -> PlannedResources.NONE));

    static RoundRejections of(
            ChangeContext context, VoteContext poll, RevisionChain chain, ReviewAnswers clicks, Instant now) {
        Rejections rejections = new Rejections(context.history().proven());
        Roster roster = context.settings().roster();
        LazyFact<PlannedResources> resources = new LazyFact<>(() -> RoundScopes.resources(context, poll));
        return new RoundRejections(
                rejections.concerning(poll, chain, resources::get, roster, now),
                rejections.any(chain),
                RejectionLifts.due(rejections, poll, chain, roster, clicks),
                resources);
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
