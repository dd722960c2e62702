package dev.holdpoint.core.approval;

import static dev.holdpoint.core.approval.VoteFinding.NextActor.APPROVERS;
import static dev.holdpoint.core.approval.VoteFinding.NextActor.PLATFORM;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a forge review counts in one round. The forge's own idea of "stale" or "official" is ignored: Gitea keeps
 * approvals across some pushes, and GitHub moves a review to the new head when a force-push leaves the diff unchanged.
 *
 * @param roster the one in force now
 * @param published when the round's plan was published, in whole seconds
 */
public record ReviewVerifier(VoteContext poll, Roster roster, Instant published) {

    /** The result for one review. */
    public sealed interface Result {
        /** The review is this vote. */
        record Counts(ForgeReview review, Vote vote) implements Result {}

        /** @param person the reviewer's name, if they are on the roster */
        record Ignored(ForgeReview review, Optional<String> person, VoteFinding finding) implements Result {}
    }

    /** @param review its account's latest, see {@link ForgeReview#latest} */
    public Result verify(ForgeReview review, RoundFacts facts, Instant now) {
        Optional<Person> reviewer = roster.holderOf(review.account());
        if (reviewer.isEmpty()) {
            String why = review.account() + " belongs to nobody on the roster, version " + roster.version();
            return new Result.Ignored(
                    review, Optional.empty(), new VoteFinding(VoteStep.PERSON, "voter-unknown", why, PLATFORM));
        }
        Person person = reviewer.get();
        return Eligibility.of(person, review.decision(), roster, poll)
                .or(() -> binding(review))
                .or(() -> DataConfirmation.finding(
                        poll.template(),
                        review.decision(),
                        review.typed(),
                        "approve again with each address in the review's text (on GitLab, in a new comment)"))
                .or(() -> Eligibility.expiry(poll.template(), review.decision(), now))
                .or(() -> Eligibility.staleness(poll.template(), facts))
                .<Result>map(finding -> new Result.Ignored(review, Optional.of(person.name()), finding))
                .orElseGet(() -> new Result.Counts(review, vote(review, person)));
    }

    /** Whether the review approves this round's plan, whether or not its reviewer may. It then takes back their own rejection. */
    public boolean approvesPlan(ForgeReview review) {
        return review.decision() == Decision.APPROVE && binding(review).isEmpty();
    }

    private Optional<VoteFinding> binding(ForgeReview review) {
        if (!review.commit().equals(poll.previewCommit())) {
            return again("vote-elsewhere", "the review is for another commit than the current plan");
        }
        // Gitea dates a review from its first draft comment. That may cost an approval, but must never hide a
        // rejection.
        if (review.decision() == Decision.APPROVE && review.submitted().isBefore(published)) {
            return again("vote-too-early", "the review was submitted before the current plan was published");
        }
        return review.dismissed() ? again("vote-dismissed", "the review was dismissed") : Optional.empty();
    }

    private static Optional<VoteFinding> again(String rule, String why) {
        return Optional.of(new VoteFinding(VoteStep.PLACE, rule, why + "; read the plan and review again", APPROVERS));
    }

    private Vote vote(ForgeReview review, Person person) {
        Vote.Evidence evidence =
                new Vote.Evidence(Vote.Channel.FORGE_REVIEW, "", review.digest(), "", Presence.UNKNOWN, List.of());
        return new Vote(poll.template(), person.name(), review.decision(), evidence);
    }
}
