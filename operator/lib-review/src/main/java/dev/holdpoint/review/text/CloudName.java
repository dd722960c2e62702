package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.redaction.Patterns;
import dev.holdpoint.review.redaction.Redactor;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The name and the id by which people find an existing resource in its cloud's console. */
final class CloudName {
    /** Where resources without a name of their own usually have one. */
    private static final List<String> LABELS = List.of("display_name", "tags.Name", "tags.name", "labels.name");

    private static final int LONGEST_ID = 1_000;

    private CloudName() {}

    /** The name that the catalog states; otherwise the resource's usual name, if it has one, and its id. */
    static List<Value> of(ClassifiedChange one, Redactor redactor) {
        Optional<Value> stated = stated(one);
        if (stated.isPresent()) {
            return List.of(stated.get());
        }

        return Stream.concat(usual(one).stream(), id(one, redactor).stream())
                .distinct()
                .toList();
    }

    /** The name alone, unredacted. */
    static Optional<Value> name(ClassifiedChange one) {
        return stated(one).or(() -> usual(one));
    }

    /** In an identity such as [metadata.namespace, metadata.name], the name says most. */
    private static Optional<Value> stated(ClassifiedChange one) {
        return first(
                one,
                one.facts().identity().stream()
                        .sorted(Comparator.comparing(path -> !path.equals("name") && !path.endsWith(".name"))));
    }

    private static Optional<Value> usual(ClassifiedChange one) {
        return first(one, Stream.concat(Stream.of("name"), LABELS.stream()));
    }

    /** Empty where the id would be masked, or can be the secret itself, as that of a {@code random_string} or a token is. */
    static Optional<Value> id(ClassifiedChange one, Redactor redactor) {
        return hasSecretId(one)
                ? Optional.empty()
                : first(one, Stream.of("id"))
                        .filter(id -> id.plain()
                                .filter(text -> text.length() <= LONGEST_ID
                                        && redactor.string(text).equals(text))
                                .isPresent());
    }

    static boolean isName(ClassifiedChange one, String attribute) {
        return attribute.equals("name") || one.facts().identity().contains(attribute);
    }

    /** Whether the name is inside this block, as a Kubernetes object's is inside {@code metadata}. */
    static boolean containsName(ClassifiedChange one, String block) {
        return one.facts().identity().stream().anyMatch(path -> path.startsWith(block + "."));
    }

    static boolean hasSecretId(ClassifiedChange one) {
        String type = one.action().type();
        return type.startsWith("random_") || one.facts().traits().credential() || Patterns.secretName(type);
    }

    /** The id or identity of an import, marked as sensitive where it is a secret of the resource, or can be one. */
    static Value importId(ClassifiedChange one) {
        PlannedAction action = one.action();
        Value id = action.importId();
        boolean marked = Stream.of(action.before(), action.after())
                .anyMatch(side -> !Collections.disjoint(Marks.secrets(side), NestedJson.scalars(id)));
        boolean arn = id.plain().filter(text -> text.startsWith("arn:")).isPresent();
        return marked || (hasSecretId(one) && !arn) ? new Value.Secret(id) : id;
    }

    /** The part of an attribute that names the resource, such as the tag {@code Name}; nothing if it has none. */
    static Value label(String attribute, Value value) {
        if (value instanceof Value.Fields(var entries)) {
            Map<String, Value> naming = new TreeMap<>(entries);
            naming.keySet().removeIf(key -> !LABELS.contains(attribute + "." + key));
            return Value.Fields.of(naming);
        }
        return LABELS.contains(attribute) ? value : Value.nothing();
    }

    private static Optional<Value> first(ClassifiedChange one, Stream<String> paths) {
        return paths.flatMap(path -> one.action().before().at(path).stream().limit(1))
                .filter(value -> value.plain().filter(text -> !text.isEmpty()).isPresent())
                .findFirst();
    }
}
