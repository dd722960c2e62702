package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Unmatched;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Quantity;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.template.ImplicitProtections;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * One protection that a change removes or weakens.
 *
 * @param one the action that does it
 * @param path the attribute; empty if the whole protecting resource is destroyed
 * @param before the old value, for display; empty if unknown
 * @param after the new value, for display
 */
public record LoweredProtection(ClassifiedChange one, String path, String before, String after) {
    /** What an action gives up; also by making a protection that is switched off, over what the thing has. */
    public static List<LoweredProtection> in(CheckInput seen, ClassifiedChange one) {
        if (goesWithTheResource(seen, one)) {
            return List.of();
        }
        return one.action().effect() == Effect.CREATE
                ? reset(seen, one)
                : in(one).stream()
                        .filter(lowered -> !lowered.isChosenAnew() && !lowered.goesOn(seen))
                        .toList();
    }

    /** The protections that a new setting turns off on an existing resource. */
    static List<LoweredProtection> reset(CheckInput seen, ClassifiedChange one) {
        if (one.facts()
                .protects()
                .filter(protector -> protector.resets() && !ReferenceTarget.isNew(seen, one, protector.by()))
                .isEmpty()) {
            return List.of();
        }
        List<LoweredProtection> found = new ArrayList<>();
        Value made = seen.chosen(one);
        one.facts().protections().forEach((path, side) -> {
            if (!one.facts().traits().filled().contains(path) && side.isOff(made.at(path))) {
                found.add(new LoweredProtection(
                        one, path, "", word(one.action().after().at(path))));
            }
        });
        return found;
    }

    /** Where a stack may end there is nothing left to protect: buckets and their locks go in one plan. */
    private static boolean goesWithTheResource(CheckInput seen, ClassifiedChange one) {
        return one.facts().protects().isPresent()
                && one.action().effect() == Effect.DELETE
                && seen.disposable().isPresent()
                && RemovedResources.of(seen)
                        .named(one)
                        .anyMatch(other -> ReferenceTarget.isKin(
                                one,
                                one.facts().protects().get().by(),
                                other.action().type()));
    }

    /**
     * Of a server that is made again, values that its provider or another thing of the plan chooses are not known yet. That it is
     * made again is asked about anyway.
     */
    private boolean isChosenAnew() {
        return one.action().effect().isReplace()
                && !one.renewed()
                && !holds().stateful()
                && !path.isEmpty()
                && one.action().after().bare().at(path).stream().anyMatch(Value.Unknown.class::isInstance);
    }

    /** Whether a protection is replaced by one that differs at most in what is compared by itself, as in a longer list. */
    private boolean goesOn(CheckInput seen) {
        if (!path.isEmpty()
                || !one.action().effect().isReplace()
                || !(Canonical.of(one.action().before()) instanceof Value.Fields(var before))
                || !(Canonical.of(seen.chosen(one)) instanceof Value.Fields(var after))) {
            return false;
        }
        Set<String> names = new HashSet<>(after.keySet());
        if (one.action().after().bare() instanceof Value.Fields(var all)) {
            before.keySet().stream()
                    .filter(name -> !(all.get(name) instanceof Value.Unknown))
                    .forEach(names::add);
        }
        return after.containsKey(one.facts().protects().orElseThrow().by())
                && names.stream()
                        .filter(name -> !isCompared(name, before.getOrDefault(name, Value.nothing())))
                        .allMatch(name -> Objects.equals(before.get(name), after.get(name)));
    }

    /** Of a retention in words that are no duration, nobody can tell whether it falls. */
    private boolean isCompared(String name, Value before) {
        SafeSide side = one.facts().protections().get(name);
        return side != null
                && (!(side instanceof SafeSide.Rising)
                        || before.isEmpty()
                        || before.plain().flatMap(Quantity::of).isPresent());
    }

    /** What an action gives up of what is known to be there. */
    public static List<LoweredProtection> in(ClassifiedChange one) {
        List<LoweredProtection> found = new ArrayList<>();
        if (one.lost() && one.facts().protects().isPresent()) {
            found.add(new LoweredProtection(one, "", "", ""));
        }
        if (one.action().effect() == Effect.UPDATE || one.action().effect().isReplace()) {
            // Marks may stand on a whole block: they hide its values from people, and not from this.
            Value before = one.action().before().bare();
            Value after = one.action().after().bare();
            one.facts().protections().forEach((path, side) -> {
                // What is made anew loses all that it held, and is judged for that; a view has columns, and holds
                // nothing.
                boolean moot = one.facts().traits().contents().contains(path)
                        && (one.lost() || !one.facts().holds().stateful());
                if (!moot
                        && side.lowers(
                                before.at(path),
                                one.member().isPresent()
                                        ? ImplicitProtections.orDefault(path, after)
                                        : after.at(path))) {
                    found.add(new LoweredProtection(
                            one,
                            path,
                            word(side, one.action().before().at(path)),
                            word(side, one.action().after().at(path))));
                } else if (!moot && one.member().isPresent()) {
                    ImplicitProtections.lowered(path, side, before, after)
                            .ifPresent(old -> found.add(new LoweredProtection(
                                    one, path, old, word(one.action().after().at(path)))));
                }
            });
        }
        return found;
    }

    /** Whether it is one of those by which lost data comes back: {@code BackupLowered} tells of it. */
    public boolean ofBackups() {
        return one.facts().traits().backups().contains(path);
    }

    /** Whether data is deleted by it at once: {@code Overwritten} tells of it. */
    public boolean ofContents() {
        return one.facts().traits().contents().contains(path);
    }

    /** Whether data goes because the thing was told beforehand to let it go. */
    public boolean isOfScaling() {
        return ofContents() && one.facts().protections().get(path) instanceof SafeSide.Partly && !empties();
    }

    /** Whether any change of the attribute makes the provider replace the store with an empty one. */
    boolean empties() {
        SafeSide side = one.facts().protections().get(path);
        return ofContents()
                && (side instanceof SafeSide.Partly partly ? partly.side() : side) instanceof SafeSide.Exact;
    }

    /** Whether the new value is known only after apply. */
    boolean isUnknown() {
        return !path.isEmpty() && one.action().after().bare().at(path).contains(Value.unknown());
    }

    /** Whether it keeps the thing, or what is in it: others only keep it in order, and nothing is lost without them. */
    public boolean keeps() {
        return !one.facts().traits().standards().contains(path);
    }

    /** How many have to look. */
    public Tier tier() {
        return holds().stateful() && keeps() ? Tier.CRITICAL : Tier.HIGH;
    }

    /** Attribute → the side that protects, of all that is given up. */
    public Map<String, SafeSide> sides() {
        Map<String, SafeSide> all = one.facts().protections();
        return path.isEmpty() ? all : Map.of(path, all.get(path));
    }

    /** What the protected thing holds. */
    public Holds holds() {
        return one.facts()
                .protects()
                .map(TypeFacts.Protector::holds)
                .orElse(one.facts().holds());
    }

    /** A sentence for people. */
    public String sentence() {
        if (path.isEmpty()) {
            return one.action().effect() == Effect.FORGET
                    ? "this protection leaves the state, so no plan shows when it is weakened or removed."
                    : "this protection is "
                            + (one.action().effect().isReplace()
                                    ? "replaced, so its target is unprotected for a time, or for good."
                                    : "destroyed, so its target is no longer protected.");
        }
        if (empties()) {
            return "`" + path + "` "
                    + (isUnknown() ? "is known only after apply. With another value," : lost() + ", so")
                    + " the provider deletes the database, and its data is lost.";
        }
        if (ofContents()) {
            return "`" + path + "` " + lost() + (isUnknown() ? ", which would delete" : ", which deletes")
                    + " the data in it.";
        }
        if (before.isEmpty()) {
            return "`" + path + "` is set to " + after + ", overwriting any existing setting.";
        }
        return before.equals(after)
                ? "`" + path + "` protects less than before; it had " + before + "."
                : "`" + path + "` changes from " + before + " to " + after + ".";
    }

    /** Of names those that go, unless they are hidden from people; of a number both. */
    private String lost() {

        List<Value> now = one.action().after().at(path);
        if (one.facts().protections().get(path) instanceof SafeSide.NothingNew) {
            List<String> named = addedNames();
            return isUnknown()
                    ? "is known only after apply, so it may name anything"
                    : "now names " + (named.isEmpty() ? "a new entry" : FindingPhrases.quotedList(named));
        }
        if (!(one.facts().protections().get(path) instanceof SafeSide.Same)) {
            return "changes from " + before + " to " + after;
        }
        if (now.stream().anyMatch(Value.Unknown.class::isInstance)) {
            return "is known only after apply, so any of them may be removed";
        }
        List<String> gone = removedNames().stream().map(FindingPhrases::quoted).toList();
        return "loses "
                + (gone.isEmpty() || now.stream().anyMatch(Value.Secret.class::isInstance)
                        ? "some"
                        : FindingPhrases.first(gone));
    }

    /** The columns or other named parts that are removed. */
    List<String> removedNames() {
        if (one.facts().protections().get(path) instanceof SafeSide.NothingNew) {
            return addedNames();
        }
        List<Value> old = one.action().before().at(path);
        return one.facts().protections().get(path) instanceof SafeSide.Same
                ? Unmatched.places(old, one.action().after().at(path)).stream()
                        .flatMap(place -> old.get(place).plain().stream())
                        .toList()
                : List.of();
    }

    /** Empty if any of them is sensitive. */
    private List<String> addedNames() {
        List<Value> now = one.action().after().at(path);
        return now.stream().anyMatch(Marks::hides)
                ? List.of()
                : SafeSide.NothingNew.added(one.action().before().at(path), now).stream()
                        .flatMap(name -> name.plain().stream())
                        .toList();
    }

    private static String word(SafeSide side, List<Value> values) {
        if (side instanceof SafeSide.With with) {
            List<String> set = with.in(values);
            return set.isEmpty() ? "nothing" : FindingPhrases.quoted(String.join(", ", set));
        }
        return word(values);
    }

    private static String word(List<Value> values) {
        if (values.size() != 1) {
            return "several values";
        }
        return switch (values.getFirst()) {
            case Value.Null n -> "nothing";
            case Value.Unknown u -> "known after apply";
            case Value.Secret s -> "(sensitive)";
            case Value.Flag(var set) -> Boolean.toString(set);
            case Value.Digits(var text) -> text;
            case Value.Text(var text) -> text.isEmpty() ? "nothing" : FindingPhrases.quoted(text);
            case Value.Many(var items) -> items.isEmpty() ? "nothing" : items.size() == 1 ? word(items) : "a list";
            case Value.Fields(var entries) -> entries.isEmpty() ? "nothing" : "a block";
        };
    }
}
