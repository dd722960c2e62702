package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads and builds the nodes of a template. A function that cannot be evaluated remains in the tree as a call. */
final class Nodes {
    static final Value TRUE = new Value.Flag(true);
    static final Value FALSE = new Value.Flag(false);

    private Nodes() {}

    static Map<String, Value> fields(Value value) {
        return value instanceof Value.Fields(var entries) ? entries : Map.of();
    }

    static List<Value> items(Value value) {
        return value instanceof Value.Many(var items) ? items : List.of();
    }

    static Value get(Value object, String name) {
        return fields(object).getOrDefault(name, Value.nothing());
    }

    static String text(Value object, String name) {
        return get(object, name).plain().orElse("");
    }

    /** A copy with one member set, or removed if the new value is empty. */
    static Value with(Value object, String name, Value member) {
        if (!(object instanceof Value.Fields(var entries))) {
            return object;
        }
        Map<String, Value> copy = new TreeMap<>(entries);
        copy.compute(name, (key, old) -> member.isEmpty() ? null : member);
        return Value.Fields.of(copy);
    }

    static Value without(Value object, String... names) {
        Value rest = object;
        for (String name : names) {
            rest = with(rest, name, Value.nothing());
        }
        return rest;
    }

    static Value call(String function, Value argument) {
        return Value.Fields.of(Map.of(function, argument));
    }

    static Value list(Value... items) {
        return new Value.Many(List.of(items));
    }

    /** The function that this node calls, if any. */
    static Optional<String> function(Value value) {
        return fields(value).size() == 1
                ? fields(value).keySet().stream()
                        .filter(key -> key.equals("Ref") || key.startsWith("Fn::"))
                        .findAny()
                : Optional.empty();
    }

    /** The string that CloudFormation sees. It may spell a fraction differently, and resolves dynamic references later. */
    static Optional<String> literal(Value value) {
        Value bare = value.bare();
        return bare.plain()
                .filter(text -> bare instanceof Value.Digits ? text.matches("-?\\d+") : !text.contains("{{resolve:"));
    }

    /** A copy with the function applied to each direct child. Null children are dropped, as {@code AWS::NoValue} is. */
    static Value map(Value value, UnaryOperator<Value> each) {
        if (value instanceof Value.Secret(var inside)) {
            return new Value.Secret(each.apply(inside));
        }
        if (value instanceof Value.Many(var items)) {
            List<Value> copy = new ArrayList<>(items);
            copy.replaceAll(each);
            copy.removeIf(Value.Null.class::isInstance);
            return new Value.Many(copy);
        }
        if (value instanceof Value.Fields(var entries)) {
            Map<String, Value> copy = new TreeMap<>(entries);
            copy.replaceAll((name, member) -> each.apply(member));
            copy.values().removeIf(Value.Null.class::isInstance);
            return Value.Fields.of(copy);
        }
        return value;
    }

    /** The node and all nodes below it, without sensitivity marks. */
    static List<Value> all(Value value) {
        List<Value> found = new ArrayList<>(List.of(value.bare()));
        for (int i = 0; i < found.size(); i++) {
            found.addAll(items(found.get(i)));
            found.addAll(fields(found.get(i)).values());
        }
        return found;
    }

    /** Equality as CloudFormation has it, for which {@code 5} and {@code "5"} are one value. */
    static boolean same(Value one, Value other) {
        return one.equals(other) || asText(one.bare()).equals(asText(other.bare()));
    }

    private static Value asText(Value value) {
        return literal(value).<Value>map(Value.Text::new).orElseGet(() -> map(value, Nodes::asText));
    }

    /** The part at a dotted path. A call or an unknown value on the way is returned whole, because it decides that part. */
    static Value part(Value value, String path) {
        Value bare = value.bare();
        if (path.isEmpty() || function(bare).isPresent()) {
            return bare;
        }
        String[] steps = path.split("\\.", 2);
        String rest = steps.length == 1 ? "" : steps[1];
        if (steps[0].equals("*") || bare instanceof Value.Many) {
            Value parts = map(bare, item -> part(item, steps[0].equals("*") ? rest : path));
            return parts.isEmpty() ? Value.nothing() : parts;
        }
        return bare instanceof Value.Fields ? part(get(bare, steps[0]), rest) : bare;
    }
}
