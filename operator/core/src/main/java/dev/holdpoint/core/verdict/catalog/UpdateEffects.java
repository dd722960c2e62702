package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the catalog knows about the effects of a type's attributes, beyond its protections.
 *
 * @param routine attributes whose update keeps the data, with everything below them
 * @param watched attributes whose values a rule judges, likewise
 * @param hardening attributes whose update keeps the data if it moves to the safe side
 * @param disruptions updates that cause an outage, end someone's access or cannot be undone
 * @param wipes attributes that name another resource, whose data the apply replaces or deletes
 * @param later attribute of {@code acts} → what then happens, as a clause
 * @param stable computed attribute → the arguments that decide it, apart from a revision number
 */
public record UpdateEffects(
        Set<String> routine,
        Set<String> watched,
        Map<String, SafeSide> hardening,
        List<Disruption> disruptions,
        List<Wipe> wipes,
        Map<String, String> later,
        Map<String, List<String>> stable) {
    public static final UpdateEffects NONE = of(Set.of(), Set.of());

    public UpdateEffects {
        hardening = Frozen.map(hardening);
        later = Frozen.map(later);
        stable = Frozen.map(stable);
        routine = Frozen.set(routine);
        watched = Frozen.set(watched);
        disruptions = List.copyOf(disruptions);
        wipes = List.copyOf(wipes);
    }

    static UpdateEffects of(Set<String> routine, Set<String> watched) {
        return new UpdateEffects(routine, watched, Map.of(), List.of(), List.of(), Map.of(), Map.of());
    }

    /** Whether an update moves this attribute to its safe side, and nowhere away from it. */
    public boolean hardens(String path, Value before, Value after) {
        SafeSide side = hardening.get(path);
        return side != null
                && side.lowers(after.at(path), before.at(path))
                && !side.lowers(before.at(path), after.at(path));
    }

    /** Whether exactly this path is listed. */
    public boolean understands(String path) {
        return routine.contains(path) || watched.contains(path);
    }

    /** Whether a listed path lies below this one, whose keys are then the provider's names. */
    public boolean listsBelow(String path) {
        return Stream.of(routine, watched, hardening.keySet())
                .flatMap(Set::stream)
                .anyMatch(it -> it.startsWith(path + "."));
    }

    /** Without the attributes whose update a guard exempts. */
    UpdateEffects harmsOnly() {
        return new UpdateEffects(Set.of(), Set.of(), Map.of(), disruptions, wipes, later, Map.of());
    }

    UpdateEffects withRoutine(List<String> more) {
        Set<String> all = new HashSet<>(routine);
        all.addAll(more);
        return new UpdateEffects(all, watched, hardening, disruptions, wipes, later, stable);
    }

    /**
     * @param changes the attributes whose update has the effect
     * @param from patterns of the old value; empty for any
     * @param to patterns of the new value; empty for any
     * @param when attribute → the values that the resource must have afterwards
     * @param target for a setting of another resource, the attribute that names it. Creating the setting then counts too
     * @param effect a clause for the review, such as "the provider deletes the node pool"
     */
    public record Disruption(
            Kind kind,
            List<String> changes,
            Set<String> from,
            Set<String> to,
            Map<String, Set<String>> when,
            Optional<String> target,
            String effect) {
        /** The catalog's fields {@code disrupts}, {@code locks} and {@code notes}. */
        public enum Kind {
            DISRUPTS,
            LOCKS,
            NOTES
        }

        public Disruption {
            changes = List.copyOf(changes);
            from = Frozen.set(from);
            to = Frozen.set(to);
            when = Frozen.map(when);
        }

        /** Whether each new value requires approval, so that a guard need not ask about these attributes again. */
        public boolean coversAllValues() {
            return kind == Kind.DISRUPTS && to.isEmpty() && when.isEmpty();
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
