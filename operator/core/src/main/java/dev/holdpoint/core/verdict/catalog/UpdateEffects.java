package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.text.Frozen;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the catalog knows about the effects of a type's attributes, beyond its protections.
 *
 * @param routine attributes whose update keeps the data, with everything below them
 * @param watched attributes whose values a rule judges, likewise
 * @param disruptions updates that cause an outage or cannot be undone
 * @param wipes attributes that name another resource, whose data the apply replaces or deletes
 */
public record UpdateEffects(Set<String> routine, Set<String> watched, List<Disruption> disruptions, List<Wipe> wipes) {
    public static final UpdateEffects NONE = new UpdateEffects(Set.of(), Set.of(), List.of(), List.of());

    public UpdateEffects {
        routine = Frozen.set(routine);
        watched = Frozen.set(watched);
        disruptions = List.copyOf(disruptions);
        wipes = List.copyOf(wipes);
    }

    /** Whether exactly this path is listed. */
    public boolean understands(String path) {
        return routine.contains(path) || watched.contains(path);
    }

    /** Whether a listed path lies below this one, whose keys are then the provider's names. */
    public boolean listsBelow(String path) {
        return Stream.concat(routine.stream(), watched.stream()).anyMatch(it -> it.startsWith(path + "."));
    }

    /** Without the attributes whose update a guard exempts. */
    UpdateEffects harmsOnly() {
        return new UpdateEffects(Set.of(), Set.of(), disruptions, wipes);
    }

    UpdateEffects withRoutine(List<String> more) {
        Set<String> all = new HashSet<>(routine);
        all.addAll(more);
        return new UpdateEffects(all, watched, disruptions, wipes);
    }

    /**
     * @param changes the attributes whose update has the effect
     * @param from patterns of the old value; empty for any
     * @param effect a clause for the review, such as "the provider deletes the node pool"
     */
    public record Disruption(List<String> changes, Set<String> from, String effect) {
        public Disruption {
            changes = List.copyOf(changes);
            from = Frozen.set(from);
        }
    }

    /**
     * @param target the attribute that names the other resource
     * @param when attribute → the values with which the data is lost
     * @param harm completes "the plan would", as in "restore a backup over its data"
     */
    public record Wipe(String target, Map<String, Set<String>> when, String harm) {
        public Wipe {
            when = Frozen.map(when);
        }
    }
}
