package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.review.redaction.EncodedDocument;
import dev.holdpoint.review.redaction.Redactor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One resource in the review's {@code diff} block.
 *
 * @param shown the resource with every attribute that a reviewer must see
 * @param collapsed the same resource with its other attributes, for a {@code <details>} block; empty if there are none
 * @param cut whether a part of the change is omitted for lack of room
 * @param likeness empty for a resource that must have a diff of its own
 */
record ResourceDiff(String shown, String collapsed, boolean cut, Optional<Likeness> likeness) {
    /** Starts the line of a resource whose diff is that of the resource above it. */
    static final String SAME = "  # (same diff: ";

    /**
     * @param key equal for resources whose diffs differ only in their addresses and unchanged names
     * @param line stands for this resource below the diff of such another one
     */
    record Likeness(List<Object> key, String line) {}

    /** Lines of a new resource's ordinary attributes that are shown before the rest is collapsed. */
    private static final int LINES_OF_NEW = 6;

    /** Characters of one resource, in both blocks together. */
    private static final int MOST_CHARACTERS = 16_000;

    /** @param flagged whether a finding is about this resource; then nothing is collapsed */
    static ResourceDiff of(ClassifiedChange one, String header, boolean flagged, ReviewModel model, DiffDetail detail) {
        if (one.action().effect() == Effect.NOOP) {
            return new ResourceDiff(header, "", false, Optional.empty());
        }
        Selection attributes = new Selection(one, flagged, model, detail);
        attributes.select();
        String opening = opening(one.action());
        boolean cut = attributes.shortened || attributes.omitted > 0;
        String end = one.action().effect() == Effect.CREATE
                ? "+ }\n"
                : one.action().effect() == Effect.DELETE ? "- }\n" : "  }\n";
        return new ResourceDiff(
                header + opening + DiffLine.print(attributes.shown()) + end,
                attributes.collapsed.isEmpty()
                        ? ""
                        : "  # " + ResourceHeader.address(one.action().address(), model.redactor()) + "\n" + opening
                                + DiffLine.print(flat(attributes.collapsed)) + end,
                cut,
                cut ? Optional.empty() : likeness(one, header, attributes, model));
    }

    /** Each loss, move and import is read alone. */
    private static Optional<Likeness> likeness(
            ClassifiedChange one, String header, Selection attributes, ReviewModel model) {
        PlannedAction action = one.action();
        if (one.lost() || action.moves() || action.importing()) {
            return Optional.empty();
        }
        List<DiffLine> lines = new ArrayList<>(attributes.shown());
        lines.removeAll(attributes.naming);
        return Optional.of(new Likeness(
                List.of(
                        action.type(),
                        action.effect(),
                        ResourceHeader.what(one, model),
                        header.lines().skip(1).toList(),
                        attributes.flagged,
                        lines,
                        flat(attributes.collapsed)),
                SAME + ResourceHeader.address(action.address(), model.redactor())
                        + attributes.naming.stream()
                                .map(it -> MarkdownText.line(", " + it.key() + " = " + it.text()))
                                .collect(Collectors.joining())
                        + ")\n"));
    }

    private static String opening(PlannedAction action) {
        String place = Address.configured(action.address());
        String names = "\"" + action.type() + "\" \"" + place.substring(place.lastIndexOf('.') + 1) + "\"";
        return sign(action.effect())
                + (action.effect() == Effect.RUN
                        ? " action "
                        : action.effect() == Effect.READ ? " data " : " resource ")
                + Excerpt.marked(MarkdownText.line(names), ResourceHeader.LONGEST_ADDRESS) + " {\n";
    }

    /** Terraform's symbol for an effect, but {@code !} for {@code ~}, which forges do not colour. */
    static String sign(Effect effect) {
        return switch (effect) {
            case CREATE -> "+";
            case DELETE, DEPOSED_DELETE -> "-";
            case REPLACE_DESTROY_FIRST -> "-/+";
            case REPLACE_CREATE_FIRST -> "+/-";
            case UPDATE, RUN, UNKNOWN -> "!";
            case FORGET -> ".";
            case READ -> "<=";
            case IMPORT, MOVE, OPEN, NOOP -> " ";
        };
    }

    private static List<DiffLine> flat(Map<String, List<DiffLine>> attributes) {
        return attributes.values().stream().flatMap(List::stream).toList();
    }

    /** Sorts a resource's attributes into shown, collapsed and counted. */
    private static final class Selection {
        private final ClassifiedChange one;
        private final boolean flagged;
        private final DiffDetail detail;
        private final int mostCharacters;
        private final Redactor redactor;
        private final KeyAttributes keys;
        private final Map<String, EncodedDocument.Sides> inPart;
        private final Set<String> causes;
        private final Set<String> configured;
        private final Map<String, Value> before;
        private final Map<String, Value> after;
        private final Map<String, List<DiffLine>> visible = new TreeMap<>();
        private final Map<String, List<DiffLine>> collapsed = new TreeMap<>();

        /** The lines with the unchanged attributes that name the resource. */
        private final List<DiffLine> naming = new ArrayList<>();

        private int characters;
        private int computed;
        private int unchanged;
        private int omitted;
        private boolean shortened;

        Selection(ClassifiedChange one, boolean flagged, ReviewModel model, DiffDetail detail) {
            this.one = one;
            this.detail = detail;
            mostCharacters = detail.limit(MOST_CHARACTERS);
            this.flagged = flagged;
            redactor = model.redactor();
            keys = new KeyAttributes(one.facts());
            inPart = redactor.inPart(one.action());
            causes = new TreeSet<>(one.action().replacePaths());
            configured = model.plan()
                    .configured()
                    .getOrDefault(Address.configured(one.action().address()), Map.of())
                    .keySet();
            before = attributes(one.action().before());
            after = one.action().effect() == Effect.FORGET
                    ? before
                    : attributes(one.action().after());
        }

        private Map<String, Value> attributes(Value side) {
            Value masked = redactor.masked(side);
            if (!(masked instanceof Value.Fields(var fields))) {
                return masked.isEmpty() ? Map.of() : Map.of("(all attributes)", masked);
            }
            Map<String, Value> all = new TreeMap<>(fields);
            all.remove("tags_all", all.get("tags")); // the AWS provider repeats the tags there
            return all;
        }

        void select() {
            Set<String> names = new TreeSet<>(before.keySet());
            names.addAll(after.keySet());
            List<String> changed = new ArrayList<>();
            for (String name : names) {
                if (now(name) instanceof Value.Unknown && isOnlyComputed(name)) {
                    computed++;
                } else if (AttributeDiff.differs(old(name), now(name))) {
                    changed.add(name);
                }
            }
            if (one.action().after().isEmpty() && one.action().effect() != Effect.FORGET) {
                destroyed(changed);
                return;
            }
            changes(changed);
            boolean access = changed.stream().anyMatch(name -> keys.isAccess(name) && AttributeDiff.isBrief(now(name)));
            for (String name : names) {
                if (!AttributeDiff.differs(old(name), now(name)) && !now(name).isEmpty()) {
                    if (isReformatted(name)) {
                        put(
                                visible,
                                name,
                                List.of(new DiffLine(
                                        DiffLine.CHANGED,
                                        1,
                                        redactor.name(name),
                                        "(same JSON, formatted differently)")));
                    } else if (AttributeDiff.isBrief(now(name)) && (isName(name) || (access && keys.isAccess(name)))) {
                        put(visible, name, render(name));
                        if (isName(name)) {
                            naming.addAll(visible.get(name));
                        }
                    } else {
                        unchanged++;
                    }
                }
            }
        }

        /** The old values of a destroyed resource would stay in Git for good, so only its name and id are shown, and the
         * access that ends with a rule, route or role. */
        private void destroyed(List<String> names) {
            boolean showsId = CloudName.id(one, redactor)
                    .filter(id -> names.stream()
                            .noneMatch(name -> isName(name) && old(name).equals(id)))
                    .isPresent();
            for (String name : names) {
                Value label = CloudName.label(name, old(name));
                if (isName(name)
                        || (showsId && name.equals("id"))
                        || (keys.isAccess(name) && !one.facts().holds().stateful())) {
                    put(visible, name, render(name));
                } else if (!label.isEmpty()) {
                    put(
                            visible,
                            name,
                            linesOf(AttributeDiff.of(name, label, Value.nothing(), false, causes, redactor, detail)));
                } else {
                    unchanged++;
                }
            }
        }

        private void changes(List<String> names) {
            int room = one.action().effect() == Effect.CREATE ? detail.limit(LINES_OF_NEW) : Integer.MAX_VALUE;
            names.stream().filter(this::isKey).forEach(name -> put(visible, name, render(name)));
            List<String> rest = names.stream()
                    .filter(name -> !isKey(name))
                    .sorted(Comparator.comparing((String name) -> !isName(name))
                            .thenComparing(name -> !configured.contains(name)))
                    .toList();
            for (String name : rest) {
                List<DiffLine> lines = render(name);
                boolean fits = (flagged && !name.equals("tags_all"))
                        || lines.size() <= room
                        || CloudName.containsName(one, name);
                room -= fits ? lines.size() : 0;
                put(fits ? visible : collapsed, name, lines);
            }
            if (visible.isEmpty() || flat(collapsed).size() <= 2) {
                visible.putAll(collapsed);
                collapsed.clear();
            }
        }

        /** For an attribute whose parsed values are equal. Without a line for it, an update could show no change at all. */
        private boolean isReformatted(String name) {
            return one.action().effect() == Effect.UPDATE
                    && one.action().after().at(name).getFirst() instanceof Value.Text text
                    && one.action().before().at(name).getFirst() instanceof Value.Text old
                    && !old.equals(text);
        }

        private boolean isOnlyComputed(String name) {
            return one.action().effect() != Effect.UPDATE
                    && one.action().effect() != Effect.RUN
                    && !isCause(name)
                    && !configured.contains(name);
        }

        private boolean isKey(String name) {
            return keys.isAccess(name)
                    || isCause(name)
                    || (!name.startsWith("tags") && KeyAttributes.containsAccess(now(name)));
        }

        private boolean isCause(String name) {
            return causes.stream().anyMatch(path -> (path + ".").startsWith(name + "."));
        }

        private boolean isName(String name) {
            return CloudName.isName(one, name);
        }

        private List<DiffLine> render(String name) {
            if (characters > mostCharacters) {
                return List.of();
            }
            return linesOf(
                    inPart.containsKey(name)
                            ? AttributeDiff.of(name, inPart.get(name), keys.isAccess(name), causes, redactor, detail)
                            : AttributeDiff.of(
                                    name, old(name), now(name), keys.isAccess(name), causes, redactor, detail));
        }

        private List<DiffLine> linesOf(DiffLines attribute) {
            shortened |= attribute.isCut();
            return attribute.all();
        }

        private void put(Map<String, List<DiffLine>> into, String name, List<DiffLine> lines) {
            List<DiffLine> fitting = new ArrayList<>();
            for (DiffLine line : lines) {
                characters +=
                        DiffLine.print(List.of(line)).length() + (line.key().isEmpty() ? 0 : 16);
                if (characters <= mostCharacters) {
                    fitting.add(line);
                }
            }
            omitted += characters > mostCharacters ? 1 : 0;
            into.put(name, fitting);
        }

        List<DiffLine> shown() {
            List<DiffLine> lines = new ArrayList<>(flat(visible));
            List<String> counts = new ArrayList<>();
            count(counts, omitted, "", "omitted in whole or in part");
            count(counts, collapsed.size(), "more ", "under \"Other attributes\"");
            count(counts, computed, "", "known after apply");
            count(counts, unchanged, one.action().after().isEmpty() ? "" : "unchanged ", "hidden");
            if (!counts.isEmpty()) {
                lines.add(DiffLine.comment(1, String.join(", ", counts)));
            }
            return lines;
        }

        private static void count(List<String> counts, int count, String kind, String where) {
            if (count > 0) {
                String noun = count == 1 ? "attribute " : "attributes ";
                counts.add(count + " " + kind + (counts.isEmpty() ? noun : "") + where);
            }
        }

        private Value old(String name) {
            return before.getOrDefault(name, Value.nothing());
        }

        private Value now(String name) {
            return after.getOrDefault(name, Value.nothing());
        }
    }
}
