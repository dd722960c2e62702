package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.RejectionLifted.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which rejections the recorded decisions lift. The attestor writes an entry for each, and every reader checks it. */
final class RejectionLifts {
    private final Rejections rejections;
    private final VoteContext current;
    private final RevisionChain chain;
    private final Sha256 revision;
    private final List<Fact> facts;

    /** The chain's decisions. */
    private final List<RecordedDecision> decisions;

    RejectionLifts(Rejections rejections, VoteContext current, RevisionChain chain) {
        this.rejections = rejections;
        this.current = current;
        this.chain = chain;
        this.revision = current.scope().orElseThrow().revision();
        this.facts = rejections.entries().stream().map(Proven::fact).toList();
        this.decisions = IntStream.range(0, facts.size())
                .filter(i -> facts.get(i) instanceof Decided it && rejections.isIn(chain, it.poll()))
                .mapToObj(i -> RecordedDecision.of(i, facts.get(i)).orElseThrow())
                .toList();
    }

    /** @param standing the rejections that reach the round, and are not withdrawn */
    List<RejectionLifted> due(List<RecordedDecision> standing, Roster roster, ReviewAnswers clicks) {
        List<RejectionLifted> due = new ArrayList<>();
        List<RecordedDecision> blocking = new ArrayList<>();
        for (RecordedDecision rejection : standing) {
            if (isWithdrawn(rejection, clicks)) {
                due.add(entry(rejection, new Cause.Withdrawn(Optional.empty())));
            } else if (!rejections.lifts().isLifted(rejection, revision)) {
                if (isApproved(rejection, clicks)) {
                    due.add(entry(rejection, new Cause.Approved(revision)));
                } else {
                    blocking.add(rejection);
                }
            }
        }
        Set<String> rejecters = blocking.stream().map(RecordedDecision::person).collect(Collectors.toSet());
        List<RecordedDecision> approvals = blocking.isEmpty()
                ? List.of()
                : approvals().filter(it -> !rejecters.contains(it.person())).toList();
        blocking.forEach(rejection -> overruling(rejection, approvals, roster).ifPresent(due::add));
        return List.copyOf(due);
    }

    /** A person who has rejected this pull request too means that rejection, and withdraws the other on its own pull request. */
    private boolean isWithdrawn(RecordedDecision rejection, ReviewAnswers clicks) {
        if (isFollowed(rejection)
                && decisions.stream()
                        .anyMatch(it ->
                                it.decision() == Decision.REJECT && it.person().equals(rejection.person()))) {
            return false;
        }
        return rejection.review().filter(clicks::withdraw).isPresent()
                || decisions.stream().anyMatch(it -> withdraws(it, rejection));
    }

    /** A withdrawal for one stack of a revision leaves the rejections of its other stacks. */
    private boolean withdraws(RecordedDecision decision, RecordedDecision rejection) {
        return decision.decision() == Decision.WITHDRAW
                && decision.replaces(rejection)
                && canAnswer(decision, rejection)
                && !takesBackApproval(decision)
                && (decision.poll().stack().equals(rejection.poll().stack())
                        || !decision.isOfRevision(rejection.poll()));
    }

    /** A person who takes back their approval of a correction still objects to what they rejected. */
    private boolean takesBackApproval(RecordedDecision withdrawal) {
        return decisions.reversed().stream()
                .filter(it -> it.index() < withdrawal.index()
                        && it.person().equals(withdrawal.person())
                        && it.uid().equals(withdrawal.uid()))
                .findFirst()
                .filter(RecordedDecision::approves)
                .isPresent();
    }

    private boolean isApproved(RecordedDecision rejection, ReviewAnswers clicks) {
        boolean given = decisions.stream()
                        .anyMatch(it -> it.approves()
                                && it.replaces(rejection)
                                && it.isOfRevision(current)
                                && canAnswer(it, rejection)
                                && answers(it.poll().stack(), rejection))
                || (answers(current.stack(), rejection)
                        && rejection.review().filter(clicks::approve).isPresent());
        return given && rejections.lifts().counts(rejection, new Cause.Approved(revision));
    }

    private boolean isFollowed(RecordedDecision rejection) {
        return !rejections.isIn(chain, rejection.poll());
    }

    /** An earlier round of another pull request may be from before the edit reached the base branch, so nobody saw the edit there. */
    private boolean canAnswer(RecordedDecision decision, RecordedDecision rejection) {
        return !isFollowed(rejection) || decision.poll().template().equals(current.template());
    }

    /** While the revision still has the rejected stack, only an approval of that stack answers the rejection. */
    private boolean answers(String stack, RecordedDecision rejection) {
        return stack.equals(rejection.poll().stack())
                || !chain.stacks().contains(rejection.poll().stack());
    }

    /** The approvals of the revision that are not withdrawn or dismissed. */
    private Stream<RecordedDecision> approvals() {
        return decisions.stream()
                .filter(it -> it.approves() && it.isOfRevision(current))
                .map(it -> Map.entry(it.uid(), it.round()))
                .distinct()
                .flatMap(round -> new DecisionLog(round.getKey(), facts).approvals(round.getValue()).stream());
    }

    private Optional<RejectionLifted> overruling(
            RecordedDecision rejected, List<RecordedDecision> approvals, Roster roster) {
        Rejection rejection = rejections.describe(rejected, current, Rejection.Effect.BLOCKS, List.of());
        List<RecordedDecision> later = approvals.stream()
                .filter(it -> answers(it.poll().stack(), rejected)
                        && canAnswer(it, rejected)
                        && rejections.lifts().counts(rejected, new Cause.Overruled(revision, List.of(it.person())))
                        && roster.person(it.person())
                                .filter(rejection::canBeOverruledBy)
                                .isPresent())
                .filter(it -> decisions.stream()
                        .filter(it::isSameAs)
                        .allMatch(same -> same.follows(
                                rejected, rejections.entryOf(rejected).time())))
                .toList();
        int required = later.stream()
                .filter(it -> it.poll().stack().equals(rejected.poll().stack()))
                .map(RecordedDecision::required)
                .reduce(rejection.required(), Math::max);
        Cause.Overruled cause = new Cause.Overruled(
                revision, later.stream().map(RecordedDecision::person).toList());
        return cause.by().size() > required ? Optional.of(entry(rejected, cause)) : Optional.empty();
    }

    static RejectionLifted entry(RecordedDecision rejection, Cause cause) {
        return new RejectionLifted(
                new ChangeEnded.Subject(
                        rejection.poll().template().subject().id().toString(), rejection.uid(), rejection.round()),
                rejection.person(),
                rejection.digest(),
                cause);
    }
}
