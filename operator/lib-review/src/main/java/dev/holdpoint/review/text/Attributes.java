package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.review.redaction.EncodedDocument;
import dev.holdpoint.review.redaction.Redactor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The changed attributes of one resource, redacted, for {@code plan.json}.
 *
 * @param all attribute by attribute; each is redacted when it is asked for, since of thousands a few are shown
 */
record Attributes(List<Supplier<Row>> all) {
    /** One attribute: old and new, redacted. */
    record Row(String path, String before, String after) {}

    /** Characters of one value. */
    private static final int LONGEST = 160;

    /** Of the changed lines of a text. */
    private static final int LONGEST_LINES = 280;

    static Attributes of(PlannedAction action, Redactor redactor) {
        Value before = redactor.masked(action.before());
        Value after = redactor.masked(action.after());
        List<Supplier<Row>> rows = new ArrayList<>();
        NavigableSet<String> causes = new TreeSet<>(action.replacePaths());
        if (after instanceof Value.Null) {
            return new Attributes(List.of());
        }
        Map<String, EncodedDocument.Sides> inPart = redactor.inPart(action);
        inPart.forEach((name, sides) -> rows.addAll(inPart(name, sides, redactor.withoutTaint())));
        List<Difference> all = Difference.toRead(before, after).stream()
                .filter(one -> !inPart.containsKey(one.path().split("\\.", 2)[0]))
                .flatMap(one -> TextChange.parts(one, redactor))
                .toList();
        for (Difference one : all) {
            boolean cause = covers(causes, one.path());
            if (one.after() instanceof Value.Unknown && !cause && action.effect() != Effect.UPDATE) {
                continue;
            }
            rows.add(() -> {
                boolean secret = one.before() instanceof Value.Secret
                        || one.after() instanceof Value.Secret
                        || isBesideSecret(one.path(), before)
                        || isBesideSecret(one.path(), after);
                return new Row(
                        redactor.name(one.path()),
                        show(one.path(), one.before(), one.after(), secret, redactor),
                        show(one.path(), one.after(), one.before(), secret, redactor));
            });
        }
        return new Attributes(List.copyOf(rows));
    }

    /** Whether the path is that of an element of a list with a secret in it, which may have had any position before. */
    private static boolean isBesideSecret(String path, Value resource) {
        return path.matches("(?s).*\\.[0-9]+")
                && resource.at(path.replaceAll("\\.[0-9]+(?=\\.|$)", "")).stream()
                        .anyMatch(list -> list instanceof Value.Many(var items)
                                && items.stream().anyMatch(Value.Secret.class::isInstance));
    }

    private static List<Supplier<Row>> inPart(String name, EncodedDocument.Sides sides, Redactor redactor) {
        return Difference.toRead(redactor.masked(sides.before()), redactor.masked(sides.after())).stream()
                .<Supplier<Row>>map(one -> () -> new Row(
                        one.path().isEmpty() ? name : name + "." + redactor.string(one.path()),
                        show(one.path(), one.before(), one.after(), one.after() instanceof Value.Secret, redactor),
                        show(one.path(), one.after(), one.before(), false, redactor)))
                .toList();
    }

    Stream<Row> rows() {
        return all.stream().map(Supplier::get);
    }

    /** Where one side is secret, so is the other: the mark may be missing on one of them. */
    private static String show(String path, Value value, Value other, boolean secret, Redactor redactor) {
        boolean nothing = value instanceof Value.Null || value instanceof Value.Unknown;
        return secret && !nothing
                ? Redactor.MASK
                : TextChange.lines(path, value, other, redactor)
                        .map(lines -> Excerpt.marked(lines, LONGEST_LINES))
                        .orElseGet(() -> redactor.show(value, LONGEST));
    }

    /** Whether one of the causes is this path, stands above it or below it. */
    private static boolean covers(NavigableSet<String> causes, String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (causes.contains(path.substring(0, dot))) {
                return true;
            }
        }
        String next = causes.ceiling(path + ".");
        return causes.contains(path) || (next != null && next.startsWith(path + "."));
    }
}
