package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.ledger.RejectionLifted.Cause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The checks of lifts and orders that every reader of a ledger makes. They must accept what any release has written, so they are looser than
 * the {@link RejectionRules}, and must never become stricter.
 */
public final class RejectionAudit {
    private RejectionAudit() {}

    /** The people who rejected an order's change or pull request, and whose rejection was never lifted. Entries without a scope are exempt. */
    public static Set<String> ignoredBy(List<Proven> before, PlanApproved order, Roster roster) {
        Rejections rejections = new Rejections(before);
        return rejections
                .standing(RevisionChain.of(order.template().subject().uid(), PullRequestNumbers.of(order)))
                .stream()
                .filter(it -> it.poll().scope().isPresent()
                        && rejections.lifts().recorded(it).findAny().isEmpty())
                .map(RecordedDecision::person)
                .filter(person -> roster.person(person).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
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
