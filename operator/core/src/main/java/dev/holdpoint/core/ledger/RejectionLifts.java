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
public final class RejectionLifts {
    private final Rejections rejections;
    private final VoteContext current;
    private final RevisionChain chain;
    private final Sha256 revision;
    private final List<Fact> facts;

    /** The chain's decisions. */
    private final List<RecordedDecision> decisions;

    private RejectionLifts(Rejections rejections, VoteContext current, RevisionChain chain) {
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

    /**
     * The entries that the ledger lacks for a round's revision.
     *
     * @param current has a scope
     *
     */
    public static List<RejectionLifted> due(
            Rejections rejections, VoteContext current, RevisionChain chain, Roster roster, ReviewAnswers clicks) {
        List<RecordedDecision> standing = rejections.standing(chain);
        return standing.isEmpty()
                ? List.of()
                : new RejectionLifts(rejections, current, chain).due(standing, roster, clicks);
    }

    private List<RejectionLifted> due(List<RecordedDecision> standing, Roster roster, ReviewAnswers clicks) {
        List<RejectionLifted> due = new ArrayList<>();
        List<RecordedDecision> blocking = new ArrayList<>();
        for (RecordedDecision rejection : standing) {
            if (isWithdrawn(rejection)
                    || rejection.review().filter(clicks::withdraw).isPresent()) {
                due.add(entry(rejection, new Cause.Withdrawn(Optional.empty())));
            } else if (!rejections.isLifted(rejection, revision)) {
                if (isApproved(rejection)
                        || (answers(current.stack(), rejection)
                                && rejection.review().filter(clicks::approve).isPresent())) {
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

    /** A withdrawal for one stack of a revision leaves the rejections of its other stacks. */
    private boolean isWithdrawn(RecordedDecision rejection) {
        return decisions.stream()
                .anyMatch(it -> it.decision() == Decision.WITHDRAW
                        && it.replaces(rejection)
                        && !takesBackApproval(it)
                        && (it.poll().stack().equals(rejection.poll().stack()) || !it.isOfRevision(rejection.poll())));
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

    private boolean isApproved(RecordedDecision rejection) {
        return decisions.stream()
                .anyMatch(it -> it.approves()
                        && it.replaces(rejection)
                        && it.isOfRevision(current)
                        && answers(it.poll().stack(), rejection));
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
        Rejection rejection = rejections.rejection(rejected, current, Rejection.Effect.BLOCKS, List.of());
        List<RecordedDecision> later = approvals.stream()
                .filter(it -> answers(it.poll().stack(), rejected)
                        && roster.person(it.person())
                                .filter(rejection::canBeOverruledBy)
                                .isPresent())
                .filter(it -> decisions.stream()
                        .filter(it::isSameAs)
                        .allMatch(same -> same.follows(
                                rejected,
                                rejections
                                        .entries()
                                        .get(rejected.index())
                                        .entry()
                                        .time())))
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

    /**
     * Why an entry does not follow from the earlier ones. A review or comment that takes back a review rests on the attestor's signature, as
     * that review does. The audit checks the signature of a request.
     */
    static Optional<String> problem(List<Proven> before, RejectionLifted lift) {
        List<RecordedDecision> all = IntStream.range(0, before.size())
                .filter(i -> before.get(i).fact() instanceof Decided it
                        && (it.person().equals(lift.person())
                                || lift.overruledBy().contains(it.person())))
                .mapToObj(i -> RecordedDecision.of(i, before.get(i).fact()).orElseThrow())
                .toList();
        Optional<RecordedDecision> found = all.stream()
                .filter(it -> it.decision() == Decision.REJECT && lift.lifts(it))
                .findFirst();
        if (found.isEmpty()) {
            return Optional.of("it lifts a rejection that is not recorded");
        }
        RecordedDecision rejection = found.get();
        List<RecordedDecision> approvals = all.stream()
                .filter(it -> it.approves()
                        && it.poll()
                                .scope()
                                .map(scope -> lift.covers(scope.revision()))
                                .orElse(true))
                .toList();
        boolean follows = switch (lift.cause()) {
            case Cause.Withdrawn cause ->
                cause.request().isPresent()
                        || rejection.review().isPresent()
                        || all.stream().anyMatch(it -> it.decision() == Decision.WITHDRAW && it.replaces(rejection));
            case Cause.Approved cause ->
                rejection.review().isPresent() || approvals.stream().anyMatch(it -> it.replaces(rejection));
            case Cause.Overruled cause ->
                cause.by().size() > rejection.required()
                        && !cause.by().contains(lift.person())
                        && cause.by().stream()
                                .allMatch(person -> approvals.stream()
                                        .anyMatch(it -> it.person().equals(person) && it.index() > rejection.index()));
        };
        return follows
                ? Optional.empty()
                : Optional.of("the decisions that were recorded after the rejection do not lift it");
    }
}
