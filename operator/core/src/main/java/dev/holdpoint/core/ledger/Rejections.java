package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.WithdrawalRequest;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Rejection.Effect;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rejections in a ledger. {@link RejectionRules} decide what they mean for a round. */
public final class Rejections {
    private final List<Proven> entries;
    private final List<RecordedDecision> all;
    private final LiftsInForce lifts;
    private final PullRequestNumbers numbers;

    public Rejections(List<Proven> entries) {
        this.entries = entries;
        this.all = IntStream.range(0, entries.size())
                .filter(i -> entries.get(i).fact() instanceof Decided it && it.decision() == Decision.REJECT)
                .mapToObj(i -> RecordedDecision.of(i, entries.get(i).fact()).orElseThrow())
                .toList();
        this.lifts = new LiftsInForce(entries);
        this.numbers = new PullRequestNumbers(entries);
    }

    List<Proven> entries() {
        return entries;
    }

    /** Oldest first, also those that were withdrawn. */
    List<RecordedDecision> all() {
        return all;
    }

    LiftsInForce lifts() {
        return lifts;
    }

    PullRequestNumbers numbers() {
        return numbers;
    }

    Entry entryOf(RecordedDecision decision) {
        return entries.get(decision.index()).entry();
    }

    boolean isIn(RevisionChain chain, VoteContext round) {
        return chain.includes(round, numbers.of(round));
    }

    /** The orders of the rejected pull request, for any stack. */
    List<PlanApproved> ordersOf(RecordedDecision rejection) {
        return numbers.of(rejection.poll()).map(this::ordersOf).orElse(List.of());
    }

    /** The orders of a pull request, for any stack. */
    public List<PlanApproved> ordersOf(long pullRequest) {
        return entries.stream()
                .flatMap(entry -> entry.fact() instanceof PlanApproved order ? Stream.of(order) : Stream.empty())
                .filter(order -> PullRequestNumbers.of(order).equals(Optional.of(pullRequest)))
                .toList();
    }

    /** Whether a rejection is lifted for the revision that an order applies. */
    boolean isLiftedFor(RecordedDecision rejection, PlanApproved order) {
        return entries.stream()
                .flatMap(entry -> entry.poll().stream())
                .filter(poll -> poll.template()
                                .subject()
                                .uid()
                                .equals(order.template().subject().uid())
                        && poll.template().round() <= order.template().round())
                .flatMap(poll -> poll.scope().stream())
                .reduce((earlier, later) -> later)
                .filter(scope -> lifts.isLifted(rejection, scope.revision()))
                .isPresent();
    }

    boolean isMerged(PlanApproved order) {
        return entries.stream()
                .anyMatch(entry -> entry.fact() instanceof ChangeEnded end
                        && end.mergeCommit().isPresent()
                        && end.order().map(ChangeEnded.Order::place).equals(Optional.of(order.place())));
    }

    /** The rejections of a chain that were not withdrawn, oldest first. */
    List<RecordedDecision> standing(RevisionChain chain) {
        return all.stream()
                .filter(it -> isIn(chain, it.poll()) && !lifts.isWithdrawn(it))
                .toList();
    }

    /** Whether anybody ever rejected a round of the chain. */
    public boolean any(RevisionChain chain) {
        return all.stream().anyMatch(it -> isIn(chain, it.poll()));
    }

    Rejection describe(RecordedDecision one, VoteContext current, Effect effect, List<String> overruledBy) {
        boolean asCurrent = one.poll().stack().equals(current.stack()) || one.required() == 0;
        int required = Math.max(
                one.required(), asCurrent ? current.scope().orElseThrow().required() : 0);
        return new Rejection(
                one.person(),
                one.poll(),
                numbers.of(one.poll()),
                one.tag().isPresent(),
                effect,
                required,
                overruledBy,
                false,
                List.of());
    }

    /**
     * Whether a "Request changes" review belongs to this round, whichever commit it names. The ledger has it once for each stack of the
     * revision in which it was first read, so that a later revision does not bring back one that was lifted.
     */
    public boolean belongsTo(ForgeReview review, String uid, int round, String stack, Sha256 revision) {
        List<RecordedDecision> recorded = all.stream()
                .filter(it -> it.review().filter(review::isSameAs).isPresent())
                .toList();
        return recorded.stream().anyMatch(it -> it.isIn(uid, round))
                || recorded.stream()
                        .allMatch(it -> !it.poll().stack().equals(stack)
                                && it.poll()
                                        .scope()
                                        .filter(scope -> scope.revision().equals(revision))
                                        .isPresent()
                                && !lifts.isWithdrawn(it));
    }

    /** The first entry of a "Request changes" review; empty if the ledger has none. */
    public Optional<Entry> entryOf(ForgeReview review) {
        return all.stream()
                .filter(it -> it.review().filter(review::isSameAs).isPresent())
                .map(this::entryOf)
                .findFirst();
    }

    /**
     * The UIDs of the changes that a checkpoint must carry: the rejected ones, and those that merged other stacks of their pull requests. A
     * closed pull request can be reopened at any time, so a rejection is dropped only when it is withdrawn, or when its pull request was
     * applied with a lift, and has been idle since that time.
     */
    public Set<String> toCarry(Instant idleSince) {
        Set<String> uids = new HashSet<>();
        for (RecordedDecision rejection : all) {
            if (!lifts.isWithdrawn(rejection) && !isSettled(rejection, idleSince)) {
                uids.add(rejection.uid());
                ordersOf(rejection)
                        .forEach(order -> uids.add(order.template().subject().uid()));
                lifts.recorded(rejection).forEach(lift -> uids.addAll(decidedOn(lift.fact())));
            }
        }
        return uids;
    }

    /** Without the decisions on its revision, a lift whose approval was taken back would count again. */
    private Set<String> decidedOn(RejectionLifted lift) {
        return entries.stream()
                .flatMap(entry -> entry.poll().stream())
                .filter(poll ->
                        poll.scope().filter(it -> lift.covers(it.revision())).isPresent())
                .map(poll -> poll.template().subject().uid())
                .collect(Collectors.toSet());
    }

    /** The UIDs of the chain's changes that have a decision. */
    public Set<String> decided(RevisionChain chain) {
        return entries.stream()
                .flatMap(entry -> entry.poll().stream())
                .filter(poll -> isIn(chain, poll))
                .map(poll -> poll.template().subject().uid())
                .collect(Collectors.toSet());
    }

    private boolean isSettled(RecordedDecision rejection, Instant idleSince) {
        Optional<Long> number = numbers.of(rejection.poll());
        return lifts.of(rejection)
                .map(LiftsInForce.Lift::position)
                .max(Integer::compare)
                .filter(last -> entries.get(last).entry().time().isBefore(idleSince))
                .filter(last -> number.isEmpty()
                        || entries.subList(last, entries.size()).stream()
                                .anyMatch(it -> it.fact() instanceof PlanApproved order
                                        && PullRequestNumbers.of(order).equals(number)))
                .isPresent();
    }

    /** The entries of a person's rejections in a chain that they have not withdrawn, oldest first. */
    public List<Proven> of(String person, RevisionChain chain) {
        return standing(chain).stream()
                .filter(it -> it.person().equals(person))
                .map(it -> entries.get(it.index()))
                .toList();
    }

    /** The entries that a signed {@link WithdrawalRequest} still lacks; none unless its signer is the person who rejected. */
    public List<RejectionLifted> withdrawnBy(SignedTag tag, Roster roster, Instant now) {
        return WithdrawalRequest.of(tag)
                .flatMap(request -> all.stream()
                        .filter(it -> entryOf(it).digest().equals(request.anchor()))
                        .findFirst())
                .filter(last -> WithdrawalRequest.signer(tag, roster, now).equals(Optional.of(last.person())))
                .stream()
                .flatMap(last -> standing(RevisionChain.of(last.uid(), numbers.of(last.poll()))).stream()
                        .filter(it -> it.person().equals(last.person()) && it.index() <= last.index()))
                .map(it -> RejectionLifts.entry(it, new RejectionLifted.Cause.Withdrawn(Optional.of(tag))))
                .toList();
    }
}
