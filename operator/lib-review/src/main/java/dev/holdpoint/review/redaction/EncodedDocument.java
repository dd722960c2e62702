package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.eval.PureExpressions;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.review.NestedYaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Masks an encoded document except where the configuration accounts for it. A key or value is kept only if {@link
 * PublicValues} computed it for that very place. The state may come from other expressions, and providers rewrite
 * documents; the parts that differ stay masked.
 */
public final class EncodedDocument {
    private static final String OTHER_KEYS = "(other keys)";

    /** ECS adds these to the stored definition, so they would seem to be removed by every change. */
    private static final Map<String, String> ECS_DEFAULTS = Map.of(
            "essential",
            "true",
            "cpu",
            "0",
            "protocol",
            "tcp",
            "readOnly",
            "false",
            "interval",
            "30",
            "retries",
            "3",
            "timeout",
            "5");

    /** An attribute before and after a change, with only its public parts unmasked. */
    public record Sides(Value before, Value after) {}

    private final boolean ecs;

    /** @param type of the resource */
    public EncodedDocument(String type) {
        ecs = type.equals("aws_ecs_task_definition");
    }

    /** Whether a value has a document with an unknown part, which explains why the engine marks it. */
    public static boolean hasSecretPart(UnitValue written) {
        return encoded(written)
                .map(document -> !document.parts().isEmpty() && !document.isKnown())
                .orElseGet(() -> written.parts().stream().anyMatch(EncodedDocument::hasSecretPart));
    }

    private static Optional<UnitValue> encoded(UnitValue written) {
        return written instanceof UnitValue.Obj object
                ? Optional.ofNullable(object.members().get(PureExpressions.ENCODED))
                : Optional.empty();
    }

    /**
     * @param actual from the plan, without marks
     * @param written from the configuration
     */
    public Value open(Value actual, UnitValue written) {
        Value hidden = new Value.Secret(actual.isEmpty() ? Value.nothing() : actual);
        Optional<UnitValue> document = encoded(written);
        if (document.isPresent()) {
            return actual.plain()
                    .flatMap(NestedYaml::parse)
                    .map(parsed -> open(parsed, document.get()))
                    .orElse(hidden);
        }
        if (written instanceof UnitValue.Obj(var members, boolean open)
                && !open
                && actual instanceof Value.Fields(var fields)) {
            return object(fields, members);
        }
        if (written instanceof UnitValue.Seq(var items) && actual instanceof Value.Many(var list)) {
            return list(list, items).orElse(hidden);
        }
        boolean same = written.printed().isPresent() && written.printed().equals(actual.plain());
        return same || (written.isKnown() && actual.isEmpty()) ? actual : hidden;
    }

    private Value object(Map<String, Value> actual, Map<String, UnitValue> written) {
        Map<String, Value> shown = new TreeMap<>();
        written.forEach((key, member) -> shown.put(key, open(actual.getOrDefault(key, Value.nothing()), member)));
        Map<String, Value> others = new TreeMap<>(actual);
        others.keySet().removeIf(key -> written.containsKey(key) || (ecs && isEcsDefault(key, actual)));
        if (!others.isEmpty()) {
            shown.put(OTHER_KEYS, new Value.Secret(Value.Fields.of(others)));
        }
        return Value.Fields.of(shown);
    }

    private static boolean isEcsDefault(String key, Map<String, Value> object) {
        Value value = object.get(key);
        return value.isEmpty()
                || value.plain()
                        .filter(text -> text.equals(ECS_DEFAULTS.get(key)))
                        .isPresent()
                || (key.equals("hostPort") && value.equals(object.get("containerPort")));
    }

    /** The AWS provider sorts containers and their variables by name, so a secret name decides the order of its list. */
    private Optional<Value> list(List<Value> actual, List<UnitValue> written) {
        boolean sorted = ecs
                && actual.size() > 1
                && actual.stream().anyMatch(item -> name(item).isPresent());
        if (!sorted) {
            return actual.size() != written.size()
                    ? Optional.empty()
                    : Optional.of(new Value.Many(IntStream.range(0, actual.size())
                            .mapToObj(i -> open(actual.get(i), written.get(i)))
                            .toList()));
        }
        Map<Optional<String>, UnitValue> byName = new HashMap<>();
        written.forEach(item -> byName.put(item.get("name").printed(), item));
        if (byName.size() < written.size() || byName.containsKey(Optional.<String>empty())) {
            return Optional.empty();
        }
        return Optional.of(new Value.Many(actual.stream()
                .map(item -> open(item, byName.getOrDefault(name(item), UnitValue.Special.UNKNOWN)))
                .toList()));
    }

    private static Optional<String> name(Value item) {
        return item instanceof Value.Fields(var fields)
                ? fields.getOrDefault("name", Value.nothing()).plain()
                : Optional.empty();
    }
}
