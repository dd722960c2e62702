package dev.holdpoint.cli.report;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.ChangeSummary;
import dev.holdpoint.core.ledger.KeptRound;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change whose end is in the ledger. Earlier releases wrote no summary, so those facts come from its other entries.
 *
 * @param entries all of this change, oldest first
 */
record FinishedChange(ChangeEnded end, List<Proven> entries) {
    Optional<String> stack() {
        return end.summary()
                .map(ChangeSummary::stack)
                .or(() -> approval().map(it -> it.place().stack()))
                .or(() -> lastPoll().map(VoteContext::stack))
                .or(() -> newest(ChangeRefused.class).map(ChangeRefused::stack).findFirst());
    }

    boolean observed() {
        return end.summary().filter(ChangeSummary::observed).isPresent();
    }

    /** Whether its last round was refused. */
    boolean refused() {
        return newest(ChangeRefused.class)
                .anyMatch(it -> it.subject().round() == end.subject().round());
    }

    /** An approved tier is signed, so it takes precedence over the summary. */
    Optional<Tier> tier() {
        return approval()
                .filter(it -> it.template().round() == end.subject().round())
                .map(it -> it.template().tier())
                .or(() -> end.summary().flatMap(ChangeSummary::tier))
                .or(() -> lastPoll().map(it -> it.template().tier()));
    }

    Optional<PlanApproved> approval() {
        return newest(PlanApproved.class).findFirst();
    }

    /** Ends at the last approval that counted. The order itself can come much later, after a freeze or staging. */
    Optional<Duration> timeToApproval() {
        return end.summary()
                .flatMap(summary -> approval()
                        .flatMap(approved -> approved.ballot().approvers().stream()
                                .flatMap(person -> approvedAt(approved, person).stream())
                                .max(Comparator.naturalOrder()))
                        .map(last -> Duration.between(summary.opened(), last)));
    }

    private Optional<Instant> approvedAt(PlanApproved approved, String person) {
        int round = approved.ballot()
                .keptFor(person)
                .map(KeptRound::round)
                .orElse(approved.template().round());
        return entries.stream()
                .filter(it -> it.poll()
                                .filter(poll -> poll.template().round() == round)
                                .isPresent()
                        && approves(it, person))
                .map(it -> it.entry().time())
                .findFirst();
    }

    private static boolean approves(Proven entry, String person) {
        return entry.fact() instanceof VoteRecorded vote
                ? vote.person().equals(person) && vote.decision() == Decision.APPROVE
                : entry.fact() instanceof ReviewWitnessed seen
                        && seen.person().equals(person)
                        && seen.review().decision() == Decision.APPROVE;
    }

    private Optional<VoteContext> lastPoll() {
        return entries.reversed().stream().flatMap(it -> it.poll().stream()).findFirst();
    }

    private <T> Stream<T> newest(Class<T> type) {
        return entries.reversed().stream()
                .map(Proven::fact)
                .filter(type::isInstance)
                .map(type::cast);
    }
}
