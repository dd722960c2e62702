package dev.holdpoint.review.derive;

import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.approval.VoteCheck;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.VoteRecorded;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All tags and forge reviews of one round, each verified, and what they amount to.
 *
 * @param sound votes in which every step held
 * @param unsound tags that do not count, each with its finding
 * @param ballot what the sound ones amount to, with what the ledger remembers
 * @param cover the auto-approval rule that makes up for missing votes; empty if the votes suffice, or if no rule helps
 * @param reviews each account's latest forge review; those that count are among the sound votes too
 */
public record VoteCount(
        List<Vote> sound,
        List<Unsound> unsound,
        Ballot ballot,
        Optional<AutoApproval> cover,
        List<ReviewVerifier.Result> reviews) {
    /** A tag that does not count, and why. */
    public record Unsound(SignedTag tag, VoteFinding finding) {}

    /** What the ledger does not have yet; a vote is recorded before it counts. */
    public List<Vote> unrecorded(Recorded recorded) {
        return sound.stream()
                .filter(vote -> !recorded.votes().contains(vote.digest()))
                .toList();
    }

    /** What to append to the ledger for the tags that it does not have yet, in their order. */
    public List<VoteRecorded> toRecord(VoteContext poll, List<SignedTag> tags, Recorded recorded) {
        Map<Sha256, SignedTag> byDigest = new HashMap<>();
        tags.forEach(tag -> byDigest.put(Sha256.of(tag.raw()), tag));
        return unrecorded(recorded).stream()
                .filter(vote -> vote.evidence().channel() == Vote.Channel.SIGNED_TAG)
                .map(vote -> VoteRecorded.of(vote, poll, byDigest.get(vote.digest())))
                .toList();
    }

    /** Verifies and counts. Junk under a person's name is a finding and stops nobody else's vote. */
    public static VoteCount of(VoteContext poll, Roster roster, List<SignedTag> tags, Standing standing, Instant now) {
        return of(poll, roster, tags, List.of(), List.of(), standing, now);
    }

    /** The same with forge reviews and approvals kept from earlier rounds, which are verified already. */
    public static VoteCount of(
            VoteContext poll,
            Roster roster,
            List<SignedTag> tags,
            List<ReviewVerifier.Result> reviews,
            List<Vote> kept,
            Standing standing,
            Instant now) {
        VoteVerifier verifier = new VoteVerifier(poll, roster);
        List<Vote> sound = new ArrayList<>();
        List<Unsound> unsound = new ArrayList<>();
        for (SignedTag tag : tags) {
            switch (verifier.verify(tag, standing.facts(), now)) {
                case VoteCheck.Sound good -> sound.add(good.vote());
                case VoteCheck.Unsound bad -> unsound.add(new Unsound(tag, bad.finding()));
            }
        }
        for (ReviewVerifier.Result review : reviews) {
            if (review instanceof ReviewVerifier.Result.Counts counts) {
                sound.add(counts.vote());
            }
        }
        List<Vote> all = Stream.concat(sound.stream(), kept.stream()).toList();
        Ballot ballot = Ballot.judge(poll.template(), all, standing.recorded(), standing.quorum());
        // Who rejects is heard, whatever was said beforehand; and no use is counted of what people approved themselves.
        Optional<AutoApproval> cover = ballot instanceof Ballot.Pending ? standing.cover() : Optional.empty();
        if (cover.isPresent()) {
            ballot = Ballot.judge(poll.template(), all, standing.recorded(), Quorum.nobody());
        }
        return new VoteCount(List.copyOf(sound), List.copyOf(unsound), ballot, cover, reviews);
    }

    /**
     * What holds besides the votes.
     *
     * @param facts read again from their sources
     * @param recorded what the ledger holds about this round
     * @param quorum how many people the verdict asks for
     * @param cover the standing rule that covers the plan at this moment
     */
    public record Standing(RoundFacts facts, Recorded recorded, Quorum quorum, Optional<AutoApproval> cover) {}
}
