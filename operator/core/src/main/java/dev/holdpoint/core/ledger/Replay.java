package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Carryover;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that each entry is consistent with all earlier ones. A signature does not protect against a faulty or
 * malicious attestor; these checks do, for every reader.
 */
final class Replay {
    private ProvenHistory history;

    Replay(ProvenHistory history) {
        this.history = history;
    }

    ProvenHistory history() {
        return history;
    }

    /** Takes the next entry, or says why it cannot be the next. */
    Optional<String> take(Proven next) {
        Instant time = next.entry().time();
        if (!history.timeOfNext(time).equals(time)) {
            return Optional.of("its time " + time + " lies before that of an earlier entry, " + history.latest());
        }
        Optional<String> problem = switch (next.fact()) {
            case SettingsRecorded it -> settings(it.document());
            case VoteRecorded it -> vote(it);
            case ReviewWitnessed it -> review(it);
            case RejectionLifted it -> RejectionAudit.problem(history.proven(), it);
            case PlanApproved it -> approved(it);
            case PodIntended it -> intent(it);
            case ChangeRefused it -> refused(it);
            case ChangeEnded it -> ended(it);
            case Intervention it -> it.change().flatMap(change -> stop(it, change));
            case BackendRecorded it -> Optional.empty();
            case LedgerGap it -> it.problem(history);
            case Checkpoint it -> checkpoint(it, time);
        };
        if (problem.isEmpty()) {
            history = history.with(next);
        }
        return problem;
    }

    private Optional<String> checkpoint(Checkpoint checkpoint, Instant time) {
        if (checkpoint.horizon().isBefore(history.horizon())
                || checkpoint.horizon().isAfter(time)) {
            return Optional.of("its horizon is before that of the previous checkpoint, or after its own time");
        }
        return wrongUnless(
                checkpoint
                        .contents()
                        .filter(contents -> Arrays.equals(
                                CarriedEntries.render(contents.carried()),
                                CarriedEntries.render(Compaction.carried(history, contents.needs()))))
                        .isPresent(),
                "the entries that it carries are not those that follow from the ledger before it");
    }

    private Optional<String> settings(SettingsDocument document) {
        return history.settings(document.id().kind(), document.id().name())
                .filter(before -> before.id().version() >= document.id().version())
                .map(before -> document.id() + " does not rise above " + before.id());
    }

    private static Optional<String> vote(VoteRecorded vote) {
        return wrongUnless(
                vote.tag().ref().startsWith(vote.poll().template().tagPrefix()),
                "its tag stands in another round or change than its template");
    }

    private Optional<String> review(ReviewWitnessed seen) {
        ApprovalStatement template = seen.poll().template();
        boolean recorded = history.recorded(template.subject().uid(), template.round())
                .votes()
                .contains(seen.review().digest());
        return wrongUnless(recorded || !seen.review().dismissed(), "it dismisses a review that is not recorded");
    }

    private Optional<String> approved(PlanApproved approved) {
        String uid = approved.template().subject().uid();
        int round = approved.template().round();
        String stack = approved.place().stack();
        long last = history.lastOrder(stack);
        if (approved.place().order() <= last) {
            return Optional.of("order " + approved.place().order() + " of stack " + stack + " does not rise above "
                    + last + ", which was given before");
        }
        Optional<Long> earlier = history.order(uid, round, approved.plan());
        if (earlier.isPresent()) {
            return Optional.of("this plan was given order " + earlier.get() + " before; one plan has one order");
        }
        if (history.ended(uid)) {
            return Optional.of("the change had ended before");
        }
        Set<String> rejected = history.recorded(uid, round)
                .alsoRejectedBy(earlierRejecters(approved))
                .rejected();
        if (!rejected.isEmpty()) {
            return Optional.of("the round was rejected by " + String.join(", ", rejected));
        }
        Set<String> unheard = new HashSet<>(approved.ballot().approvers());
        unheard.removeAll(history.decisions(uid).approvers(round));
        for (KeptRound kept : approved.ballot().kept()) {
            Optional<String> problem = kept(approved, kept);
            if (problem.isPresent()) {
                return Optional.of("it keeps approvals of round " + kept.round() + ", but " + problem.get());
            }
            kept.approvers().forEach(unheard::remove);
        }
        if (!unheard.isEmpty()) {
            return Optional.of("no " + Decision.APPROVE.word() + " is recorded that stands, of " + unheard);
        }
        int people = new HashSet<>(approved.ballot().approvers()).size();
        return wrongUnless(
                people >= approved.ballot().quorum().required(),
                "it names " + people + " approvers where "
                        + approved.ballot().quorum().required() + " were required");
    }

    /** Only for entries of release 0.5.0. Whether a later rejection blocks depends on the roster, so the audit checks that. */
    private List<String> earlierRejecters(PlanApproved approved) {
        String uid = approved.template().subject().uid();
        int round = approved.template().round();
        Optional<RoundContent> content = history.polls(uid).reversed().stream()
                .filter(poll -> poll.template().round() == round
                        || approved.ballot().kept().stream()
                                .anyMatch(
                                        kept -> kept.round() == poll.template().round()))
                .findFirst()
                .flatMap(VoteContext::content);
        return history.decisions(uid)
                .blockedByContent(round, content, approved.ballot().cover().isPresent());
    }

    private Optional<String> kept(PlanApproved approved, KeptRound kept) {
        String uid = approved.template().subject().uid();
        Optional<VoteContext> earlier = history.polls(uid).stream()
                .filter(it -> it.template().round() == kept.round()
                        && it.template().pins().plan().equals(kept.plan()))
                .findFirst();
        if (earlier.isEmpty()) {
            return Optional.of("no vote on that plan is recorded");
        }
        // The attestor decided on the entries that it had.
        KeepRules rules = new KeepRules(
                history.compacted(), earlier.get(), approved.poll(earlier.get().origin()));
        if (rules.carryover() instanceof Parsed.Bad<Carryover>(var reason)) {
            return Optional.of(reason);
        }
        Set<String> standing = history.decisions(uid).approvers(kept.round());
        standing.removeAll(rules.recorded().withdrawn());
        return wrongUnless(
                standing.containsAll(kept.approvers()), "one of them is not recorded, or was withdrawn or dismissed");
    }

    private Optional<String> refused(ChangeRefused refused) {
        String uid = refused.subject().uid();
        if (history.ended(uid)) {
            return Optional.of("the change had ended before");
        }
        return wrongUnless(
                !history.refused(uid, refused.subject().round()), "the refusal of this round was recorded before");
    }

    private Optional<String> intent(PodIntended intent) {
        String order = "order " + intent.place().order() + " of stack "
                + intent.place().stack();
        Optional<String> other =
                history.intent(intent.place().stack(), intent.place().order());
        if (other.isPresent()) {
            return Optional.of(order + " was given to the pod " + other.get() + " before; one order has one pod");
        }
        return wrongUnless(history.approval(intent.place()).isPresent(), order + " was never approved");
    }

    private Optional<String> stop(Intervention stop, ChangeEnded.Subject change) {
        int earlier =
                new Interventions(history).stops(change.uid(), change.round()).size();
        return wrongUnless(
                !history.ended(change.uid()) && earlier == (stop.kind() == EntryKind.KILL ? 1 : 0),
                "an apply that has not ended is stopped once, and can then be killed once");
    }

    private Optional<String> ended(ChangeEnded end) {
        if (history.ended(end.subject().uid())) {
            return Optional.of("the change had ended before");
        }
        if (end.order().isEmpty()) {
            return wrongUnless(end.end() != ChangeEnded.End.APPLIED, "a change cannot be applied without an order");
        }
        ChangeEnded.Order order = end.order().get();
        Optional<PlanApproved> approval = history.approval(order.place());
        if (approval.isEmpty()) {
            return Optional.of("its order was never given");
        }
        Sha256 plan = approval.get().plan();
        if (!plan.equals(order.plan())
                || !approval.get()
                        .template()
                        .subject()
                        .uid()
                        .equals(end.subject().uid())) {
            return Optional.of("its order was given to another change or plan");
        }
        boolean claimed =
                history.intent(order.place().stack(), order.place().order()).isPresent();
        return wrongUnless(claimed || end.end() != ChangeEnded.End.APPLIED, "it was applied by a pod nobody named");
    }

    private static Optional<String> wrongUnless(boolean holds, String otherwise) {
        return holds ? Optional.empty() : Optional.of(otherwise);
    }
}
