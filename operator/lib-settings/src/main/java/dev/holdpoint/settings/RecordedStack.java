package dev.holdpoint.settings;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.Stalled;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;

/** A signed version of a stack, as a ledger recorded it. */
public record RecordedStack(String name, long version, StackSpec spec) {
    /** Every reconcile asks for all stacks. Documents are compared by identity, and the specs must not be modified. */
    private static final Map<SettingsDocument, RecordedStack> PARSED = Collections.synchronizedMap(new WeakHashMap<>());
    /**
     * The last version of each stack among these entries, by name. A ledger does not record that a stack was deleted.
     *
     * @throws Stalled if one cannot be read
     */
    public static List<RecordedStack> besides(String stack, List<Proven> entries) {
        SortedMap<String, SettingsDocument> last = new TreeMap<>();
        for (Proven entry : entries) {
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("InfrastructureStack")) {
                last.put(document.id().name(), document);
            }
        }
        last.remove(stack);
        return last.values().stream().map(RecordedStack::read).toList();
    }

    /** The last version of a stack that observed; empty if none did. */
    public static Optional<RecordedStack> lastObserving(String stack, List<Proven> entries) {
        for (Proven entry : entries.reversed()) {
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("InfrastructureStack")
                    && document.id().name().equals(stack)
                    && read(document).spec().observes()) {
                return Optional.of(read(document));
            }
        }
        return Optional.empty();
    }

    /** @throws Stalled if it cannot be read */
    public static RecordedStack read(SettingsDocument document) {
        return PARSED.computeIfAbsent(document, RecordedStack::parse);
    }

    private static RecordedStack parse(SettingsDocument document) {
        return switch (new CanonicalSettings().stack(document)) {
            case Parsed.Ok<StackSpec>(var spec) ->
                new RecordedStack(document.id().name(), document.id().version(), spec);
            case Parsed.Bad<StackSpec>(var reason) ->
                throw new Stalled("the ledger has " + document.id() + ", but " + reason
                        + "; install the release of Holdpoint that recorded it");
        };
    }
}
