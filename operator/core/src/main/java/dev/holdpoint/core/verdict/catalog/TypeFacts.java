package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the catalog knows of a type of resource.
 *
 * @param type resource type
 * @param known whether any catalog knows it; what none knows is judged strictly
 * @param holds the heaviest of what is lost with it
 * @param all what is lost with it, as the catalog and each policy say
 * @param protections attribute path → the side that protects
 * @param newVersion replacing is how this type is edited (task definitions, secret versions): judged as an update
 * @param protects set if the resource itself protects another one
 * @param identity the attributes that show two addresses to be the same resource
 * @param traits who can reach it, what it lets others do, what it does by itself
 * @param restore how it could come back; empty when it could not
 * @param where attribute path → value → the content of a resource with that value, for types whose instances differ
 * @param edition the first edition of the policies in which the type counts as known
 */
public record TypeFacts(
        String type,
        boolean known,
        Holds holds,
        Set<Holds> all,
        Map<String, SafeSide> protections,
        boolean newVersion,
        Optional<Protector> protects,
        List<String> identity,
        Traits traits,
        String restore,
        Map<String, Map<String, Holds>> where,
        int edition) {
    /** Names that say by themselves which side protects: providers add attributes to known types as well. */
    private static final Map<Pattern, SafeSide> TELLING = Map.of(
            Pattern.compile(
                    "(.+_)?(deletion|delete|termination|drop)_protection(_enabled)?|prevent_(deletion|destroy)"),
            new SafeSide.Only("true"),
            Pattern.compile("skip_final_.+|force_(destroy|delete)"),
            new SafeSide.Only("false"),
            Pattern.compile("deletion_policy"),
            new SafeSide.Not("DELETE"),
            Pattern.compile("(?!.*(insights|metric)).*retention.*"),
            new SafeSide.Rising(1, false));

    /** The one deletion policy of Google's that stops a deletion; the others say how it goes. */
    private static final String PREVENT = "PREVENT";

    public TypeFacts {
        where = Collections.unmodifiableMap(new LinkedHashMap<>(where));
        all = Frozen.set(all);
        protections = Collections.unmodifiableMap(new LinkedHashMap<>(protections));
        identity = List.copyOf(identity);
    }

    /** As one catalog has it. */
    public TypeFacts(
            String type,
            boolean known,
            Holds holds,
            Map<String, SafeSide> protections,
            boolean newVersion,
            Optional<Protector> protects,
            List<String> identity,
            Traits traits,
            String restore) {
        this(
                type,
                known,
                holds,
                Set.of(holds),
                protections,
                newVersion,
                protects,
                identity,
                traits,
                restore,
                Map.of(),
                1);
    }

    /** The same, where the attributes of a thing tell what it holds. */
    public TypeFacts where(Map<String, Map<String, Holds>> tells) {
        return new TypeFacts(
                type, known, holds, all, protections, newVersion, protects, identity, traits, restore, tells, edition);
    }

    /** The same entry, listed from this edition. */
    public TypeFacts from(int first) {
        return new TypeFacts(
                type, known, holds, all, protections, newVersion, protects, identity, traits, restore, where, first);
    }

    /** Whether the type was unknown in an earlier edition. Its entry then adds to the generic checks, and replaces none. */
    public boolean listedLater() {
        return edition > 1;
    }

    /** Whether the type is listed, but counts as unknown in the stack's edition. */
    public boolean awaitsEdition() {
        return listedLater() && !known;
    }

    /** The facts for the checks that infer exposure and policies from names and values. */
    public TypeFacts forGenericChecks() {
        return listedLater() ? unknown(type) : this;
    }

    /** The facts before the entry's edition: an unknown type, with the parts of the entry that tighten. */
    TypeFacts beforeItsEdition() {
        Map<String, SafeSide> sides = new LinkedHashMap<>(protections);
        // A guard exempts updates of an attribute with one safe value. The wrapper judges alike, without that
        // exemption.
        sides.replaceAll((path, side) -> side instanceof SafeSide.Only && !isTelling(path)
                ? new SafeSide.Partly(side, Map.of(), Map.of())
                : side);
        // The lift for a credential needs no backup, but that for an unknown type does.
        Holds kept = holds.stateful() && !traits.credential() ? holds : Holds.NOTHING;
        Set<Holds> every = new HashSet<>(all);
        every.add(Holds.NOTHING);
        return new TypeFacts(
                type,
                false,
                kept,
                every,
                sides,
                false,
                protects,
                List.of(),
                traits.withEffects(traits.effects().harmsOnly()),
                restore,
                where,
                edition);
    }

    private static boolean isTelling(String name) {
        return TELLING.keySet().stream().anyMatch(names -> names.matcher(name).matches());
    }

    /** What is known of one thing of this type: of what it was and of what it becomes, the heavier counts. */
    TypeFacts of(Value before, Value after) {
        TypeFacts facts = (where.isEmpty() ? this : told(before, after)).byNames(before, after);
        return ordersDeletion(before, after) ? facts.tightened(Holds.DATA, List.of(), List.of(), false) : facts;
    }

    /** An update that deletes stored objects shows that this resource has some, although most of its type have none. */
    private boolean ordersDeletion(Value before, Value after) {
        return !before.isEmpty()
                && traits.contents().stream()
                        .anyMatch(path -> protections.get(path) instanceof SafeSide.NothingNew side
                                && side.lowers(
                                        before.bare().at(path), after.bare().at(path)));
    }

    private TypeFacts told(Value before, Value after) {
        List<Set<Holds>> told = Stream.of(before, after)
                .filter(value -> !value.isEmpty())
                .map(value -> told(value.bare()))
                .toList();
        Set<Holds> every = new HashSet<>(all);
        told.forEach(every::addAll);
        // Less than its type only where it says so before and afterwards: a table that becomes a view was a table.
        boolean says = !told.isEmpty() && told.stream().noneMatch(Set::isEmpty);
        Holds heaviest = told.stream().flatMap(Set::stream).reduce(says ? Holds.NOTHING : holds, Holds::or);
        return new TypeFacts(
                type,
                known || says,
                heaviest,
                every,
                protections,
                // What a thing says by itself to be data nobody can write into it again; a certificate can be.
                newVersion && told.stream().flatMap(Set::stream).noneMatch(Holds.DATA::equals),
                protects,
                identity,
                traits,
                heaviest.or(holds) == heaviest ? restore : "",
                where,
                edition);
    }

    private TypeFacts byNames(Value before, Value after) {
        Map<String, SafeSide> sides = new LinkedHashMap<>(protections);
        sides.values().removeIf(side -> side instanceof SafeSide.Partly partly && !partly.isFor(before, after));
        if (before.bare() instanceof Value.Fields(var fields)) {
            Value later = after.bare();
            fields.forEach((name, old) -> {
                Value now = later.at(name).getFirst();
                if (!now.equals(old) && !traits.acts().containsKey(name)) {
                    TELLING.forEach((names, side) -> {
                        if (names.matcher(name).matches() && !isFilled(side, old, now)) {
                            sides.putIfAbsent(
                                    name, old.equals(new Value.Text(PREVENT)) ? new SafeSide.Only(PREVENT) : side);
                        }
                    });
                }
            });
        }
        return new TypeFacts(
                type, known, holds, all, sides, newVersion, protects, identity, traits, restore, where, edition);
    }

    /** Providers fill in how long they keep what nobody chose, and a new version of one says what it did before. */
    private static boolean isFilled(SafeSide side, Value old, Value now) {
        return (side instanceof SafeSide.Rising && now instanceof Value.Unknown)
                || (side instanceof SafeSide.Not && old.isEmpty());
    }

    private Set<Holds> told(Value resource) {
        return where.entrySet().stream()
                .flatMap(one -> Exposed.words(resource.at(one.getKey())).stream()
                        .flatMap(word -> one.getValue().entrySet().stream()
                                .filter(what -> Glob.matches(what.getKey(), word))
                                .map(Map.Entry::getValue)))
                .collect(Collectors.toSet());
    }

    /** Whether it stores data, keys or secrets, or is of an unknown type. */
    public boolean mayStoreData() {
        return !known || holds.stateful();
    }

    /** For a setting of another resource, the attribute that names that resource. */
    public Optional<String> link() {
        return traits.configures().or(() -> protects.map(Protector::by));
    }

    /** Whether the catalog says what an attribute means, so that nobody has to guess. */
    public boolean names(String path) {
        return Stream.of(
                        protections.keySet(),
                        traits.exposures().keySet(),
                        traits.privileges().keySet(),
                        traits.acts().keySet())
                .anyMatch(paths -> paths.contains(path));
    }

    /**
     * A thing whose only work is to protect another one.
     *
     * @param holds what the protected thing holds
     * @param by attribute that names the protected thing
     * @param resets whether the protected thing has this setting anyway, so that making one writes over it
     */
    public record Protector(Holds holds, String by, boolean resets) {}

    /** A type that no catalog knows. */
    public static TypeFacts unknown(String type) {
        return new TypeFacts(type, false, Holds.NOTHING, Map.of(), false, Optional.empty(), List.of(), Traits.NONE, "");
    }

    /**
     * With what a policy adds. The content gets heavier or stays, and never gets lighter.
     *
     * @param named whether it says so of the type; of a place alone, nobody knows what stands there
     */
    TypeFacts tightened(Holds more, List<String> mustStayTrue, List<String> routine, boolean named) {
        Map<String, SafeSide> stay = new LinkedHashMap<>(protections);
        mustStayTrue.forEach(path -> stay.putIfAbsent(path, new SafeSide.Only("true")));
        Set<Holds> every = new HashSet<>(all);
        every.add(more);
        return new TypeFacts(
                type,
                known || named,
                holds.or(more),
                every,
                stay,
                newVersion && !more.stateful(),
                protects,
                identity,
                traits.withRoutine(routine),
                restore,
                where,
                edition);
    }
}
