package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.redaction.NamedSecrets;
import dev.holdpoint.review.redaction.Redactor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Redacts the values of one resource for {@link PublishedPlan}, by the rules of the review. Values keep their types, so a string
 * with JSON in it stays a string. Whatever is {@link Value.Secret} in a result must not be written.
 */
final class PublishedValues {
    private static final Value MASKED = new Value.Secret(Value.nothing());

    private final ClassifiedChange one;
    private final Redactor redactor;
    /** Paths, without list positions, that the engine marks on either side. The mark may be missing on the other. */
    private final Set<String> marked = new HashSet<>();

    PublishedValues(ClassifiedChange one, Redactor redactor) {
        this.one = one;
        this.redactor = redactor;
        noteMarks("", one.action().before());
        noteMarks("", one.action().after());
        if (CloudName.hasSecretId(one)) {
            marked.add(".id");
        }
        if (one.action().type().startsWith("random_")) {
            marked.addAll(List.of(".result", ".hex", ".dec", ".b64_std", ".b64_url"));
        }
    }

    /** As in the review, only the names of a resource that leaves the state are kept, because the file stays in Git. */
    Value before() {
        Value before = redact("", one.action().before());
        if (!one.action().after().isEmpty() || !(before instanceof Value.Fields(var fields))) {
            return before;
        }
        Map<String, Value> names = new TreeMap<>(fields);
        names.replaceAll((name, value) ->
                name.equals("id") || CloudName.isName(one, name) ? value : CloudName.label(name, value));
        names.values().removeIf(Value::isEmpty);
        return Value.Fields.of(names);
    }

    Value after() {
        return redact("", one.action().after());
    }

    Value importId() {
        return redact("importing", CloudName.importId(one));
    }

    private void noteMarks(String path, Value value) {
        if (value instanceof Value.Secret) {
            marked.add(path);
        } else if (value instanceof Value.Fields(var fields)) {
            fields.forEach((name, member) -> noteMarks(below(path, name), member));
        } else if (value instanceof Value.Many(var items)) {
            items.forEach(item -> noteMarks(path, item));
        }
    }

    private static String below(String path, String name) {
        return Excerpt.of(path + "." + name, 1_000);
    }

    private Value redact(String path, Value value) {
        if (marked.contains(path) && !(value instanceof Value.Null) && !(value instanceof Value.Unknown)) {
            return MASKED;
        }
        return switch (value) {
            case Value.Fields(var fields) -> object(path, fields);
            case Value.Many(var items) ->
                new Value.Many(items.stream().map(item -> redact(path, item)).toList());
            case Value.Text text -> text(path, text);
            case Value.Digits(var digits) -> redactor.string(digits).equals(digits) ? value : MASKED;
            case Value.Secret s -> MASKED;
            case Value.Flag f -> f;
            case Value.Null n -> n;
            case Value.Unknown u -> u;
        };
    }

    private Value object(String path, Map<String, Value> fields) {
        Map<String, Value> shown = new TreeMap<>();
        fields.forEach((name, member) -> {
            String key = redactor.name(name);
            // Two keys can be masked to the same text, and neither entry may hide the other.
            while (!key.equals(name) && (shown.containsKey(key) || fields.containsKey(key))) {
                key += " " + shown.size();
            }
            shown.put(key, NamedSecrets.isSecret(fields, name) ? MASKED : redact(below(path, name), member));
        });
        return Value.Fields.of(shown);
    }

    private Value text(String path, Value.Text value) {
        String text = value.text();
        if (text.length() > WithheldText.LONGEST) {
            return MASKED;
        }
        Optional<Value> document = NestedJson.parse(text);
        if (document.isPresent()) {
            return new Value.Text(ValueJson.values(redact(path, document.get())).toString());
        }
        return TextChange.isMultiLine(value)
                        && WithheldText.ofWhole(path, text, redactor).isPresent()
                ? MASKED
                : new Value.Text(redactor.string(text));
    }
}
