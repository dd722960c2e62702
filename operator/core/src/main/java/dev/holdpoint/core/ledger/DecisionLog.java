package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.digest.Sha256;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The approvals, rejections and withdrawals of one change, and which of them count in their own round. See also {@link Rejections}. */
public final class DecisionLog {
    private final List<RecordedDecision> all;
    private final List<RejectionLifted> lifts;

    /** @param facts in the ledger's order; those of other changes are ignored */
    public DecisionLog(String uid, List<Fact> facts) {
        this.all = IntStream.range(0, facts.size())
                .filter(i -> facts.get(i) instanceof Decided it
                        && it.poll().template().subject().uid().equals(uid))
                .mapToObj(i -> RecordedDecision.of(i, facts.get(i)).orElseThrow())
                .toList();
        this.lifts = facts.stream()
                .filter(RejectionLifted.class::isInstance)
                .map(RejectionLifted.class::cast)
                .toList();
    }

    /** The decisions that were given in one round. */
    public Recorded recorded(int round) {
        List<RecordedDecision> given = given(round);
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
        return people(approvals(round), Decision.APPROVE);
    }

    List<RecordedDecision> approvals(int round) {
        Recorded recorded = recorded(round);
        return given(round).stream()
                .filter(it -> it.approves()
                        && !isReplaced(it)
                        && !recorded.withdrawn().contains(it.person())
                        && !recorded.rejected().contains(it.person()))
                .toList();
    }

    /**
     * The people whose rejection of an earlier round blocked an order in release 0.5.0, which compared the contents of rounds.
     *
     * @param automatic whether a rule approved the order, which any rejection prevented
     */
    List<String> blockedByContent(int round, Optional<RoundContent> content, boolean automatic) {
        return all.stream()
                .filter(it -> it.decision() == Decision.REJECT && !isReplaced(it))
                .filter(it -> it.poll()
                        .content()
                        .filter(own -> automatic || content.filter(own::repeats).isPresent())
                        .isPresent())
                .filter(it -> lifts.stream().noneMatch(lift -> lift.lifts(it)) && !hadOverruling(it, round))
                .map(RecordedDecision::person)
                .toList();
    }

    /** That release wrote no entry for an overruling, and counted approvals from before the rejection too. */
    private boolean hadOverruling(RecordedDecision rejection, int current) {
        return all.stream()
                .filter(it -> it.approves() && it.round() >= rejection.round() && it.round() != current)
                .collect(Collectors.groupingBy(RecordedDecision::round))
                .values()
                .stream()
                .anyMatch(round -> people(round, Decision.APPROVE).size()
                        > round.getFirst().required());
    }

    /** An overruled rejection stays in its own round, so that a new one must begin. */
    private boolean isReplaced(RecordedDecision one) {
        if (one.decision() != Decision.APPROVE) {
            return all.stream().anyMatch(later -> later.round() >= one.round() && later.replaces(one))
                    || lifts.stream()
                            .anyMatch(lift ->
                                    lift.lifts(one) && lift.overruledBy().isEmpty());
        }
        return all.stream()
                .anyMatch(other -> other.decision() != Decision.APPROVE
                        && other.person().equals(one.person())
                        && other.round() >= one.round()
                        && !one.isAfter(other));
    }

    /** A round's decisions, without the reviews that were dismissed. */
    private List<RecordedDecision> given(int round) {
        Map<Sha256, RecordedDecision> given = new LinkedHashMap<>();
        all.stream().filter(it -> it.round() == round).forEach(it -> given.put(it.digest(), it));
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
