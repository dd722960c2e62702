package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.WithdrawalRequest;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Rejection.Effect;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rejections in a ledger. One belongs to its pull request or chain of revisions, and blocks every later round of it, whatever its
 * content, until a {@link RejectionLifted} entry says otherwise.
 */
public final class Rejections {
    /** How long a rejection that was never lifted is named on separate changes. */
    public static final Duration NOTICE = Duration.ofDays(14);

    private static final Pattern NAMED_AFTER_PULL_REQUEST = Pattern.compile("pr-([0-9]{1,18})-");

    private final List<Proven> entries;
    private final List<RecordedDecision> all = new ArrayList<>();

    /** The positions of the lifts, by the UID of the rejected change. */
    private final Map<String, List<Integer>> lifts = new HashMap<>();

    /** By UID, for the entries of earlier releases, which do not all name their pull request. */
    private final Map<String, Long> pullRequests = new HashMap<>();

    public Rejections(List<Proven> entries) {
        this.entries = entries;
        for (int i = 0; i < entries.size(); i++) {
            Fact fact = entries.get(i).fact();
            if (fact instanceof Decided it && it.decision() == Decision.REJECT) {
                all.add(RecordedDecision.of(i, fact).orElseThrow());
            } else if (fact instanceof RejectionLifted lift) {
                lifts.computeIfAbsent(lift.change().uid(), any -> new ArrayList<>())
                        .add(i);
            }
            if (fact instanceof ReviewWitnessed seen && seen.poll().scope().isEmpty()) {
                pullRequests.put(
                        seen.poll().template().subject().uid(), seen.review().pullRequest());
            } else if (fact instanceof PlanApproved order && !all.isEmpty()) {
                pullRequest(order)
                        .ifPresent(number ->
                                pullRequests.put(order.template().subject().uid(), number));
            }
        }
    }

    private static Optional<Long> pullRequest(PlanApproved order) {
        return order.summed(OrderEffects.Kind.PULL_REQUEST).stream()
                .filter(it -> it.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .findFirst();
    }

    Optional<Long> pullRequest(VoteContext round) {
        return round.scope()
                .map(RoundScope::pullRequest)
                .orElseGet(() -> pullRequest(round.template().subject()));
    }

    private Optional<Long> pullRequest(ApprovalStatement.Subject change) {
        return Optional.of(NAMED_AFTER_PULL_REQUEST.matcher(change.name()))
                .filter(Matcher::lookingAt)
                .map(name -> Long.valueOf(name.group(1)))
                .or(() -> Optional.ofNullable(pullRequests.get(change.uid())));
    }

    List<Proven> entries() {
        return entries;
    }

    boolean isIn(RevisionChain chain, VoteContext round) {
        return chain.includes(round, pullRequest(round));
    }

    private Stream<Integer> liftsOf(RecordedDecision rejection) {
        return lifts.getOrDefault(rejection.uid(), List.of()).stream().filter(i -> lift(i).lifts(rejection));
    }

    private RejectionLifted lift(int position) {
        return (RejectionLifted) entries.get(position).fact();
    }

    private boolean isWithdrawn(RecordedDecision rejection) {
        return liftsOf(rejection).anyMatch(i -> lift(i).cause() instanceof RejectionLifted.Cause.Withdrawn);
    }

    boolean isLifted(RecordedDecision rejection, Sha256 revision) {
        return liftsOf(rejection).anyMatch(i -> lift(i).covers(revision));
    }

    /** The rejections of a chain that were not withdrawn, oldest first. */
    List<RecordedDecision> standing(RevisionChain chain) {
        return all.stream()
                .filter(it -> isIn(chain, it.poll()) && !isWithdrawn(it))
                .toList();
    }

    /** Whether anybody ever rejected a round of the chain. */
    public boolean any(RevisionChain chain) {
        return all.stream().anyMatch(it -> isIn(chain, it.poll()));
    }

    /**
     * The rejections that a round must name, oldest first.
     *
     * @param current has a scope
     * @param resources those of its plan
     */
    public List<Rejection> concerning(
            VoteContext current,
            RevisionChain chain,
            Supplier<PlannedResources> resources,
            Roster roster,
            Instant now) {
        List<Rejection> found = new ArrayList<>();
        for (RecordedDecision one : all) {
            if (isIn(chain, one.poll())) {
                ofChain(one, current, roster).ifPresent(found::add);
            } else if (one.poll().stack().equals(current.stack())
                    && liftsOf(one).findAny().isEmpty()
                    && now.isBefore(entries.get(one.index()).entry().time().plus(NOTICE))
                    && one.poll()
                            .scope()
                            .filter(it -> it.resources().overlaps(resources.get()))
                            .isPresent()) {
                found.add(rejection(one, current, Effect.SEPARATE, List.of()));
            }
        }
        return List.copyOf(found);
    }

    private Optional<Rejection> ofChain(RecordedDecision one, VoteContext current, Roster roster) {
        Sha256 revision = current.scope().orElseThrow().revision();
        List<Integer> covering =
                liftsOf(one).filter(i -> lift(i).covers(revision)).toList();
        if (covering.isEmpty()) {
            return Optional.of(rejection(
                    one,
                    current,
                    roster.person(one.person()).isPresent() ? Effect.BLOCKS : Effect.LEFT_ROSTER,
                    List.of()));
        }
        if (covering.stream().anyMatch(i -> lift(i).overruledBy().isEmpty())) {
            return Optional.empty();
        }
        boolean sameRound = entries.subList(0, covering.getFirst()).stream()
                .anyMatch(entry -> entry.poll()
                        .filter(it -> it.template().equals(current.template()))
                        .isPresent());
        return Optional.of(rejection(
                one,
                current,
                sameRound ? Effect.BLOCKS : Effect.OVERRULED,
                lift(covering.getFirst()).overruledBy()));
    }

    Rejection rejection(RecordedDecision one, VoteContext current, Effect effect, List<String> overruledBy) {
        boolean asCurrent = one.poll().stack().equals(current.stack()) || one.required() == 0;
        int required = Math.max(
                one.required(), asCurrent ? current.scope().orElseThrow().required() : 0);
        return new Rejection(
                one.person(),
                one.poll(),
                pullRequest(one.poll()),
                one.tag().isPresent(),
                effect,
                required,
                overruledBy);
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
                                && !isWithdrawn(it));
    }

    /** The first entry of a "Request changes" review; empty if the ledger has none. */
    public Optional<Entry> entryOf(ForgeReview review) {
        return all.stream()
                .filter(it -> it.review().filter(review::isSameAs).isPresent())
                .map(it -> entries.get(it.index()).entry())
                .findFirst();
    }

    /** The people who rejected an order's change or pull request, and whose rejection was never lifted. Earlier releases allowed that. */
    public Set<String> ignoredBy(PlanApproved order, Roster roster) {
        return onRoster(
                standing(RevisionChain.of(order.template().subject().uid(), pullRequest(order))).stream()
                        .filter(it -> it.poll().scope().isPresent()
                                && liftsOf(it).findAny().isEmpty()),
                roster);
    }

    /** The people whose rejection blocks a round, as far as the ledger alone tells. It knows a round's revision from its first vote on. */
    public Set<String> blocking(ApprovalStatement round, Roster roster) {
        Optional<RoundScope> scope = entries.stream()
                .flatMap(entry -> entry.poll().stream())
                .filter(poll -> poll.template().equals(round))
                .flatMap(poll -> poll.scope().stream())
                .findFirst();
        RevisionChain chain = RevisionChain.of(
                round.subject().uid(), scope.flatMap(RoundScope::pullRequest).or(() -> pullRequest(round.subject())));
        return onRoster(
                standing(chain).stream()
                        .filter(it -> scope.map(known -> !isLifted(it, known.revision()))
                                .orElseGet(() -> liftsOf(it).findAny().isEmpty())),
                roster);
    }

    private static Set<String> onRoster(Stream<RecordedDecision> rejections, Roster roster) {
        return rejections
                .map(RecordedDecision::person)
                .filter(person -> roster.person(person).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The UIDs of the rejected changes that a checkpoint must carry. A closed pull request can be reopened at any time, so a rejection is
     * dropped only when it is withdrawn, or when it was lifted and its pull request was applied and has been idle since that time.
     */
    public Set<String> toCarry(Instant idleSince) {
        return all.stream()
                .filter(it -> !isWithdrawn(it) && !isSettled(it, idleSince))
                .map(RecordedDecision::uid)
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
        Optional<Long> number = pullRequest(rejection.poll());
        return liftsOf(rejection)
                .max(Integer::compare)
                .filter(last -> entries.get(last).entry().time().isBefore(idleSince))
                .filter(last -> number.isEmpty()
                        || entries.subList(last, entries.size()).stream()
                                .anyMatch(it -> it.fact() instanceof PlanApproved order
                                        && pullRequest(order).equals(number)))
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
                        .filter(it -> entries.get(it.index()).entry().digest().equals(request.anchor()))
                        .findFirst())
                .filter(last -> WithdrawalRequest.signer(tag, roster, now).equals(Optional.of(last.person())))
                .stream()
                .flatMap(last -> standing(RevisionChain.of(last.uid(), pullRequest(last.poll()))).stream()
                        .filter(it -> it.person().equals(last.person()) && it.index() <= last.index()))
                .map(it -> RejectionLifts.entry(it, new RejectionLifted.Cause.Withdrawn(Optional.of(tag))))
                .toList();
    }
}
