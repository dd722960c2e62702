package dev.holdpoint.core.approval;

import dev.holdpoint.core.verdict.Tier;
import java.util.List;
import java.util.Optional;

/**
 * Carries approvals from an earlier round of a change to the current one. It exists only for two rounds whose statements and
 * findings agree. Before it keeps a vote, the caller must check the policies, the ledger and both plan files.
 */
public final class Carryover {
    private final ApprovalStatement earlier;
    private final ApprovalStatement current;

    private Carryover(ApprovalStatement earlier, ApprovalStatement current) {
        this.earlier = earlier;
        this.current = current;
    }

    /** The carryover, or a clause that says why there is none. */
    public static Parsed<Carryover> between(VoteContext earlier, VoteContext current) {
        return statements(earlier.template(), current.template())
                .or(() -> bases(earlier.basis(), current.basis()))
                .<Parsed<Carryover>>map(Parsed.Bad::new)
                .orElseGet(() -> new Parsed.Ok<>(new Carryover(earlier.template(), current.template())));
    }

    private static Optional<String> statements(ApprovalStatement earlier, ApprovalStatement current) {
        return unless(
                        earlier.subject().uid().equals(current.subject().uid()) && earlier.round() < current.round(),
                        "it is no earlier round of this change")
                .or(() -> unless(earlier.pins().settings().equals(current.pins().settings()), "the settings changed"))
                .or(() -> unless(earlier.tier() == current.tier(), "the tier changed"))
                .or(() ->
                        unless(current.tier().compareTo(Tier.NORMAL) <= 0, "only tiers low and normal keep approvals"))
                .or(() -> unless(earlier.actions().equals(current.actions()), "the planned changes differ"));
    }

    private static Optional<String> bases(Optional<RoundBasis> earlier, Optional<RoundBasis> current) {
        if (earlier.isEmpty() || current.isEmpty()) {
            return Optional.of("the plan includes unapplied commits, or imports or restores a state");
        }
        return unless(earlier.get().sourceCommit().equals(current.get().sourceCommit()), "another commit was pushed")
                .or(() -> unless(earlier.get().findings().equals(current.get().findings()), "the findings differ"));
    }

    private static Optional<String> unless(boolean met, String otherwise) {
        return met ? Optional.empty() : Optional.of(otherwise);
    }

    /**
     * The earlier round's approvals, as votes of the current round.
     *
     * @param sound verified just now against the earlier round, under the roster in force
     * @param recorded what the ledger has about the earlier round; an approval is kept only if it is there
     */
    public List<Vote> keep(List<Vote> sound, Recorded recorded) {
        return sound.stream()
                .filter(vote -> vote.template().equals(earlier)
                        && vote.keptFrom().isEmpty()
                        && vote.decision() == Decision.APPROVE
                        && recorded.votes().contains(vote.digest())
                        && !recorded.replaced().contains(vote.digest())
                        && !recorded.withdrawn().contains(vote.person())
                        && recorded.rejected().isEmpty())
                .map(vote -> vote.keptFor(current))
                .toList();
    }
}
