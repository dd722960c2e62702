package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.redaction.Redactor;

/** Writes a redacted value as the engines do: one tree with the known values, and one of the same shape for each kind of mark. */
final class ValueJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private ValueJson() {}

    /** An unknown value is left out of an object, and is null in a list. */
    static JsonNode values(Value value) {
        return switch (value) {
            case Value.Fields(var fields) -> {
                ObjectNode object = NODES.objectNode();
                fields.forEach((name, member) -> {
                    if (!(member instanceof Value.Unknown)) {
                        object.set(name, values(member));
                    }
                });
                yield object;
            }
            case Value.Many(var items) ->
                NODES.arrayNode().addAll(items.stream().map(ValueJson::values).toList());
            case Value.Text(var text) -> NODES.textNode(text);
            case Value.Digits(var digits) -> NODES.rawValueNode(new RawValue(digits));
            case Value.Flag(var set) -> NODES.booleanNode(set);
            case Value.Secret s -> NODES.textNode(Redactor.MASK);
            case Value.Null n -> NODES.nullNode();
            case Value.Unknown u -> NODES.nullNode();
        };
    }

    private static boolean hasMark(JsonNode marks) {
        return marks.booleanValue()
                || (marks.isObject() ? !marks.isEmpty() : marks.valueStream().anyMatch(ValueJson::hasMark));
    }

    /** {@code true} wherever the value is of this kind. */
    static JsonNode marks(Value value, Class<? extends Value> kind) {
        if (value instanceof Value.Fields(var fields)) {
            ObjectNode object = NODES.objectNode();
            fields.forEach((name, member) -> {
                JsonNode mark = marks(member, kind);
                // Rego takes any member of `after_unknown` for true, even an empty one.
                if (hasMark(mark)) {
                    object.set(name, mark);
                }
            });
            return object;
        }
        return value instanceof Value.Many(var items)
                ? NODES.arrayNode()
                        .addAll(items.stream().map(item -> marks(item, kind)).toList())
                : NODES.booleanNode(kind.isInstance(value));
    }
}
