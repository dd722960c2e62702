package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.RejectionLifted.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells which {@link RejectionLifted} entries count. A lift that rests on approvals counts only while none of them is taken back. */
final class LiftsInForce {
    private final List<Proven> entries;

    /** The positions of the lifts, by the UID of the rejected change. */
    private final Map<String, List<Integer>> byChange = new HashMap<>();

    /** @param position in the ledger's entries */
    record Lift(int position, RejectionLifted fact) {}

    LiftsInForce(List<Proven> entries) {
        this.entries = entries;
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).fact() instanceof RejectionLifted lift) {
                byChange.computeIfAbsent(lift.change().uid(), any -> new ArrayList<>())
                        .add(i);
            }
        }
    }

    /** All lifts of a rejection, in force or not, oldest first. */
    Stream<Lift> recorded(RecordedDecision rejection) {
        return byChange.getOrDefault(rejection.uid(), List.of()).stream()
                .map(i -> new Lift(i, (RejectionLifted) entries.get(i).fact()))
                .filter(lift -> lift.fact().lifts(rejection));
    }

    Stream<Lift> of(RecordedDecision rejection) {
        return recorded(rejection).filter(lift -> counts(rejection, lift.fact().cause()));
    }

    boolean isWithdrawn(RecordedDecision rejection) {
        return recorded(rejection).anyMatch(lift -> lift.fact().cause() instanceof Cause.Withdrawn);
    }

    boolean isLifted(RecordedDecision rejection, Sha256 revision) {
        return recorded(rejection)
                .anyMatch(lift -> lift.fact().covers(revision)
                        && counts(rejection, lift.fact().cause()));
    }

    /** An overruling starts a new round, for which a forge may dismiss its reviews. So only a signed withdrawal undoes it. */
    boolean counts(RecordedDecision rejection, Cause cause) {
        return switch (cause) {
            case Cause.Withdrawn it -> true;
            case Cause.Approved(var revision) -> stillApproves(rejection.person(), rejection, revision, true);
            case Cause.Overruled(var revision, var by) ->
                by.stream().allMatch(person -> stillApproves(person, rejection, revision, false));
        };
    }

    /** True also if the ledger has no approval, as for the click of an author, which counts for no plan. */
    private boolean stillApproves(String person, RecordedDecision rejection, Sha256 revision, boolean dismissals) {
        List<RecordedDecision> later = IntStream.range(rejection.index() + 1, entries.size())
                .filter(i -> entries.get(i).fact() instanceof Decided it
                        && it.person().equals(person)
                        && it.poll().scope().map(RoundScope::revision).equals(Optional.of(revision)))
                .mapToObj(i -> RecordedDecision.of(i, entries.get(i).fact()).orElseThrow())
                .toList();
        String stack = rejection.poll().stack();
        boolean ofStack =
                later.stream().anyMatch(it -> it.approves() && it.poll().stack().equals(stack));
        List<RecordedDecision> approvals = later.stream()
                .filter(it -> it.approves() && (!ofStack || it.poll().stack().equals(stack)))
                .toList();
        return approvals.isEmpty()
                || approvals.stream()
                        .anyMatch(approval -> later.stream()
                                .noneMatch(it -> withdraws(it, approval) || (dismissals && dismisses(it, approval))));
    }

    private static boolean withdraws(RecordedDecision decision, RecordedDecision approval) {
        return decision.decision() == Decision.WITHDRAW
                && decision.poll().stack().equals(approval.poll().stack())
                && !approval.isAfter(decision);
    }

    private static boolean dismisses(RecordedDecision decision, RecordedDecision approval) {
        return decision.isDismissal()
                && decision.index() > approval.index()
                && decision.uid().equals(approval.uid())
                && decision.isSameAs(approval);
    }
}
