package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.digest.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An earlier round whose approvals count for an approved plan.
 *
 * @param plan the digest of the plan that these people approved
 * @param approvers names on the roster, sorted
 */
public record KeptRound(int round, Sha256 plan, List<String> approvers) {
    /** The apply pod gets the plan of each such round, so one order rests on at most this many. */
    public static final int MAX = 4;

    private static final String ROUNDS = "Kept-Rounds";
    private static final String COMMA = ", ";

    public KeptRound {
        approvers = approvers.stream().sorted().toList();
    }

    /** The earlier rounds of these votes, oldest first. */
    static List<KeptRound> of(List<Vote> votes) {
        Map<ApprovalStatement, List<String>> people = new HashMap<>();
        votes.forEach(vote -> vote.keptFrom()
                .ifPresent(earlier ->
                        people.computeIfAbsent(earlier, it -> new ArrayList<>()).add(vote.person())));
        return people.entrySet().stream()
                .map(it -> new KeptRound(it.getKey().round(), it.getKey().pins().plan(), it.getValue()))
                .sorted(Comparator.comparingInt(KeptRound::round))
                .toList();
    }

    static List<KeptRound> read(FactReader in) {
        return in.optional(ROUNDS).stream()
                .flatMap(rounds -> Stream.of(rounds.split(COMMA, -1)))
                .map(Integer::valueOf)
                .distinct()
                .sorted()
                .map(round -> new KeptRound(
                        round,
                        in.digest(planField(round)),
                        List.of(in.text(approversField(round)).split(COMMA, -1))))
                .toList();
    }

    static void addFields(List<KeptRound> all, Map<String, String> fields) {
        for (KeptRound kept : all) {
            fields.merge(ROUNDS, Integer.toString(kept.round), (before, next) -> before + COMMA + next);
            fields.put(planField(kept.round), kept.plan.hex());
            fields.put(approversField(kept.round), String.join(COMMA, kept.approvers));
        }
    }

    private static String planField(int round) {
        return "Kept-" + round + "-Plan-SHA256";
    }

    private static String approversField(int round) {
        return "Kept-" + round + "-Approvers";
    }
}
