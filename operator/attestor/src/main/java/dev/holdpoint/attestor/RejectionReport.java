package dev.holdpoint.attestor;

import dev.holdpoint.api.RejectionStatus;
import dev.holdpoint.attestor.AttestorObservation.Counted;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Rejection;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.review.text.RejectionText;
import dev.holdpoint.review.text.RevertCommands;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the rejections that concern a round, for its status. */
final class RejectionReport {
    private static final int MAX_REJECTIONS = 32;

    /** Keeps the commands within their status field. After their revert, the comment lists the next commits. */
    private static final int MAX_REVERTED = 100;

    private RejectionReport() {}

    /** Those that block come first. Of one person's rejections of one stack, only the last is listed. */
    static List<RejectionStatus> of(Counted seen) {
        Set<List<Object>> listed = new HashSet<>();
        return seen.snapshot().count().others().rejections().reversed().stream()
                .filter(it ->
                        listed.add(List.of(it.person(), it.poll().stack(), it.effect(), it.signed(), it.pullRequest())))
                .sorted(Comparator.comparing(Rejection::effect)
                        .thenComparing(it -> !it.poll().stack().equals(ChangeGroup.stack(seen.change()))))
                .limit(MAX_REJECTIONS)
                .map(it -> status(it, seen.context(), seen.votes()))
                .toList();
    }

    /** Names the rejections of other revisions and changes, as the end of the change's message. */
    static String ofOtherRounds(Counted seen) {
        return BallotObserver.isGiven(seen.snapshot().count().ballot())
                ? ""
                : of(seen).stream()
                        .filter(it -> it.revised != null || !it.blocks)
                        .map(it -> "; " + RejectionText.what(it, text -> text))
                        .distinct()
                        .limit(NameList.FEW)
                        .collect(Collectors.joining());
    }

    /** Why an apply pod stopped. The author of another pull request has no other way to learn which rejection that was. */
    static Optional<String> whyStopped(List<Rejection> named) {
        return named.stream()
                .filter(Rejection::blocks)
                .findFirst()
                .map(it -> "rejected by " + it.person()
                        + (it.followed()
                                ? it.pullRequest()
                                                .map(number -> " in pull request " + number)
                                                .orElse(" in another change")
                                        + ", whose edit is on the base branch and in this plan"
                                : ""));
    }

    private static RejectionStatus status(Rejection rejection, ChangeContext context, RoundJudge.Counted count) {
        ApprovalStatement rejected = rejection.poll().template();
        boolean own = rejected.subject().uid().equals(context.uid());
        RejectionStatus status = new RejectionStatus();
        status.person = rejection.person();
        status.change = own ? null : rejected.subject().name();
        status.round = rejected.round();
        status.stack = rejection.poll().stack();
        status.pullRequest = rejection.pullRequest().orElse(null);
        status.signed = rejection.signed();
        status.blocks = rejection.blocks();
        status.overruledBy = rejection.overruledBy().isEmpty() ? null : String.join(", ", rejection.overruledBy());
        status.leftRoster = rejection.effect() == Rejection.Effect.LEFT_ROSTER ? true : null;
        status.separate = (rejection.followed() || rejection.effect() == Rejection.Effect.SEPARATE) ? true : null;
        status.contained = rejection.followed() ? true : null;
        Optional<Sha256> revision = count.poll().scope().map(RoundScope::revision);
        boolean revised = rejection
                .poll()
                .scope()
                .map(it -> !revision.equals(Optional.of(it.revision())))
                .orElse(!own);
        status.revised = revised ? true : null;
        if (rejection.blocks()) {
            status.toOverrule = rejection.required() + 1;
            status.mayOverrule = mayOverrule(rejection, context, count);
        }
        if (rejection.blocks() && !rejection.toRevert().isEmpty()) {
            revert(status, rejection, context);
        }
        if (revised && !rejection.followed() && status.stack.equals(context.stack())) {
            rejection
                    .poll()
                    .scope()
                    .flatMap(it -> count.rejections().resources().get().since(it.resources()))
                    .ifPresent(difference -> status.difference = RejectionText.difference(difference));
        }
        return status;
    }

    /** A take-in holds every pull request but its own, so a separate revert could not be applied. */
    private static void revert(RejectionStatus status, Rejection rejection, ChangeContext context) {
        RevertCommands commands = new RevertCommands(
                context.settings().repository().getSpec().baseBranch,
                rejection.toRevert().stream().limit(MAX_REVERTED).toList());
        Optional<String> emergency = ChangeOrigin.pullRequest(context.change())
                .filter(pull ->
                        new TakeIns(context.history()).awaited(context.stack()).contains(pull.number()))
                .flatMap(ChangeOrigin.PullRequest::branch);
        status.revert = emergency.map(commands::on).orElseGet(commands::onNewBranch);
        status.revertHere = emergency.isPresent() ? true : null;
    }

    private static int mayOverrule(Rejection rejection, ChangeContext context, RoundJudge.Counted count) {
        Roster roster = context.settings().roster();
        Set<String> barred = roster.barred(count.poll().origin()).ok().orElse(Set.of());
        return (int) roster.content().people().stream()
                .filter(person -> rejection.canBeOverruledBy(person)
                        && !barred.contains(person.name())
                        && !count.rejections().blockers().contains(person.name()))
                .count();
    }
}
