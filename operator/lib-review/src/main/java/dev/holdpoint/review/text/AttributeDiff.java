package dev.holdpoint.review.text;

import static dev.holdpoint.review.text.DiffLine.ADDED;
import static dev.holdpoint.review.text.DiffLine.CHANGED;
import static dev.holdpoint.review.text.DiffLine.REMOVED;
import static dev.holdpoint.review.text.DiffLine.UNCHANGED;

import dev.holdpoint.core.plan.ListPairing;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Renders one top-level attribute of a resource the way {@code terraform plan} does. Values must be masked already. */
final class AttributeDiff {
    /** Lines per attribute; rendering stops there, so a huge value costs little. */
    static final int MOST_LINES = 200;

    private static final int LONGEST_VALUE = 500;
    private static final int LONGEST_KEY = 120;
    private static final int LONGEST_INLINE = 80;

    /** A list with more elements shows only those that change. */
    private static final int SHORT_LIST = 8;

    private final Redactor redactor;
    private final Set<String> causes;
    private final List<DiffLine> lines = new ArrayList<>();
    private boolean cut;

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

    private AttributeDiff(Redactor redactor, Set<String> causes, boolean exactMarks) {
        this.exactMarks = exactMarks;
        this.redactor = redactor;
        this.causes = causes;
    }

    /** @param causes paths that force a replacement */
    static List<DiffLine> of(
            String name, Value before, Value after, boolean access, Set<String> causes, Redactor redactor) {
        return new AttributeDiff(redactor, causes, false).render(name, before, after, access);
    }

    /** For a sensitive document that is shown in part. */
    static List<DiffLine> of(
            String name, EncodedDocument.Sides sides, boolean access, Set<String> causes, Redactor redactor) {
        return new AttributeDiff(redactor.withoutTaint(), causes, true)
                .render(name, redactor.masked(sides.before()), redactor.masked(sides.after()), access);
    }

    private List<DiffLine> render(String name, Value before, Value after, boolean access) {
        value(new Place(name, name, 1, access), before, after);
        if (cut) {
            lines.add(DiffLine.comment(1, "cut here; the rest is in plan.json"));
        }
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
        if (cut) {
            return;
        }
        if (after instanceof Value.Secret || (before instanceof Value.Secret && !exactMarks)) {
            leaf(at, masked(before), masked(after)); // the mark may be missing on one side
        } else if (before.equals(after) && isBrief(after)) {
            add(UNCHANGED, at, redactor.show(after, LONGEST_VALUE));
        } else if (both(Value.Fields.class, before, after)) {
            object(at, before, after, false);
        } else if (both(Value.Many.class, before, after)) {
            list(at, before, after);
        } else if (!(isScalar(before) && isScalar(after)) && !(after instanceof Value.Unknown)) {
            value(at, before, Value.nothing());
            value(at, Value.nothing(), after);
        } else if (!text(at, before, after)) {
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
        String shown = sign == CHANGED ? show(before) + " -> " + show(after) : show(sign == ADDED ? after : before);
        boolean cause = causes.stream().anyMatch(path -> (path + ".").startsWith(at.path() + "."));
        String end = comma(at) + (cause ? " # forces replacement" : "");
        if (sign == CHANGED && shown.length() > LONGEST_INLINE) {
            // On one line the new value would be scrolled out of sight.
            add(REMOVED, at, show(before) + comma(at));
            add(ADDED, at, show(after) + end);
        } else {
            add(sign, at, shown + end);
        }
    }

    private String show(Value value) {
        return value instanceof Value.Unknown ? "(known after apply)" : redactor.show(value, LONGEST_VALUE);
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
            add(new DiffLine(sign, at.depth(), "", key(at) + " {" + forces(at.path(), list)));
        } else {
            add(sign, at, "{" + forces(at.path()));
        }
        Set<String> names = new TreeSet<>(old.keySet());
        names.addAll(now.keySet());
        int hidden = 0;
        for (String name : names) {
            Value was = old.getOrDefault(name, Value.nothing());
            Value is = now.getOrDefault(name, Value.nothing());
            // An empty object can grant access by being there, as in `everyone = {}`.
            boolean marker = at.access() && !was.equals(is) && both(Value.Fields.class, was, is);
            if (differs(was, is) || marker || (isBrief(is) && (at.access() || ListPairing.IDENTITY.contains(name)))) {
                value(at.field(name), was, is);
            } else if (!is.isEmpty()) {
                hidden++;
            }
        }
        hidden(at, hidden, "attribute");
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
            if (cut) {
                return;
            } else if (was.equals(is) && isScalar(is) && now.size() <= SHORT_LIST) {
                add(UNCHANGED, element, show(is) + ",");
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
            hidden(new Place(at.path(), "", at.depth() - 1, false), hidden, key(at) + " block");
        } else {
            hidden(at, hidden, "element");
            close(sign, at, "]" + comma(at));
        }
    }

    private static boolean isOneLine(Value value) {
        return value.plain().filter(text -> text.indexOf('\n') < 0).isPresent();
    }

    private boolean isInline(Value list) {
        return list instanceof Value.Many(var items)
                && items.size() <= SHORT_LIST
                && items.stream().allMatch(AttributeDiff::isOneLine)
                && items.stream().mapToInt(item -> show(item).length() + 2).sum() <= LONGEST_INLINE;
    }

    /** A text of several lines, by the document in it or by its lines; false if neither may be shown. */
    private boolean text(Place at, Value before, Value after) {
        if (sign(before, after) != CHANGED && !at.access()) {
            return false;
        }
        Optional<TextChange.Documents> documents = TextChange.documents(at.path(), before, after, redactor);
        documents.ifPresent(inside -> value(at, inside.before(), inside.after()));
        if (documents.filter(TextChange.Documents::complete).isPresent()) {
            return true;
        }
        Optional<TextChange.Lines> changed = TextChange.changedLines(at.path(), before, after, redactor);
        changed.ifPresent(text -> {
            add(sign(before, after), at, "<<-EOT" + forces(at.path()));
            text.removed().forEach(line -> add(REMOVED, at.element(0), Excerpt.marked(line, LONGEST_VALUE)));
            text.added().forEach(line -> add(ADDED, at.element(0), Excerpt.marked(line, LONGEST_VALUE)));
            hidden(at, text.unchanged(), "line");
            close(sign(before, after), at, "EOT");
        });
        return changed.isPresent();
    }

    private String forces(String... paths) {
        return Stream.of(paths).anyMatch(causes::contains) ? " # forces replacement" : "";
    }

    private static String comma(Place at) {
        return at.name().isEmpty() ? "," : "";
    }

    private void hidden(Place at, int count, String noun) {
        if (count > 0) {
            add(DiffLine.comment(at.depth() + 1, count + " unchanged " + noun + (count == 1 ? "" : "s") + " hidden"));
        }
    }

    private void close(char sign, Place at, String text) {
        add(new DiffLine(sign == CHANGED ? UNCHANGED : sign, at.depth(), "", text));
    }

    private String key(Place at) {
        return Excerpt.marked(redactor.name(Excerpt.marked(at.name(), 1_000)), LONGEST_KEY);
    }

    private void add(char sign, Place at, String text) {
        add(new DiffLine(sign, at.depth(), cut ? "" : key(at), text));
    }

    private void add(DiffLine line) {
        cut |= lines.size() >= MOST_LINES;
        if (!cut) {
            lines.add(line);
        }
    }
}
