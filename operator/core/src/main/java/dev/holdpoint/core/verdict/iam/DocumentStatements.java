package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the {@code statement} blocks of {@code aws_iam_policy_document} into a policy in JSON, and compares such policies. */
final class DocumentStatements {
    private static final Value VERSION = new Value.Text("2012-10-17");
    private static final Value NO_ID = new Value.Text("");
    private static final Value EVERYONE = new Value.Text("*");

    private static final String STATEMENT = "Statement";

    /** The arguments that are accounted for, and the results. */
    private static final Set<String> READ =
            Set.of("statement", "source_policy_documents", "id", "json", "minified_json");

    private static final Map<String, String> COPIED = Map.of(
            "sid",
            "Sid",
            "effect",
            "Effect",
            "actions",
            "Action",
            "not_actions",
            "NotAction",
            "resources",
            "Resource",
            "not_resources",
            "NotResource");

    /** The provider rewrites policy variables, and escapes other characters. */
    private static final Pattern PLAIN = Pattern.compile("[\\w:/*?.@+= -]++");

    private DocumentStatements() {}

    /**
     * The policy that a data source gives. An unknown statement stands for whatever else may change it.
     *
     * @param sources its source documents, parsed
     */
    static Value policy(List<Value> sources, Map<String, Value> arguments) {
        Value document = Value.Fields.of(arguments);
        List<Value> statements = new ArrayList<>();
        for (Value source : sources) {
            statements.addAll(statements(source));
            // An empty member counts too, because its name may be a placeholder that the configuration replaces.
            if (!(source instanceof Value.Fields(var members) && hasOnly(members, Set.of(STATEMENT), "Version"))) {
                statements.add(Value.unknown());
            }
        }
        items(set(document).get("statement")).forEach(block -> statements.add(statement(block)));
        List<Value> ids = statements.stream()
                .map(it -> set(it).get("Sid"))
                .filter(Objects::nonNull)
                .toList();
        // Of two statements with one id, the provider keeps only one.
        if (!hasOnly(set(document), READ, "version") || new HashSet<>(ids).size() < ids.size()) {
            statements.add(Value.unknown());
        }
        return Value.Fields.of(Map.of("Version", VERSION, STATEMENT, new Value.Many(statements)));
    }

    static List<Value> statements(Value policy) {
        return items(set(policy).get(STATEMENT));
    }

    /**
     * Whether a forecast is certain to be exactly the old policy.
     *
     * @param placeholders words that must not occur in it
     */
    static boolean areSame(Value forecast, List<String> placeholders, Value old) {
        return canonical(forecast)
                .filter(text -> placeholders.stream().noneMatch(text::contains))
                .filter(text -> canonical(old).equals(Optional.of(text)))
                .isPresent();
    }

    private static boolean hasOnly(Map<String, Value> members, Set<String> names, String version) {
        return members.entrySet().stream()
                .allMatch(it -> names.contains(it.getKey()) || it.equals(Map.entry(version, VERSION)));
    }

    private static Value statement(Value block) {
        Map<String, Value> json = new HashMap<>(Map.of("Effect", new Value.Text("Allow")));
        set(block).forEach((name, value) -> {
            switch (name) {
                case "principals" -> json.put("Principal", principals(items(value)));
                case "condition" -> json.put("Condition", conditions(items(value)));
                default ->
                    json.put(COPIED.getOrDefault(name, name), COPIED.containsKey(name) ? value : Value.unknown());
            }
        });
        return block instanceof Value.Fields ? Value.Fields.of(json) : Value.unknown();
    }

    private static Value principals(List<Value> blocks) {
        Value byType = keyed(blocks, "type", "identifiers");
        return set(byType).equals(Map.of("*", new Value.Many(List.of(EVERYONE)))) ? EVERYONE : byType;
    }

    private static Value conditions(List<Value> blocks) {
        return Value.Fields.of(blocks.stream()
                .collect(Collectors.groupingBy(
                        it -> text(it, "test"),
                        Collectors.collectingAndThen(Collectors.toList(), same -> keyed(same, "variable", "values")))));
    }

    /** Versions of the provider differ on a key that repeats. */
    private static Value keyed(List<Value> blocks, String key, String value) {
        return Value.Fields.of(blocks.stream()
                .collect(Collectors.toMap(
                        it -> text(it, key),
                        it -> set(it).getOrDefault(value, Value.unknown()),
                        (one, other) -> Value.unknown())));
    }

    private static String text(Value block, String name) {
        return set(block).get(name) instanceof Value.Text(String text) ? text : "";
    }

    /** The arguments of a block that are set or unknown. */
    private static Map<String, Value> set(Value block) {
        Map<String, Value> set = new HashMap<>(block instanceof Value.Fields(var entries) ? entries : Map.of());
        set.values().removeIf(it -> it instanceof Value.Null || it.equals(new Value.Many(List.of())));
        set.remove("sid", NO_ID);
        set.remove("Sid", NO_ID);
        return set;
    }

    private static List<Value> items(Value blocks) {
        return blocks instanceof Value.Many(var items)
                ? items
                : Stream.ofNullable(blocks).toList();
    }

    /** The same text for any order, and for a list of one item as for the item. Empty if a part is unknown, sensitive or not plain. */
    private static Optional<String> canonical(Value value) {
        return switch (value) {
            case Value.Text(String text) -> Optional.of(text).filter(PLAIN.asMatchPredicate());
            case Value.Many(var items) ->
                joined(items.stream().map(DocumentStatements::canonical).toList());
            case Value.Fields(var entries) ->
                joined(entries.entrySet().stream()
                                .filter(it -> !it.equals(Map.entry("Sid", NO_ID)))
                                .map(it -> canonical(new Value.Text(it.getKey()))
                                        .flatMap(key -> canonical(it.getValue()).map(text -> key + "(" + text + ")")))
                                .toList())
                        .map(text -> "{" + text + "}");
            case Value other -> other.plain();
        };
    }

    private static Optional<String> joined(List<Optional<String>> parts) {
        return parts.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(parts.stream().flatMap(Optional::stream).sorted().collect(Collectors.joining(",")));
    }
}
