package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.RejectionStatus;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.attestor.AttestorObservation.Counted;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.VoteCount;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the votes of a round into a change's status: also those that do not count, each with its reason. */
final class VoteReport {
    private static final int MAX_VOTES = 50;

    private static final int MAX_TEXT = 500;

    private VoteReport() {}

    static void write(ChangeStatus status, Counted seen) {
        VoteCount count = seen.votes().votes();
        List<Vote> kept = seen.votes().kept().votes();
        List<VoteStatus> votes = new ArrayList<>();
        for (Vote vote : Stream.concat(kept.stream(), count.sound().stream()).toList()) {
            if (vote.evidence().channel() == Vote.Channel.SIGNED_TAG
                    && !recorded(seen).replaced().contains(vote.digest())) {
                VoteStatus one = vote(vote.evidence().ref(), vote.person());
                decide(one, vote, seen);
                votes.add(one);
            }
        }
        // Reviews that count come first: on a public repository strangers could fill the list.
        reviews(seen, kept)
                .filter(result -> !isEarlierRejection(result, seen))
                .map(result -> review(result, seen))
                .sorted(Comparator.comparing((VoteStatus one) -> one.decision == null))
                .forEach(votes::add);
        for (VoteCount.Unsound unsound : count.unsound()) {
            VoteStatus one = vote(unsound.tag().ref(), personIn(unsound.tag().ref()));
            String message = unsound.finding().rule() + ": " + unsound.finding().message();
            one.finding = Excerpt.of(message, MAX_TEXT);
            votes.add(one);
        }
        if (seen instanceof Rendered rendered) {
            status.approvals = counted(count.ballot()) + "/" + required(rendered);
            status.countedRound = seen.snapshot().count().unrecorded() == 0 ? status.round : status.countedRound;
        } else {
            keepEarlier(status, votes, seen);
        }
        status.votes = votes.isEmpty() ? null : votes.subList(0, Math.min(votes.size(), MAX_VOTES));
        List<RejectionStatus> rejections = RejectionReport.of(seen);
        status.rejections = rejections.isEmpty() ? null : rejections;
    }

    /** An outdated round cannot compare plans. Its kept approvals stay listed, because they tell retention which plans to keep. */
    private static void keepEarlier(ChangeStatus status, List<VoteStatus> votes, Counted seen) {
        List<VoteStatus> kept = Stream.ofNullable(status.votes)
                .flatMap(List::stream)
                .filter(vote -> vote.keptFrom != null)
                .toList();
        votes.removeIf(vote -> vote.review != null && kept.stream().anyMatch(it -> vote.review.equals(it.review)));
        votes.addAll(0, kept);
        long people = votes.stream()
                .filter(vote -> Decision.APPROVE.word().equals(vote.decision))
                .map(vote -> vote.person)
                .distinct()
                .count();
        status.approvals = (seen.snapshot().count().ballot() instanceof BallotView.Denied ? 0 : people) + "/"
                + status.plan.required;
    }

    private static void decide(VoteStatus status, Vote vote, Counted seen) {
        boolean overridden = vote.decision() == Decision.APPROVE
                && vote.evidence().channel() == Vote.Channel.FORGE_REVIEW
                && (recorded(seen).withdrawn().contains(vote.person())
                        || seen.snapshot().count().others().rejections().stream()
                                .anyMatch(it -> it.signed()
                                        && it.blocks()
                                        && it.person().equals(vote.person())));
        if (overridden) {
            status.finding =
                    "vote-overridden: a review does not end a signed rejection or withdrawal; approve with holdpoint approve";
        } else {
            status.decision = vote.decision().word();
            status.keptFrom = keptFrom(vote);
        }
    }

    private static Recorded recorded(Counted seen) {
        ChangeContext context = seen.context();
        return context.history().recorded(context.uid(), seen.round());
    }

    /** Such a review is in the ledger for another round, and must not look as if it did not count. */
    private static boolean isEarlierRejection(ReviewVerifier.Result result, Counted seen) {
        return result instanceof ReviewVerifier.Result.Ignored ignored
                && ignored.review().decision() == Decision.REJECT
                && new Rejections(seen.context().history().proven())
                        .entryOf(ignored.review())
                        .isPresent();
    }

    /** Says why the approvals of an earlier round do not count, as the end of the message of a change that waits for approvals. */
    static String notKept(Counted seen) {
        return Optional.of(seen.votes())
                .filter(it -> it.votes().ballot() instanceof Ballot.Pending)
                .flatMap(it -> it.kept().lost())
                .map(why -> "; " + why)
                .orElse("");
    }

    /** A kept review takes the place of its result in this round, which says that it is for an earlier one. */
    private static Stream<ReviewVerifier.Result> reviews(Counted seen, List<Vote> kept) {
        History history = seen.context().history();
        List<ReviewVerifier.Result.Counts> counting = new ArrayList<>();
        for (Vote vote : kept) {
            history.reviews(seen.change().getMetadata().getUid(), keptFrom(vote)).stream()
                    .filter(it -> it.review().digest().equals(vote.digest()))
                    .forEach(it -> counting.add(new ReviewVerifier.Result.Counts(it.review(), vote)));
        }
        return Stream.concat(
                counting.stream(),
                seen.votes().votes().reviews().stream()
                        .filter(it -> !(it instanceof ReviewVerifier.Result.Ignored ignored
                                && counting.stream()
                                        .anyMatch(one -> one.review().isSameAs(ignored.review())))));
    }

    private static Integer keptFrom(Vote vote) {
        return vote.keptFrom().map(ApprovalStatement::round).orElse(null);
    }

    private static VoteStatus review(ReviewVerifier.Result result, Counted seen) {
        VoteStatus status = new VoteStatus();
        switch (result) {
            case ReviewVerifier.Result.Counts(var review, var vote) -> {
                status.review = review.id();
                status.person = vote.person();
                decide(status, vote, seen);
            }
            case ReviewVerifier.Result.Ignored(var review, var person, var finding) -> {
                status.review = review.id();
                status.person = person.orElse("unknown-" + review.account().id());
                status.finding = Excerpt.of(finding.rule() + ": " + finding.message(), MAX_TEXT);
            }
        }
        return status;
    }

    private static VoteStatus vote(String ref, String person) {
        VoteStatus vote = new VoteStatus();
        vote.person = person;
        vote.tag = RefNames.shortName(ref);
        return vote;
    }

    /** Whose name the tag bears; who signed it, nobody knows. */
    private static String personIn(String ref) {
        String name = RefNames.personOfVote(ref);
        return name.matches("[a-z0-9][-a-z0-9.]{0,62}")
                ? name
                : "unknown-" + Sha256.of(ref.getBytes(StandardCharsets.UTF_8)).shortName(8);
    }

    private static int counted(Ballot ballot) {
        return switch (ballot) {
            case Ballot.Pending pending -> pending.approvers().size();
            case Ballot.Denied denied -> 0;
            case Ballot.Granted granted -> granted.votes().size();
        };
    }

    private static int required(Rendered seen) {
        boolean covered = seen.votes().votes().cover().isPresent();
        return covered ? 0 : seen.preview().derived().quorum().required();
    }
}
