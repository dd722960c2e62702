package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * One person's verified vote for one round. Only {@link VoteVerifier} and {@link ReviewVerifier} make one, so that
 * holding a {@code Vote} means that every check passed. It counts when a {@link Ballot} is judged, not before.
 */
public final class Vote {

    /** How a vote reached us. */
    public enum Channel {
        /** An SSH-signed annotated tag. */
        SIGNED_TAG,
        /** A review in the forge: weaker, as a forge's account is. */
        FORGE_REVIEW
    }

    private final ApprovalStatement template;
    private final String person;
    private final Decision decision;
    private final Evidence evidence;
    private final Optional<ApprovalStatement> keptFrom;

    /**
     * What a vote rests on, for the ledger.
     *
     * @param ref where its tag stands; empty for a review
     * @param digest of the tag's raw bytes, or {@link ForgeReview#digest()}
     * @param fingerprint of the key; empty for a review
     * @param presence what the signature tells of the human
     * @param answers as typed, not judged in this version
     */
    public record Evidence(
            Channel channel, String ref, Sha256 digest, String fingerprint, Presence presence, List<String> answers) {
        /** Copies its list. */
        public Evidence {
            answers = List.copyOf(answers);
        }
    }

    Vote(ApprovalStatement template, String person, Decision decision, Evidence evidence) {
        this(template, person, decision, evidence, Optional.empty());
    }

    private Vote(
            ApprovalStatement template,
            String person,
            Decision decision,
            Evidence evidence,
            Optional<ApprovalStatement> keptFrom) {
        this.keptFrom = keptFrom;
        this.template = template;
        this.person = person;
        this.decision = decision;
        this.evidence = evidence;
    }

    /** What was voted on: change, round and plan. */
    public ApprovalStatement template() {
        return template;
    }

    /** For {@link Carryover}: this recorded approval, counting in a later round. */
    Vote keptFor(ApprovalStatement later) {
        return new Vote(later, person, decision, evidence, Optional.of(template));
    }

    /** The earlier round that the person approved, if this vote is kept from one. */
    public Optional<ApprovalStatement> keptFrom() {
        return keptFrom;
    }

    /** The voter's name on the roster. */
    public String person() {
        return person;
    }

    public Decision decision() {
        return decision;
    }

    public Evidence evidence() {
        return evidence;
    }

    /** Identifies the vote in the ledger. */
    public Sha256 digest() {
        return evidence.digest();
    }

    @Override
    public String toString() {
        return person + " " + decision.word() + " " + evidence.digest().shortName(12);
    }
}
