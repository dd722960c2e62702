package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.ValueOutline;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Works out a policy that the plan shows as unknown, from its {@link ValueOutline} and from the arguments of the policy documents
 * that are read during the apply. A part that cannot be worked out stays unknown.
 */
final class PolicyForecast {
    private static final Pattern PROVIDERS = Pattern.compile(".*/hashicorp/(aws|google|google-beta)");
    private static final String STATEMENT = "statement";
    private static final String SOURCES = "source_policy_documents";
    private static final int LONGEST_TEXT = 200_000;

    private final Catalog catalog;
    private final AppliedValues values;
    private final PlannedAction resource;
    private final boolean toShow;
    private final List<String> placeholders = new ArrayList<>();

    /** @param toShow whether findings may quote the result. It then has no attributes of other resources, which the review may mask */
    PolicyForecast(Catalog catalog, AppliedValues values, PlannedAction resource, boolean toShow) {
        this.catalog = catalog;
        this.values = values;
        this.resource = resource;
        this.toShow = toShow;
    }

    /** The policy as parsed JSON. */
    Value of(ValueOutline outline) {
        return policy(outline, resource.address());
    }

    /** The words that the configuration replaces in the policies so far. */
    List<String> placeholders() {
        return placeholders;
    }

    private Value policy(ValueOutline outline, String from) {
        return switch (outline) {
            case ValueOutline.Replaced(var text, var placeholder) -> {
                placeholders.add(placeholder);
                yield policy(text, from);
            }
            case ValueOutline.Encoded(var json) -> value(json, from);
            case ValueOutline.Document(var source, var body) -> {
                String address = AppliedValues.address(source, from);
                yield values.read(address)
                        .map(read -> document(read, body))
                        .orElseGet(() -> parsed(value(source, from)));
            }
            case ValueOutline other -> parsed(value(other, from));
        };
    }

    private Value parsed(Value text) {
        return text.plain().flatMap(catalog::document).orElse(Value.unknown());
    }

    private Value document(PlannedAction read, ValueOutline body) {
        if (!read.provider().equals(resource.provider())
                || !PROVIDERS.matcher(read.provider()).matches()
                || !(read.after() instanceof Value.Fields(var planned))) {
            return Value.unknown();
        }
        Map<String, Value> arguments = new HashMap<>(planned);
        arguments.replaceAll((name, value) -> name.equals(STATEMENT)
                ? statements(value, member(body, name), read.address())
                : completed(value, member(body, name), read.address()));
        if (read.type().startsWith("google_")) {
            return GoogleBindings.policy(arguments);
        }
        Value sources = planned.getOrDefault(SOURCES, Value.nothing());
        List<Value> merged = sources.isEmpty()
                ? List.of()
                : sources instanceof Value.Many(var texts) && isKnown(sources)
                        ? texts.stream()
                                .filter(it -> !it.isEmpty())
                                .map(this::parsed)
                                .toList()
                        : member(body, SOURCES) instanceof ValueOutline.Items(var items)
                                ? items.stream()
                                        .filter(it -> !it.equals(new ValueOutline.Literal("")))
                                        .map(it -> policy(it, read.address()))
                                        .toList()
                                : List.of(Value.unknown());
        return DocumentStatements.policy(merged, arguments);
    }

    /** Statements are the only blocks whose order the plan keeps. */
    private Value statements(Value planned, ValueOutline written, String from) {
        if (!(planned instanceof Value.Many(var blocks))
                || !(written instanceof ValueOutline.Items(var items))
                || blocks.size() != items.size()) {
            return planned;
        }
        return new Value.Many(IntStream.range(0, blocks.size())
                .mapToObj(i -> {
                    if (!(blocks.get(i) instanceof Value.Fields(var fields))) {
                        return blocks.get(i);
                    }
                    Map<String, Value> arguments = new HashMap<>(fields);
                    arguments.replaceAll((name, value) -> completed(value, member(items.get(i), name), from));
                    return Value.Fields.of(arguments);
                })
                .toList());
    }

    /** The planned value, unless it has unknown parts and the configuration gives all of it. */
    private Value completed(Value planned, ValueOutline written, String from) {
        if (toShow || isKnown(planned)) {
            return planned;
        }
        Value value = value(written, from);
        return isKnown(value) ? value : planned;
    }

    /** The JSON syntax writes dynamic blocks as one member, which may add to any other. */
    private static ValueOutline member(ValueOutline block, String name) {
        return block instanceof ValueOutline.Members(var members) && !members.containsKey("dynamic")
                ? members.getOrDefault(name, ValueOutline.Special.UNKNOWN)
                : ValueOutline.Special.UNKNOWN;
    }

    private Value value(ValueOutline outline, String from) {
        return switch (outline) {
            case ValueOutline.Special special ->
                special == ValueOutline.Special.NULL ? Value.nothing() : Value.unknown();
            case ValueOutline.Literal(var text) -> new Value.Text(text);
            case ValueOutline.Joined(var parts) -> joined(parts, from);
            case ValueOutline.Items(var items) ->
                new Value.Many(items.stream().map(it -> value(it, from)).toList());
            case ValueOutline.Members(var members) ->
                Value.Fields.of(members.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, it -> value(it.getValue(), from))));
            case ValueOutline.Reference reference ->
                toShow ? Value.unknown() : values.of(AppliedValues.address(reference, from), reference.attribute());
            case ValueOutline.Encoded encoded -> Value.unknown();
            case ValueOutline.Replaced replaced -> Value.unknown();
            case ValueOutline.Document document -> Value.unknown();
        };
    }

    private Value joined(List<ValueOutline> parts, String from) {
        StringBuilder text = new StringBuilder();
        for (ValueOutline part : parts) {
            Optional<String> known = value(part, from).plain();
            if ((known.isEmpty() && !toShow) || text.length() > LONGEST_TEXT) {
                return Value.unknown();
            }
            text.append(known.orElse(PolicyDocument.UNKNOWN_PART));
        }
        return new Value.Text(text.toString());
    }

    /** A sensitive value counts as unknown. */
    static boolean isKnown(Value value) {
        return switch (value) {
            case Value.Many(var items) -> items.stream().allMatch(PolicyForecast::isKnown);
            case Value.Fields(var entries) -> entries.values().stream().allMatch(PolicyForecast::isKnown);
            case Value other -> !(other instanceof Value.Unknown || other instanceof Value.Secret);
        };
    }
}
