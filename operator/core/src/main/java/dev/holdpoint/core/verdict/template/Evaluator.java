package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.TemplateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates a template's functions as far as its parameters allow. A call that remains contains every input that the template
 * gives it, so two equal calls have the same result.
 */
final class Evaluator {
    private static final int MAX_DEPTH = 100;

    /** The time to search for a delimiter grows with the square of its length. */
    private static final int MAX_DELIMITER = 100;

    private static final String INVALID = "has an invalid function call";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]*+)}");
    private static final Value NO_SEPARATOR = new Value.Text("");

    private final Value template;
    private final Map<String, Value> parameters;

    /** Nodes and characters. A few nested calls can expand to gigabytes. */
    private long budget = 8_000_000;

    private int depth;

    Evaluator(Value template, Map<String, Value> parameters) {
        this.template = template;
        this.parameters = parameters;
    }

    /** The value of the named condition: true, false, or the call that decides it. */
    Value condition(Value name) {
        spend(ownLength(name));
        Value definition =
                Nodes.get(Nodes.get(template, "Conditions"), name.plain().orElse(""));
        UnreadableTemplate.unless(!definition.isEmpty(), "uses a condition that it does not define");
        return test(definition);
    }

    private Value test(Value node) {
        Value name = Nodes.get(node, "Condition");
        return name.isEmpty() ? value(node) : nested(() -> condition(name));
    }

    Value value(Value node) {
        spend(ownLength(node));
        return nested(() -> {
            Optional<String> function = Nodes.function(node);
            return function.isPresent()
                    ? charged(call(function.get(), Nodes.get(node, function.get())))
                    : Nodes.map(node, this::value);
        });
    }

    private Value nested(Supplier<Value> step) {
        UnreadableTemplate.unless(
                ++depth <= MAX_DEPTH, "has conditions or functions that are circular or nested too deeply");
        spend(8);
        Value result = step.get();
        depth--;
        return result;
    }

    private void spend(long amount) {
        budget -= amount;
        UnreadableTemplate.unless(budget >= 0, "expands to more than Holdpoint evaluates");
    }

    /** The characters of a scalar, or of an object's keys. */
    private static long ownLength(Value node) {
        return node.plain().orElse("").length()
                + Nodes.fields(node).keySet().stream().mapToLong(String::length).sum();
    }

    private Value charged(Value value) {
        Nodes.all(value).forEach(node -> spend(4 + ownLength(node)));
        return value;
    }

    private Value call(String function, Value argument) {
        return switch (function) {
            case "Ref" -> reference(argument.plain().orElseThrow(() -> new UnreadableTemplate(INVALID)));
            case "Fn::GetAtt" ->
                argument.plain().map(this::reference).orElseGet(() -> Nodes.call(function, value(argument)));
            case "Fn::If" -> choice(arguments(argument, 3));
            case "Fn::And" -> junction(function, argument, Nodes.FALSE, Nodes.TRUE);
            case "Fn::Or" -> junction(function, argument, Nodes.TRUE, Nodes.FALSE);
            case "Fn::Not" -> {
                Value inner = test(arguments(argument, 1).getFirst());
                yield inner instanceof Value.Flag(var set)
                        ? new Value.Flag(!set)
                        : Nodes.call(function, Nodes.list(inner));
            }
            case "Fn::Sub" -> substitution(argument);
            case "Fn::FindInMap" ->
                lookup(arguments(argument, 3).stream().map(this::value).toList());
            case "Fn::Equals", "Fn::Join", "Fn::Select", "Fn::Split" -> {
                List<Value> pair = arguments(argument, 2);
                Value first = value(pair.getFirst());
                Value second = value(pair.getLast());
                yield binary(function, first, second).orElseGet(() -> Nodes.call(function, Nodes.list(first, second)));
            }
            case "Fn::Base64",
                    "Fn::Cidr",
                    "Fn::GetAZs",
                    "Fn::ImportValue",
                    "Fn::GetStackOutput",
                    TemplateFormat.UNQUOTED -> Nodes.call(function, value(argument));
            default -> throw new UnreadableTemplate("uses a function that Holdpoint does not know");
        };
    }

    private static List<Value> arguments(Value argument, int count) {
        UnreadableTemplate.unless(Nodes.items(argument).size() == count, INVALID);
        return Nodes.items(argument);
    }

    private Value reference(String name) {
        spend(name.length());
        int dot = name.indexOf('.');
        return dot < 0
                ? parameters.getOrDefault(name, Nodes.call("Ref", new Value.Text(name)))
                : Nodes.call(
                        "Fn::GetAtt",
                        Nodes.list(new Value.Text(name.substring(0, dot)), new Value.Text(name.substring(dot + 1))));
    }

    private Value choice(List<Value> arguments) {
        Value test = condition(arguments.getFirst());
        if (test instanceof Value.Flag(var set)) {
            return value(arguments.get(set ? 1 : 2));
        }
        Value then = value(arguments.get(1));
        Value otherwise = value(arguments.get(2));
        // The branches are named, since a list would lose the position of AWS::NoValue.
        return then.equals(otherwise)
                ? then
                : Nodes.call("Fn::If", Value.Fields.of(Map.of("condition", test, "then", then, "else", otherwise)));
    }

    private Value junction(String function, Value argument, Value decisive, Value neutral) {
        UnreadableTemplate.unless(!Nodes.items(argument).isEmpty(), INVALID);
        List<Value> open = Nodes.items(argument).stream()
                .map(this::test)
                .filter(it -> !it.equals(neutral))
                .toList();
        if (open.contains(decisive)) {
            return decisive;
        }
        return open.isEmpty() ? neutral : Nodes.call(function, new Value.Many(open));
    }

    private Optional<Value> binary(String function, Value first, Value second) {
        Optional<List<Value>> items =
                second.bare() instanceof Value.Many(var all) ? Optional.of(all) : Optional.empty();
        if (function.equals("Fn::Equals")) {
            // How a YAML boolean compares with "True" is not documented.
            return Nodes.literal(first)
                    .flatMap(one -> Nodes.literal(second)
                            .filter(other ->
                                    one.equals(other) || !one.equalsIgnoreCase(other) || !one.matches("(?i)true|false"))
                            .map(other -> new Value.Flag(one.equals(other))));
        }
        // An undecided item may be AWS::NoValue, which shifts the others.
        Optional<List<Value>> fixed = items.filter(
                all -> all.stream().allMatch(it -> Nodes.get(it, "Fn::If").isEmpty()));
        return Nodes.literal(first)
                .flatMap(word -> switch (function) {
                    case "Fn::Join" -> fixed.map(all -> joined(word, all));
                    case "Fn::Select" ->
                        fixed.filter(all -> word.matches("\\d{1,6}") && Integer.parseInt(word) < all.size())
                                .map(all -> all.get(Integer.parseInt(word)));
                    default -> Nodes.literal(second).map(text -> split(text, word));
                })
                .map(result -> markedAs(Nodes.list(first, second), result));
    }

    static Value split(String text, String separator) {
        UnreadableTemplate.unless(
                separator.length() <= MAX_DELIMITER,
                "splits at a delimiter of more than " + MAX_DELIMITER + " characters");
        return new Value.Many(Arrays.stream(text.split(Pattern.quote(separator), -1))
                .<Value>map(Value.Text::new)
                .toList());
    }

    /** A result is sensitive if any of its input is. */
    private static Value markedAs(Value input, Value result) {
        return Marks.hides(input) ? new Value.Secret(result.bare()) : result;
    }

    /** Merges adjacent literals, so that {@code Fn::Sub} and {@code Fn::Join} of the same string are equal. */
    private Value joined(String separator, List<Value> items) {
        spend((long) separator.length() * items.size());
        List<Value> parts = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < items.size(); i++) {
            Optional<String> literal = Nodes.literal(items.get(i));
            text.append(i == 0 ? "" : separator).append(literal.orElse(""));
            if (literal.isEmpty()) {
                parts.add(new Value.Text(text.toString()));
                parts.add(items.get(i));
                text.setLength(0);
            }
        }
        parts.add(new Value.Text(text.toString()));
        parts.removeIf(Value::isEmpty);
        return parts.size() > 1
                ? Nodes.call("Fn::Join", Nodes.list(NO_SEPARATOR, new Value.Many(parts)))
                : parts.stream().findAny().orElse(NO_SEPARATOR);
    }

    private Value substitution(Value argument) {
        List<Value> pair = argument instanceof Value.Many ? arguments(argument, 2) : List.of(argument, Value.nothing());
        String text = pair.getFirst().plain().orElseThrow(() -> new UnreadableTemplate(INVALID));
        spend(text.length());
        Map<String, Value> own = Nodes.fields(pair.getLast());
        List<Value> parts = new ArrayList<>();
        Matcher variable = VARIABLE.matcher(text);
        int end = 0;
        while (variable.find()) {
            String name = variable.group(1).strip();
            parts.add(new Value.Text(text.substring(end, variable.start())));
            parts.add(
                    name.startsWith("!")
                            ? new Value.Text("${" + variable.group(1).substring(1) + "}")
                            : charged(own.containsKey(name) ? value(own.get(name)) : reference(name)));
            end = variable.end();
        }
        parts.add(new Value.Text(text.substring(end)));
        return markedAs(new Value.Many(parts), joined("", parts));
    }

    private Value lookup(List<Value> keys) {
        Value found = Nodes.get(template, "Mappings");
        int known = 0;
        while (known < keys.size()
                && Nodes.literal(keys.get(known))
                        .filter(Nodes.fields(found)::containsKey)
                        .isPresent()) {
            found = Nodes.get(found, Nodes.literal(keys.get(known++)).orElseThrow());
        }
        Optional<String> column = Nodes.literal(keys.getLast());
        if (known == 1 && column.isPresent()) {
            found = Nodes.map(found, row -> Nodes.fields(row).getOrDefault(column.get(), row));
        }
        return markedAs(
                new Value.Many(keys),
                known == keys.size()
                        ? value(found)
                        : Nodes.call(
                                "Fn::FindInMap",
                                Nodes.list(value(found), new Value.Many(keys.subList(known, keys.size())))));
    }
}
