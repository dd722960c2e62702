package dev.holdpoint.attestor;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.LateRejections;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundScopes;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the rejections and withdrawals that arrived as a change ended. Its end deletes its tags, and its pull request may be closed. */
record EndingDecisions(RoundJudge judge, ReviewReader reviews) {
    private static final Logger LOG = LoggerFactory.getLogger(EndingDecisions.class);

    /** The next change of the pull request reads the reviews after any other end. */
    private static final Set<FlowPhase> MAY_BE_LAST =
            EnumSet.of(FlowPhase.WITHDRAWN, FlowPhase.EXPIRED, FlowPhase.FAILED);

    List<Fact> decisions(ChangeContext context, FlowPhase end, Instant now) {
        return context.change().getStatus().plan == null
                ? List.of()
                : RoundScopes.toRecord(
                        context,
                        LateRejections.atEnd(
                                context,
                                MAY_BE_LAST.contains(end) && !context.settings().observes() ? read(context) : List.of(),
                                now));
    }

    /** @param context with the {@link #decisions} in its ledger */
    List<Fact> lifts(ChangeContext context) {
        return List.copyOf(LateRejections.liftsAtEnd(context, judge.chain(context)));
    }

    /** An outage of the forge must not keep a stack locked. The review stays on its pull request, and blocks any further change of it. */
    private List<ForgeReview> read(ChangeContext context) {
        try {
            return reviews.unbound(context);
        } catch (Unavailable | Stalled e) {
            LOG.warn("change={} ends without a last read of its reviews: {}", context.id(), e.getMessage());
            return List.of();
        }
    }
}
