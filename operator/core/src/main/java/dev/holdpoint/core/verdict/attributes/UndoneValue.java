package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value that was changed outside Holdpoint, and that a plan changes again. If one side is sensitive, all are marked.
 *
 * @param stored the value in the state
 * @param found the value that the refresh found
 * @param entry whether the values are entries of the list at the path, of which one was added or removed
 */
public record UndoneValue(String path, Value stored, Value found, Value planned, boolean entry) {
    /** Comparing every entry of a list with every partly unknown one takes too long beyond this. */
    private static final int MOST_OPEN_ENTRIES = 100;

    /** The undone values in one top-level attribute. A value that is unknown after the apply counts only as the whole attribute. */
    public static List<UndoneValue> in(Spelling spelling, String attribute, Value stored, Value found, Value planned) {
        Search search = new Search(spelling, new ArrayList<>());
        search.compare(attribute, stored, found, planned);
        return search.undone;
    }

    public String attribute() {
        return path.split("\\.", 2)[0];
    }

    private record Search(Spelling spelling, List<UndoneValue> undone) {
        void compare(String path, Value stored, Value found, Value planned) {
            if (spelling.same(stored, found) || spelling.same(found, planned)) {
                return;
            }
            List<Value> sides = List.of(stored, found, planned);
            if (sides.stream().anyMatch(Search::isHidden)) {
                if (!in(spelling, path, stored.bare(), found.bare(), planned.bare())
                        .isEmpty()) {
                    undone.add(new UndoneValue(path, hidden(stored), hidden(found), hidden(planned), false));
                }
            } else if (sides.stream().allMatch(it -> it.isEmpty() || it instanceof Value.Fields)) {
                Set<String> names = new TreeSet<>(fields(stored).keySet());
                names.addAll(fields(found).keySet());
                names.forEach(name ->
                        below(path + "." + name, sides, side -> fields(side).getOrDefault(name, Value.nothing())));
            } else if (sides.stream()
                    .allMatch(it -> items(it).size() == 1 && items(it).getFirst() instanceof Value.Fields)) {
                below(path + ".0", sides, side -> items(side).getFirst());
            } else if (sides.stream().allMatch(it -> it.isEmpty() || it instanceof Value.Many)) {
                entries(path, items(stored), items(found), items(planned));
            } else {
                undone.add(new UndoneValue(path, stored, found, planned, false));
            }
        }

        private void below(String path, List<Value> sides, UnaryOperator<Value> member) {
            Value planned = member.apply(sides.get(2));
            if (!(planned.bare() instanceof Value.Unknown)) {
                compare(path, member.apply(sides.get(0)), member.apply(sides.get(1)), planned);
            }
        }

        private void entries(String path, List<Value> stored, List<Value> found, List<Value> planned) {
            Set<Value> before = normal(stored);
            Set<Value> now = normal(found);
            Set<Value> after = normal(planned);
            List<Value> open = after.stream()
                    .filter(Search::isOpen)
                    .limit(MOST_OPEN_ENTRIES)
                    .toList();
            UnaryOperator<Value> shown = masking(List.of(stored, found, planned));
            for (Value item : found) {
                Value normal = spelling.normal(item);
                if (!normal.isEmpty()
                        && !before.contains(normal)
                        && !after.contains(normal)
                        && open.stream().noneMatch(it -> it instanceof Value.Fields && mayBecome(it, normal))) {
                    undone.add(new UndoneValue(path, Value.nothing(), shown.apply(item), Value.nothing(), true));
                }
            }
            for (Value item : stored) {
                Value normal = spelling.normal(item);
                if (!normal.isEmpty() && !now.contains(normal) && after.contains(normal)) {
                    undone.add(new UndoneValue(path, shown.apply(item), Value.nothing(), shown.apply(item), true));
                }
            }
        }

        /** Unless all sides mark the same entries, a mark may be missing. A member that any entry marks is then masked in every entry. */
        private UnaryOperator<Value> masking(List<List<Value>> sides) {
            List<List<Value>> marked = sides.stream()
                    .map(side -> side.stream().filter(Search::hasMark).toList())
                    .toList();
            if (marked.stream().map(this::normal).distinct().count() == 1) {
                return UnaryOperator.identity();
            }
            Set<String> names = marked.stream()
                    .flatMap(List::stream)
                    .flatMap(item -> fields(item).entrySet().stream())
                    .filter(member -> hasMark(member.getValue()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
            return item -> {
                Map<String, Value> members = new TreeMap<>(fields(item));
                members.replaceAll((name, member) -> names.contains(name) ? hidden(member) : member);
                return item instanceof Value.Fields ? Value.Fields.of(members) : hidden(item);
            };
        }

        private static boolean hasMark(Value value) {
            return !value.equals(value.bare());
        }

        private Set<Value> normal(List<Value> items) {
            return items.stream().map(spelling::normal).collect(Collectors.toCollection(LinkedHashSet::new));
        }

        /** Whether an object equals a known one in all of its known members. */
        private static boolean mayBecome(Value open, Value known) {
            return Stream.concat(fields(open).keySet().stream(), fields(known).keySet().stream())
                    .allMatch(name -> {
                        Value member = fields(open).getOrDefault(name, Value.nothing());
                        return isOpen(member) || member.equals(fields(known).get(name));
                    });
        }

        private static boolean isOpen(Value value) {
            return value instanceof Value.Unknown
                    || Stream.concat(items(value).stream(), fields(value).values().stream())
                            .anyMatch(Search::isOpen);
        }

        /** An entry of a list may have lost its mark by moving. */
        private static boolean isHidden(Value value) {
            return value instanceof Value.Secret || items(value).stream().anyMatch(Value.Secret.class::isInstance);
        }

        private static Value hidden(Value value) {
            return new Value.Secret(value.bare());
        }

        private static Map<String, Value> fields(Value value) {
            return value instanceof Value.Fields(var entries) ? entries : Map.of();
        }

        private static List<Value> items(Value value) {
            return value instanceof Value.Many(var items) ? items : List.of();
        }
    }
}
