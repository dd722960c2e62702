package dev.holdpoint.settings;

import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import java.util.List;

/**
 * While a stack observes, the team's pipeline applies the base branch. The first take-in afterwards therefore counts as an import:
 * its commit becomes the one last applied. No other take-in does, because its commit may have edits that nobody has reviewed.
 */
public final class HandBacks {
    private HandBacks() {}

    /** Whether a signed version of the stack has observed, and no change has applied or stored a state since. */
    public static boolean isOpen(String stack, List<Proven> entries) {
        for (Proven entry : entries.reversed()) {
            if (observes(stack, entry)) {
                return true;
            }
            if (entry.fact() instanceof ChangeEnded end
                    && end.end() == ChangeEnded.End.APPLIED
                    && end.order()
                            .filter(it -> it.place().stack().equals(stack))
                            .isPresent()) {
                return false;
            }
        }
        return false;
    }

    /** Whether the entry records a version of the stack that observes. */
    public static boolean observes(String stack, Proven entry) {
        return entry.fact() instanceof SettingsRecorded(var document)
                && document.id().kind().equals("InfrastructureStack")
                && document.id().name().equals(stack)
                && RecordedStack.read(document).spec().observes();
    }

    /** Whether the commit of a successful change counts as applied. It does for an apply and an import, and not for other restores. */
    public static boolean appliesCommit(ChangeEnded end, Proven entry, List<Proven> entries) {
        return end.restoredFrom().isEmpty()
                || (end.outside().filter(it -> !it.discarded()).isPresent()
                        && isOpen(
                                end.order().orElseThrow().place().stack(),
                                entries.stream()
                                        .takeWhile(it -> it.entry().number()
                                                < entry.entry().number())
                                        .toList()));
    }
}
