package dev.holdpoint.settings;

import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * While a stack observes, the team's pipeline applies the base branch. The first take-in afterwards therefore counts as an import:
 * its commit becomes the one last applied. No other take-in does, because its commit may have edits that nobody has reviewed.
 */
public final class HandBacks {
    private HandBacks() {}

    /**
     * Whether a signed version of the stack has observed, and no change has applied or stored a state since. A cutover that found the
     * cluster's state in the backend ends a hand-back too: the pipeline left nothing to take in, so a later write is an emergency.
     */
    public static boolean isOpen(String stack, List<Proven> entries) {
        boolean kept = false;
        for (Proven entry : entries.reversed()) {
            if (observes(stack, entry)) {
                return true;
            }
            if (kept && isVersion(stack, entry)) {
                return false;
            }
            kept |= keptStack(entry).filter(stack::equals).isPresent();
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

    /** The backend entries that ended a hand-back, which a checkpoint must carry. */
    public static List<Proven> backendEntries(List<Proven> entries) {
        return IntStream.range(0, entries.size())
                .filter(i -> keptStack(entries.get(i))
                        .filter(stack ->
                                isOpen(stack, entries.subList(0, i)) && !isOpen(stack, entries.subList(0, i + 1)))
                        .isPresent())
                .mapToObj(entries::get)
                .toList();
    }

    private static Optional<String> keptStack(Proven entry) {
        return entry.fact() instanceof BackendRecorded backend && backend.mode() == BackendMode.KEPT
                ? Optional.of(backend.stack())
                : Optional.empty();
    }

    /** Whether the entry records a version of the stack that observes. */
    public static boolean observes(String stack, Proven entry) {
        return isVersion(stack, entry)
                && entry.fact() instanceof SettingsRecorded(var document)
                && RecordedStack.read(document).spec().observes();
    }

    private static boolean isVersion(String stack, Proven entry) {
        return entry.fact() instanceof SettingsRecorded(var document)
                && document.id().kind().equals("InfrastructureStack")
                && document.id().name().equals(stack);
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
