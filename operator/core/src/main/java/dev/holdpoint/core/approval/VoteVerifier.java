package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the votes of one round under one roster, in the ten steps of {@link VoteStep}. The tagger's name and date
 * are ignored; the caller supplies the time. The caller must verify again just before the apply, with the roster, facts
 * and time of that moment.
 */
public final class VoteVerifier {

    private final VoteContext poll;
    private final Roster roster;

    /** @param roster the one in force at the time of judging */
    public VoteVerifier(VoteContext poll, Roster roster) {
        this.poll = poll;
        this.roster = roster;
    }

    /** All ten steps. */
    public VoteCheck verify(SignedTag tag, RoundFacts facts, Instant now) {
        VoteValidation examination = new VoteValidation(
                new Known(
                        poll.template(),
                        Optional.of(roster),
                        Optional.of(poll.previewCommit()),
                        Optional.of(poll.stack()),
                        Optional.of(poll.origin()),
                        Optional.of(facts)),
                tag,
                now);
        List<StepResult> steps = examination.run();
        return examination
                .finding()
                .<VoteCheck>map(finding -> new VoteCheck.Unsound(finding, steps))
                .orElseGet(() -> new VoteCheck.Sound(vote(examination, tag), steps));
    }

    /**
     * The same steps with only what is at hand, for people with a clone: a step that lacks what it needs says so. The
     * result cannot be counted.
     */
    public static Inspection inspect(Known known, SignedTag tag, Instant at) {
        VoteValidation examination = new VoteValidation(known, tag, at);
        List<StepResult> steps = examination.run();
        return new Inspection(steps, examination.finding());
    }

    /**
     * What an inspection may use.
     *
     * @param roster empty if unknown
     * @param previewCommit empty if unknown
     * @param stack empty if unknown
     * @param origin empty if unknown
     * @param facts empty if unknown
     */
    public record Known(
            ApprovalStatement template,
            Optional<Roster> roster,
            Optional<String> previewCommit,
            Optional<String> stack,
            Optional<Origin> origin,
            Optional<RoundFacts> facts) {}

    /** All ten steps and, if one failed, why. */
    public record Inspection(List<StepResult> steps, Optional<VoteFinding> finding) {}

    private Vote vote(VoteValidation examination, SignedTag tag) {
        Vote.Evidence evidence = new Vote.Evidence(
                Vote.Channel.SIGNED_TAG,
                tag.ref(),
                Sha256.of(tag.raw()),
                examination.signature().key().fingerprint(),
                examination.signature().presence(),
                examination.answers());
        return new Vote(poll.template(), examination.person(), examination.decision(), evidence);
    }
}
