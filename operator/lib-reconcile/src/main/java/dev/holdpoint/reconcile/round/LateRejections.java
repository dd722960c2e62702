package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Dissent;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteCheck;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Finds the signed rejections and withdrawals that were pushed for a round as it ended, so that the ledger gets them all the same. */
public record LateRejections(ChangeContext context, IntFunction<Optional<VoteContext>> verified, Instant now) {
    LateRejections(ChangeContext context, EarlierRounds earlier, Instant now) {
        this(context, round -> earlier.verified(context, round), now);
    }

    /** The entries that the ledger lacks for the rounds before this one. */
    public List<Fact> before(int round) {
        Map<Sha256, Fact> found = new LinkedHashMap<>();
        for (int ended = 1; ended < round; ended++) {
            for (SignedTag tag : unrecorded(context, ended).keySet()) {
                entry(tag, ended).ifPresent(vote -> found.put(vote.digest(), vote));
            }
        }
        return List.copyOf(found.values());
    }

    /** A round's tags that may be rejections or withdrawals, and that the ledger lacks. */
    static Map<SignedTag, Dissent> unrecorded(ChangeContext context, int round) {
        Map<SignedTag, Dissent> found = new LinkedHashMap<>();
        for (SignedTag tag : context.repository().tags(context.refs(), RefNames.voteTags(context.id(), round))) {
            if (!context.history().recorded(context.uid(), round).votes().contains(Sha256.of(tag.raw()))) {
                Dissent.of(tag, context.id().toString(), context.settings().roster())
                        .ifPresent(dissent -> found.put(tag, dissent));
            }
        }
        return found;
    }

    private Optional<VoteRecorded> entry(SignedTag tag, int round) {
        return verified.apply(round)
                .or(() -> Dissent.previews(tag).stream()
                        .flatMap(preview -> PublishedRounds.read(context, preview).stream())
                        .filter(poll -> poll.template().round() == round)
                        .findFirst())
                .flatMap(poll -> new VoteVerifier(poll, context.settings().roster())
                                                .verify(tag, RoundFacts.asNamed(poll.template()), now)
                                        instanceof VoteCheck.Sound sound
                                && sound.vote().decision() != Decision.APPROVE
                        ? Optional.of(VoteRecorded.of(sound.vote(), poll, tag))
                        : Optional.empty());
    }
}
