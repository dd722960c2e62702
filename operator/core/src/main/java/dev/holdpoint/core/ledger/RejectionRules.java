package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Rejection.Effect;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which rejections block a round. No other code does.
 *
 * <p>A rejection reaches every round of its own pull request or chain of revisions, whatever its content. Once its edit is on the base
 * branch, it also reaches each plan that contains the edit. It blocks a round that it reaches, unless it is lifted for that round's revision
 * or its author has left the roster.
 */
public final class RejectionRules {
    /** How long a rejection is named on separate changes that it does not reach. */
    public static final Duration NOTICE = Duration.ofDays(14);

    private final Rejections rejections;
    private final VoteContext current;
    private final RevisionChain chain;
    private final Supplier<PlannedResources> resources;
    private final EditSearch search;
    private final Roster roster;

    /** By the position of the rejection. */
    private final Map<Integer, EditSearch.Found> searched = new HashMap<>();

    /**
     * @param current has a scope
     * @param resources those of its plan
     */
    public RejectionRules(
            Rejections rejections,
            VoteContext current,
            RevisionChain chain,
            Supplier<PlannedResources> resources,
            EditSearch search,
            Roster roster) {
        this.rejections = rejections;
        this.current = current;
        this.chain = chain;
        this.resources = resources;
        this.search = search;
        this.roster = roster;
    }

    /** The rejections that the round must name, oldest first. */
    public List<Rejection> concerning(Instant now) {
        return rejections.all().stream()
                .filter(it -> !rejections.lifts().isWithdrawn(it))
                .flatMap(it -> (reaches(it) ? reached(it) : notice(it, now)).stream())
                .toList();
    }

    /** Whether a rejection blocks the round, or may have blocked it before it ended. */
    public boolean wasRejected() {
        return rejections.all().stream().anyMatch(it -> isOwn(it) || containsEdit(it));
    }

    /** Whether the base branch has a rejected edit that waits for its revert, even if this plan does not contain it. */
    public boolean awaitsRevert() {
        return rejections.all().stream()
                .anyMatch(it -> isForStack(it)
                        && roster.person(it.person()).isPresent()
                        && followsEdit(it)
                        && !find(it).commits().isEmpty());
    }

    /** The lifts that the ledger lacks for the round's revision. */
    public List<RejectionLifted> due(ReviewAnswers clicks) {
        List<RecordedDecision> standing = rejections.all().stream()
                .filter(it -> !rejections.lifts().isWithdrawn(it) && reaches(it))
                .toList();
        return standing.isEmpty()
                ? List.of()
                : new RejectionLifts(rejections, current, chain).due(standing, roster, clicks);
    }

    /** The people whose rejection of its own pull request blocks a round. The ledger knows a round's revision from its first vote on. */
    public static Set<String> blockersByLedger(Rejections rejections, ApprovalStatement round, Roster roster) {
        Optional<RoundScope> scope = rejections.entries().stream()
                .flatMap(entry -> entry.poll().stream())
                .filter(poll -> poll.template().equals(round))
                .flatMap(poll -> poll.scope().stream())
                .findFirst();
        RevisionChain chain = RevisionChain.of(
                round.subject().uid(),
                scope.flatMap(RoundScope::pullRequest)
                        .or(() -> rejections.numbers().of(round.subject())));
        return rejections.standing(chain).stream()
                .filter(it -> effect(rejections, it, round, scope.map(RoundScope::revision), roster)
                        .filter(found -> found.effect() == Effect.BLOCKS
                                && found.overruledBy().isEmpty())
                        .isPresent())
                .map(RecordedDecision::person)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private record Judgement(Effect effect, List<String> overruledBy) {}

    /**
     * What a rejection means for a round that it reaches; empty if its author has lifted it.
     *
     * @param revision empty if it is not known, so that any lift may be for it
     */
    private static Optional<Judgement> effect(
            Rejections rejections,
            RecordedDecision one,
            ApprovalStatement round,
            Optional<Sha256> revision,
            Roster roster) {
        List<LiftsInForce.Lift> lifts = rejections
                .lifts()
                .of(one)
                .filter(lift -> revision.map(lift.fact()::covers).orElse(true))
                .toList();
        if (lifts.isEmpty()) {
            return Optional.of(new Judgement(
                    roster.person(one.person()).isPresent() ? Effect.BLOCKS : Effect.LEFT_ROSTER, List.of()));
        }
        if (lifts.stream().anyMatch(lift -> lift.fact().overruledBy().isEmpty())) {
            return Optional.empty();
        }
        boolean sameRound = rejections.entries().subList(0, lifts.getFirst().position()).stream()
                .flatMap(entry -> entry.poll().stream())
                .anyMatch(poll -> poll.template().equals(round));
        return Optional.of(new Judgement(
                sameRound ? Effect.BLOCKS : Effect.OVERRULED,
                lifts.getFirst().fact().overruledBy()));
    }

    private Optional<Rejection> reached(RecordedDecision one) {
        return effect(rejections, one, current.template(), current.scope().map(RoundScope::revision), roster)
                .map(it -> rejections
                        .describe(one, current, it.effect(), it.overruledBy())
                        .on(
                                !isOwn(one),
                                Optional.of(one)
                                        .filter(this::followsEdit)
                                        .map(this::find)
                                        .filter(EditSearch.Found::inRound)
                                        .map(EditSearch.Found::commits)
                                        .orElse(List.of())));
    }

    /** The approval of a correction says nothing about the rejected version, which can be proposed again. */
    private Optional<Rejection> notice(RecordedDecision one, Instant now) {
        return Optional.of(one)
                .filter(it -> it.poll().stack().equals(current.stack())
                        && now.isBefore(rejections.entryOf(it).time().plus(NOTICE))
                        && !isAccepted(it)
                        && overlaps(it))
                .map(it -> rejections.describe(it, current, Effect.SEPARATE, List.of()));
    }

    private boolean reaches(RecordedDecision one) {
        return isOwn(one) || (containsEdit(one) && followsEdit(one));
    }

    private boolean isOwn(RecordedDecision one) {
        return rejections.isIn(chain, one.poll());
    }

    private boolean containsEdit(RecordedDecision one) {
        return isForStack(one) && overlaps(one) && find(one).inRound();
    }

    /** If the round's pull request has the rejected stack too, that stack's plan blocks them all, and its approval lifts the rejection. */
    private boolean isForStack(RecordedDecision one) {
        String rejected = one.poll().stack();
        return one.poll()
                .scope()
                .filter(scope -> rejected.equals(current.stack())
                        || (scope.edit().stacks().contains(current.stack())
                                && !chain.stacks().contains(rejected)))
                .isPresent();
    }

    private boolean overlaps(RecordedDecision one) {
        return one.poll()
                .scope()
                .filter(it -> it.resources().overlaps(resources.get()))
                .isPresent();
    }

    /** Whether the rejected revision itself was approved after all, or overruled. */
    private boolean isAccepted(RecordedDecision one) {
        return one.poll()
                .scope()
                .filter(it -> rejections.lifts().isLifted(one, it.revision()))
                .isPresent();
    }

    /** After the merge of an approved correction, the base branch has that correction in place of the rejected edit. */
    private boolean followsEdit(RecordedDecision one) {
        return !rejections.lifts().isWithdrawn(one)
                && !isAccepted(one)
                && rejections.ordersOf(one).stream()
                        .noneMatch(order -> rejections.isLiftedFor(one, order) && rejections.isMerged(order));
    }

    private EditSearch.Found find(RecordedDecision one) {
        return searched.computeIfAbsent(one.index(), any -> search(one));
    }

    /** A follow-up's own commit lacks the edits that were merged with other stacks, so their commits belong to the rejected edit. */
    private EditSearch.Found search(RecordedDecision one) {
        RejectedEdit edit = one.poll().scope().map(RoundScope::edit).orElse(RejectedEdit.NONE);
        Stream<String> merged = rejections.ordersOf(one).stream()
                .map(order -> order.template().subject().changeCommit());
        // An entry of an earlier release describes no edit. Its commit can be read for as long as its change is open.
        Stream<String> own = edit.equals(RejectedEdit.NONE)
                ? Stream.of(one.poll().template().subject().changeCommit())
                : Stream.empty();
        return search.find(edit.files(), Stream.concat(own, merged).distinct().toList());
    }
}
