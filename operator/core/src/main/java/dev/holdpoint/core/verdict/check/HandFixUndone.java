package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.UndoneValue;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flags a plan that takes back a change which somebody made in the cloud. */
final class HandFixUndone implements Check {
    static final Rule RULE = new Rule(
            "hand-fix-undone",
            Rule.Group.UNDONE_WORK,
            "an attribute was changed outside Holdpoint and the plan changes it again, or a resource was deleted there and the plan creates it again;"
                    + " also after a refresh-only or failed apply stored that change. Differences of spelling, computed values, `local_*` resources and `drift.ignore` are exempt",
            "ask, without a higher tier. Such a plan is never auto-approved",
            "Somebody may have made that change on purpose, and the configuration lacks it.");

    private static final int MOST_PER_RESOURCE = 8;
    private static final int LONGEST_VALUE = 160;
    private static final String MASK = "(sensitive)";
    private static final String IF_UNWANTED =
            "If it should be undone, say so in the change's reason. A person must approve that.";

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<HandFixes.Undone> all = new HandFixes(seen).undone();
        if (all.isEmpty()) {
            return List.of();
        }
        // That rule suspects a wrong account, or says more about the resource.
        Set<String> lost =
                new RealityLost().judge(seen).stream().map(Finding::address).collect(Collectors.toSet());
        Tier tier = Ordinary.tier(seen);
        List<Finding> found = new ArrayList<>();
        for (HandFixes.Undone undone : all) {
            Supplier<FindingDraft> draft = () -> RULE.ask(tier).at(undone.action());

            List<UndoneValue> values = undone.values();
            if (values.isEmpty()
                    && !lost.contains("")
                    && !lost.contains(undone.action().address())) {
                found.add(draft.get()
                        .saw("it was deleted " + outside(undone) + ", and this plan creates it again.")
                        .requester(
                                "To keep it deleted, remove it from the configuration, and plan again.", IF_UNWANTED));
            }
            values.stream()
                    .limit(MOST_PER_RESOURCE)
                    .forEach(value -> found.add(close(draft.get().saw(sentence(undone, value)), Stream.of(value))));
            if (values.size() > MOST_PER_RESOURCE) {
                List<UndoneValue> rest = values.subList(MOST_PER_RESOURCE, values.size());
                found.add(close(
                        draft.get()
                                .saw("this plan also undoes outside changes of "
                                        + FindingPhrases.quotedList(rest.stream()
                                                .map(UndoneValue::path)
                                                .distinct()
                                                .toList())
                                        + "."),
                        rest.stream()));
            }
        }
        return found;
    }

    private static Finding close(FindingDraft draft, Stream<UndoneValue> values) {
        String attributes = FindingPhrases.place(
                values.map(UndoneValue::attribute).distinct().collect(Collectors.joining(", ")));
        return draft.requester(
                "To keep it, give `" + attributes + "` its current value in the configuration, and plan again.",
                "If a program such as an autoscaler keeps changing it, add `lifecycle { ignore_changes = [" + attributes
                        + "] }` to the resource instead.",
                IF_UNWANTED);
    }

    private static String sentence(HandFixes.Undone undone, UndoneValue value) {
        String path = FindingPhrases.quoted(value.path());
        String plan = undone.action().effect().isReplace()
                ? ", and this plan replaces the resource and "
                : ", and this plan ";
        if (undone.storedBy().isPresent()) {
            return path + " was changed " + outside(undone) + ". "
                    + (value.entry()
                            ? value.found() instanceof Value.Null
                                    ? "It lacks the entry " + show(value.stored()) + plan + "adds it."
                                    : "It has the entry " + show(value.found()) + plan + "removes it."
                            : "It is now " + show(value.found()) + plan + "sets it to " + show(value.planned()) + ".");
        }
        if (value.entry()) {
            return value.found() instanceof Value.Null
                    ? "the entry " + show(value.stored()) + " was removed from " + path + " " + outside(undone) + plan
                            + "adds it again."
                    : "the entry " + show(value.found()) + " was added to " + path + " " + outside(undone) + plan
                            + "removes it.";
        }
        boolean back = value.planned().equals(value.stored()) && !(value.planned() instanceof Value.Secret);
        return path + " was changed from " + show(value.stored()) + " to " + show(value.found()) + " " + outside(undone)
                + plan + "sets it " + (back ? "back " : "") + "to " + show(value.planned()) + ".";
    }

    private static String outside(HandFixes.Undone undone) {
        return "outside Holdpoint"
                + undone.storedBy()
                        .map(change -> " before the apply of " + change)
                        .orElse("");
    }

    /** A value is never cut, because the redactor could miss a part of a credential. */
    private static String show(Value value) {
        if (value instanceof Value.Secret || value instanceof Value.Unknown) {
            return text(value);
        }
        String text = text(value);
        return text.length() > LONGEST_VALUE || text.lines().count() > 1
                ? "(see the diff)"
                : "`" + text.replace('`', '\'').replaceAll("\\s+", " ") + "`";
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Null nothing -> "null";
            case Value.Unknown unknown -> "(known after apply)";
            case Value.Secret secret -> MASK;
            case Value.Flag(var set) -> Boolean.toString(set);
            case Value.Digits(var digits) -> digits;
            case Value.Text(var text) -> text.isBlank() ? "\"\"" : text;
            case Value.Many(var items) ->
                items.stream().map(HandFixUndone::text).collect(Collectors.joining(", ", "[", "]"));
            case Value.Fields(var entries) ->
                entries.entrySet().stream()
                        .filter(it -> !it.getValue().isEmpty() && !it.getValue().equals(new Value.Flag(false)))
                        .map(it -> it.getKey() + " = " + text(it.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }
}
