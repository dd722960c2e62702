package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The approvals, rejections and withdrawals of one change, and which of them still count. The attestor adds those of the change's earlier
 * revisions. They can add rejections and end none of the change's own, so a reader without them accepts all that the attestor does.
 */
public final class DecisionLog {
    private final String uid;
    private final List<RecordedDecision> all;

    /** @param facts in the ledger's order; any but votes and reviews are ignored */
    public DecisionLog(String uid, List<Fact> facts) {
        this.uid = uid;
        this.all = IntStream.range(0, facts.size())
                .mapToObj(i -> RecordedDecision.of(i, facts.get(i)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The decisions that were given in one round. */
    public Recorded recorded(int round) {
        List<RecordedDecision> given = given(uid, round, Integer.MAX_VALUE);
        Map<Boolean, List<RecordedDecision>> replaced =
                given.stream().collect(Collectors.partitioningBy(this::isReplaced));
        return new Recorded(
                digests(given),
                people(replaced.get(false), Decision.REJECT),
                people(replaced.get(false), Decision.WITHDRAW),
                digests(replaced.get(true)));
    }

    /** The people whose approval of a round counts. */
    Set<String> approvers(int round) {
        Recorded recorded = recorded(round);
        Set<String> people = people(
                given(uid, round, Integer.MAX_VALUE).stream()
                        .filter(it -> !isReplaced(it))
                        .toList(),
                Decision.APPROVE);
        people.removeAll(recorded.withdrawn());
        people.removeAll(recorded.rejected());
        return people;
    }

    /**
     * The rejections of this and of earlier rounds that concern a round, oldest first.
     *
     * @param required how many approvals that round needs; also assumed for entries of earlier releases, which do not say
     */
    public List<Rejection> rejections(VoteContext current, int required) {
        return all.stream()
                .filter(it ->
                        it.decision() == Decision.REJECT && !isReplaced(it) && !isOverruled(it, current, required))
                .filter(it -> it.appliesTo(current) || answers(it).noneMatch(later -> later.replaces(it)))
                .map(it -> new Rejection(it.person(), it.poll(), it.tag().isPresent(), it.appliesTo(current)))
                .distinct()
                .toList();
    }

    /** Whether anybody ever rejected. */
    public boolean hasRejection() {
        return all.stream().anyMatch(it -> it.decision() == Decision.REJECT);
    }

    private boolean isReplaced(RecordedDecision one) {
        if (one.decision() != Decision.APPROVE) {
            return answers(one).anyMatch(later -> later.replaces(one) && one.appliesTo(later.poll()));
        }
        return all.stream()
                .anyMatch(other -> other.decision() != Decision.APPROVE
                        && other.person().equals(one.person())
                        && other.uid().equals(one.uid())
                        && other.round() >= one.round()
                        && !one.isAfter(other));
    }

    /** The decisions that can answer another: those of its round, of later rounds and of revisions. */
    private Stream<RecordedDecision> answers(RecordedDecision to) {
        return all.stream()
                .filter(it -> it.uid().equals(to.uid())
                        ? it.round() >= to.round()
                        : !to.uid().equals(uid) && it.index() > to.index());
    }

    /** An overruling counts from the next round on. It stays when its approvers replace their reviews to approve that round. */
    private boolean isOverruled(RecordedDecision rejection, VoteContext current, int required) {
        return answers(rejection)
                .filter(it -> it.index() >= rejection.index()
                        && rejection.appliesTo(it.poll())
                        && !it.isIn(uid, current.template().round()))
                .anyMatch(moment -> approversAt(moment)
                                .filter(person -> !rejects(person, moment))
                                .count()
                        > required(moment).orElse(required));
    }

    private boolean rejects(String person, RecordedDecision moment) {
        return all.stream()
                .anyMatch(it -> it.decision() == Decision.REJECT
                        && it.person().equals(person)
                        && it.index() <= moment.index()
                        && it.appliesTo(moment.poll())
                        && !isReplaced(it));
    }

    private OptionalInt required(RecordedDecision moment) {
        return given(moment.uid(), moment.round(), moment.index()).stream()
                .flatMap(it -> it.poll().content().stream())
                .mapToInt(RoundContent::required)
                .max();
    }

    private Stream<String> approversAt(RecordedDecision moment) {
        List<RecordedDecision> given = given(moment.uid(), moment.round(), moment.index());
        return given.stream()
                .filter(one -> one.approves()
                        && given.stream()
                                .filter(other -> other.decision() != Decision.APPROVE
                                        && other.person().equals(one.person()))
                                .allMatch(other ->
                                        one.isAfter(other) && given.stream().anyMatch(later -> later.replaces(other))))
                .map(RecordedDecision::person)
                .distinct();
    }

    /** A round's decisions up to an entry, without the reviews that were dismissed by then. */
    private List<RecordedDecision> given(String change, int round, int upTo) {
        Map<Sha256, RecordedDecision> given = new LinkedHashMap<>();
        all.stream()
                .filter(it -> it.isIn(change, round) && it.index() <= upTo)
                .forEach(it -> given.put(it.digest(), it));
        return given.values().stream().filter(it -> !it.isDismissal()).toList();
    }

    private static Set<Sha256> digests(List<RecordedDecision> decisions) {
        return decisions.stream().map(RecordedDecision::digest).collect(Collectors.toSet());
    }

    private static Set<String> people(List<RecordedDecision> decisions, Decision decision) {
        return decisions.stream()
                .filter(it -> it.decision() == decision)
                .map(RecordedDecision::person)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
