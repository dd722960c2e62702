package dev.holdpoint.review.text;

import static dev.holdpoint.review.text.DiffLine.ADDED;
import static dev.holdpoint.review.text.DiffLine.CHANGED;
import static dev.holdpoint.review.text.DiffLine.REMOVED;
import static dev.holdpoint.review.text.DiffLine.UNCHANGED;

import dev.holdpoint.core.plan.ListPairing;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.review.redaction.EncodedDocument;
import dev.holdpoint.review.redaction.Redactor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Renders one top-level attribute of a resource the way {@code terraform plan} does. Values must be masked already. */
final class AttributeDiff {
    private static final int LONGEST_CONTEXT = 500;
    private static final int LONGEST_KEY = 120;
    private static final int LONGEST_INLINE = 80;

    /** A list with more elements shows only those that change. */
    private static final int SHORT_LIST = 8;

    private final Redactor redactor;
    private final Set<String> causes;
    private final DiffDetail detail;
    private final DiffLines lines;

    /** Whether every unmarked new value is known to be public. */
    private final boolean exactMarks;

    /**
     * Where a value is.
     *
     * @param name its key; empty for an element of a list
     * @param access inside an attribute about access, where a change means little without its unchanged neighbours
     */
    private record Place(String path, String name, int depth, boolean access) {
        Place field(String key) {
            return new Place(
                    Excerpt.of(path + "." + key, 1_000), key, depth + 1, access || KeyAttributes.isAccessName(key));
        }

        Place element(int position) {
            return new Place(path + "." + position, "", depth + 1, access);
        }

        /** One of the repeated blocks that a list of objects is written as. */
        Place block(int position) {
            return new Place(path + "." + position, name, depth, access);
        }
    }

    private AttributeDiff(Redactor redactor, Set<String> causes, DiffDetail detail, boolean exactMarks) {
        this.exactMarks = exactMarks;
        this.redactor = redactor;
        this.causes = causes;
        this.detail = detail;
        this.lines = new DiffLines(detail);
    }

    /** @param causes paths that force a replacement */
    static DiffLines of(
            String name,
            Value before,
            Value after,
            boolean access,
            Set<String> causes,
            Redactor redactor,
            DiffDetail detail) {
        return new AttributeDiff(redactor, causes, detail, false).render(name, before, after, access);
    }

    /** For a sensitive document that is shown in part. */
    static DiffLines of(
            String name,
            EncodedDocument.Sides sides,
            boolean access,
            Set<String> causes,
            Redactor redactor,
            DiffDetail detail) {
        return new AttributeDiff(redactor.withoutTaint(), causes, detail, true)
                .render(name, redactor.masked(sides.before()), redactor.masked(sides.after()), access);
    }

    private DiffLines render(String name, Value before, Value after, boolean access) {
        value(new Place(name, name, 1, access), before, after);
        return lines;
    }

    /** Providers write "not set" as null, an empty string, list or map. */
    static boolean differs(Value before, Value after) {
        return !before.equals(after) && !(before.isEmpty() && after.isEmpty());
    }

    /** A scalar or a short list of scalars that is set: fit to stand as one line of context. */
    static boolean isBrief(Value value) {
        return value instanceof Value.Many(var items)
                ? !items.isEmpty()
                        && items.size() <= SHORT_LIST
                        && items.stream().allMatch(AttributeDiff::isScalar)
                : !value.isEmpty() && value.plain().isPresent();
    }

    private static boolean isScalar(Value value) {
        return !(value instanceof Value.Many) && !(value instanceof Value.Fields);
    }

    private void value(Place at, Value before, Value after) {
        if (lines.isFull()) {
            return;
        }
        if (after instanceof Value.Secret || (before instanceof Value.Secret && !exactMarks)) {
            leaf(at, masked(before), masked(after)); // the mark may be missing on one side
        } else if (before.equals(after) && isBrief(after)) {
            add(UNCHANGED, at, redactor.show(after, LONGEST_CONTEXT));
        } else if (both(Value.Fields.class, before, after)) {
            object(at, before, after, false);
        } else if (both(Value.Many.class, before, after)) {
            list(at, before, after);
        } else if (!(isScalar(before) && isScalar(after)) && !(after instanceof Value.Unknown)) {
            value(at, before, Value.nothing());
            value(at, Value.nothing(), after);
        } else if (isText(at, before, after)) {
            text(at, before, after);
        } else {
            leaf(at, before, after);
        }
    }

    private static boolean both(Class<? extends Value> kind, Value before, Value after) {
        return (kind.isInstance(before) && (kind.isInstance(after) || after.isEmpty()))
                || (kind.isInstance(after) && before.isEmpty());
    }

    private static Value masked(Value value) {
        return value instanceof Value.Null || value instanceof Value.Unknown ? value : new Value.Secret(value);
    }

    private static char sign(Value before, Value after) {
        return before instanceof Value.Null ? ADDED : after instanceof Value.Null ? REMOVED : CHANGED;
    }

    private void leaf(Place at, Value before, Value after) {
        char sign = sign(before, after);
        String old = show(before);
        String now = show(after);
        String shown = sign == CHANGED ? old + " -> " + now : lines.fit(sign == ADDED ? now : old);
        boolean cause = causes.stream().anyMatch(path -> (path + ".").startsWith(at.path() + "."));
        String end = comma(at) + (cause ? " # forces replacement" : "");
        // On one long line the new value would be scrolled out of sight.
        boolean isLong = shown.length() > LONGEST_INLINE;
        if (sign == CHANGED && isLong && after instanceof Value.Unknown && !cause && !at.access()) {
            add(CHANGED, at, lines.fit(old));
            lines.add(new DiffLine(CHANGED, at.depth() + 1, "", "-> " + now + end));
        } else if (sign == CHANGED && (isLong || (isOneLine(after) && !old.equals(now)))) {
            // Only removed and added lines have a colour on every forge.
            add(REMOVED, at, lines.fit(old, now) + comma(at));
            add(ADDED, at, lines.fit(now, old) + end);
        } else {
            add(sign, at, shown + end);
        }
    }

    private String show(Value value) {
        if (value instanceof Value.Text(var text) && !TextChange.isMultiLine(value)) {
            return text.length() <= WithheldText.LONGEST
                    ? "\"" + redactor.string(text) + "\""
                    : "(text of " + text.length() + " characters, " + WithheldText.TOO_LONG.words() + ")";
        }
        return value instanceof Value.Unknown ? "(known after apply)" : redactor.show(value, LONGEST_CONTEXT);
    }

    private void object(Place at, Value before, Value after, boolean block) {
        Map<String, Value> old = before instanceof Value.Fields(var fields) ? fields : Map.of();
        Map<String, Value> now = after instanceof Value.Fields(var fields) ? fields : Map.of();
        char sign = sign(before, after);
        if (old.isEmpty() && now.isEmpty() && !block) {
            add(sign, at, "{}" + comma(at));
            return;
        }
        if (block) {
            String list = at.path().substring(0, at.path().lastIndexOf('.'));
            lines.add(new DiffLine(sign, at.depth(), "", key(at) + " {" + forces(at.path(), list)));
        } else {
            add(sign, at, "{" + forces(at.path()));
        }
        Set<String> names = new TreeSet<>(old.keySet());
        names.addAll(now.keySet());
        int hidden = 0;
        for (String name : names) {
            Value was = old.getOrDefault(name, Value.nothing());
            Value is = now.getOrDefault(name, Value.nothing());
            // An empty value can have a meaning by being there, as in `everyone = {}` or a tag without a value.
            boolean marker = !was.equals(is)
                    && ((at.access() && both(Value.Fields.class, was, is))
                            || (!block && (was instanceof Value.Text || is instanceof Value.Text)));
            if (differs(was, is) || marker || (isBrief(is) && (at.access() || ListPairing.IDENTITY.contains(name)))) {
                value(at.field(name), was, is);
            } else if (!is.isEmpty()) {
                hidden++;
            }
        }
        lines.addHidden(at.depth() + 1, hidden, "attribute");
        close(sign, at, block ? "}" : "}" + comma(at));
    }

    private void list(Place at, Value before, Value after) {
        List<Value> old = before instanceof Value.Many(var items) ? items : List.of();
        List<Value> now = after instanceof Value.Many(var items) ? items : List.of();
        char sign = sign(before, after);
        if (sign != CHANGED && isInline(sign == ADDED ? after : before)) {
            leaf(at, before, after);
            return;
        }
        List<Value> all = Stream.concat(old.stream(), now.stream()).toList();
        boolean blocks = !at.name().isEmpty() && all.stream().allMatch(Value.Fields.class::isInstance);
        boolean secret = !exactMarks && all.stream().anyMatch(Value.Secret.class::isInstance);
        if (!blocks) {
            add(sign, at, "[" + forces(at.path()));
        }
        int hidden = 0;
        for (ListPairing.Pair pair : ListPairing.of(old, now)) {
            Value was = secret ? masked(pair.old(old)) : pair.old(old);
            Value is = secret ? masked(pair.now(now)) : pair.now(now);
            Place element = at.element(pair.position());
            if (lines.isFull()) {
                return;
            } else if (was.equals(is) && isScalar(is) && now.size() <= SHORT_LIST) {
                add(UNCHANGED, element, Excerpt.marked(show(is), LONGEST_CONTEXT) + ",");
            } else if (was.equals(is)) {
                hidden++;
            } else if (blocks) {
                object(at.block(pair.position()), was, is, true);
            } else if (isOneLine(was) && isOneLine(is)) {
                leaf(element, was, Value.nothing());
                leaf(element, Value.nothing(), is);
            } else {
                value(element, was, is);
            }
        }
        if (blocks) {
            lines.addHidden(at.depth(), hidden, key(at) + " block");
        } else {
            lines.addHidden(at.depth() + 1, hidden, "element");
            close(sign, at, "]" + comma(at));
        }
    }

    private static boolean isOneLine(Value value) {
        return value.plain().isPresent() && !TextChange.isMultiLine(value);
    }

    private boolean isInline(Value list) {
        return list instanceof Value.Many(var items)
                && items.size() <= SHORT_LIST
                && items.stream().allMatch(AttributeDiff::isOneLine)
                && items.stream().mapToInt(item -> show(item).length() + 2).sum() <= LONGEST_INLINE;
    }

    /** A text that is only removed would stay in Git for good, so its lines are shown only if it granted access. */
    private static boolean isText(Place at, Value before, Value after) {
        return TextChange.isMultiLine(after)
                || (TextChange.isMultiLine(before)
                        && (after.isEmpty() ? at.access() : after.plain().isPresent()));
    }

    /** A text of several lines: by the document in it if that tells the whole change, and otherwise by its lines. */
    private void text(Place at, Value before, Value after) {
        Optional<TextChange.Documents> documents = TextChange.documents(at.path(), before, after, redactor);
        if (documents.filter(TextChange.Documents::complete).isPresent()) {
            value(at, documents.get().before(), documents.get().after());
            return;
        }
        Optional<TextChange.Lines> changed = TextChange.changedLines(at.path(), before, after, redactor);
        if (changed.isEmpty()) {
            documents.ifPresentOrElse(
                    inside -> value(at, inside.before(), inside.after()), () -> leaf(at, before, after));
            String why = TextChange.withheld(at.path(), before, after, redactor)
                    .map(WithheldText::words)
                    .orElse("only masked text or line endings change");
            lines.add(DiffLine.comment(
                    at.depth(), (documents.isPresent() ? "comments and YAML tags" : "lines") + " not shown: " + why));
            return;
        }
        boolean script = WithheldText.ofWhole(at.path(), after.plain().orElse(""), redactor)
                .isPresent();
        add(sign(before, after), at, "<<-EOT" + forces(at.path()));
        lines.addHunks(changed.get().hunks(), script ? 0 : detail.contextLines(), at.depth() + 1);
        if (changed.get().masksChange()) {
            lines.add(DiffLine.comment(at.depth() + 1, "masked text changes too"));
        }
        close(sign(before, after), at, "EOT");
    }

    private String forces(String... paths) {
        return Stream.of(paths).anyMatch(causes::contains) ? " # forces replacement" : "";
    }

    private static String comma(Place at) {
        return at.name().isEmpty() ? "," : "";
    }

    private void close(char sign, Place at, String text) {
        lines.add(new DiffLine(sign == CHANGED ? UNCHANGED : sign, at.depth(), "", text));
    }

    private String key(Place at) {
        return Excerpt.marked(redactor.name(Excerpt.marked(at.name(), 1_000)), LONGEST_KEY);
    }

    private void add(char sign, Place at, String text) {
        lines.add(new DiffLine(sign, at.depth(), lines.isFull() ? "" : key(at), text));
    }
}
