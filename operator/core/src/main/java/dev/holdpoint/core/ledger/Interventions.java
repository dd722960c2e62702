package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers from a ledger which applies are stopped or paused. */
public record Interventions(History history) {
    /** The entries that stop the apply of this round, oldest first: a stop, and perhaps a kill. */
    public List<Intervention> stops(String changeUid, int round) {
        return history.stops(changeUid).stream()
                .filter(it -> it.change().orElseThrow().round() == round)
                .toList();
    }

    /** The pause that is in force for a stack. Of the entries that cover the stack, the newest decides. */
    public Optional<Intervention> pause(String stack) {
        return history.pauses().stream()
                .filter(it -> it.coversAll() || it.stack().equals(stack))
                .findFirst()
                .filter(it -> it.action() == Action.PAUSE);
    }

    /** The entries that still decide about some stack, newest first. */
    public List<Intervention> decisive() {
        Map<String, Intervention> newest = new LinkedHashMap<>();
        for (Intervention entry : history.pauses()) {
            newest.putIfAbsent(entry.stack(), entry);
            if (entry.coversAll()) {
                break;
            }
        }
        return List.copyOf(newest.values());
    }

    /** Whether a request to pause or resume was signed on this ledger, and nobody has decided about its stacks since. */
    public boolean isCurrent(InterventionRequest request) {
        List<Proven> entries = history.proven();
        return Proven.upTo(entries, request.anchor())
                .filter(before -> !before.isEmpty())
                .filter(before -> entries.subList(before.size(), entries.size()).stream()
                        .noneMatch(later -> later.fact() instanceof LedgerGap
                                // Its signer cannot have known of that loss.
                                || (later.fact() instanceof BackendRecorded lost
                                        && lost.mode().isLost()
                                        && request.action() == Action.RESUME
                                        && lost.stack().equals(request.target()))
                                || (later.fact() instanceof Intervention it && overlaps(it, request))))
                .isPresent();
    }

    private static boolean overlaps(Intervention entry, InterventionRequest request) {
        // A pause of one stack leaves a request to pause all of them open.
        boolean widens = request.action() == Action.PAUSE && entry.action() == Action.PAUSE;
        return !entry.action().endsApply()
                && (entry.coversAll()
                        || entry.stack().equals(request.target())
                        || (request.target().equals(InterventionRequest.ALL_STACKS) && !widens));
    }
}
