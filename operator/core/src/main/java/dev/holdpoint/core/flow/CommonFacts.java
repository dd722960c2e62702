package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.change.Requested;
import java.time.Instant;
import java.util.Optional;

/**
 * The facts that every {@link ControllerSnapshot} has: the kind of the change, and the reasons to end it early.
 *
 * @param partial whether the plan has targets or only refreshes, so that the edits are not merged
 * @param expires when the change ends, unless its apply has started
 * @param predatesGap whether the signers have continued after lost ledger entries since the change was created
 * @param mergedByTeam whether the team merged the edits itself, as it does on a stack that only observes
 */
public record CommonFacts(
        FlowPhase phase,
        int round,
        Requested requested,
        boolean partial,
        DraftState draft,
        StackMode mode,
        Optional<String> withdrawal,
        Optional<String> supersededBy,
        Optional<Instant> expires,
        boolean predatesGap,
        boolean mergedByTeam) {

    public boolean observes() {
        return mode == StackMode.OBSERVE;
    }
}
