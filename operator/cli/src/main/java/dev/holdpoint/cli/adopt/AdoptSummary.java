package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.adopt.AdoptReport.AdoptedStack;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.AdoptReport.Readiness;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Groups the stacks of a report by what they need. Its length does not grow with their number. */
public final class AdoptSummary {
    private static final int WIDTH = 116;
    private static final int LIST_WIDTH = 70;
    private static final int MAX_GROUPS_OF_KIND = 7;
    private static final int MAX_RULES = 5;
    private static final int MAX_NOTES = 6;
    private static final int MAX_NAMES = 4;

    private final AdoptReport report;
    private final List<String> lines = new ArrayList<>();

    /** The needs or reasons that one piece of advice covers. */
    private record Group(Set<String> names, Set<String> stacks) {
        Group() {
            this(new LinkedHashSet<>(), new LinkedHashSet<>());
        }

        void add(String name, AdoptedStack stack) {
            names.add(name);
            stacks.add(stack.name());
        }
    }

    private AdoptSummary(AdoptReport report) {
        this.report = report;
    }

    /** The lines, starting with an empty one. */
    public static List<String> of(AdoptReport report) {
        AdoptSummary summary = new AdoptSummary(report);
        summary.stacks();
        summary.section(
                "They need:",
                Stream.of(NeedKind.values()).flatMap(summary::needs).toList(),
                Integer.MAX_VALUE);
        summary.section(
                "Unsupported stacks get no file. Correct the cause, then run this again:",
                summary.reasons(),
                MAX_RULES);
        summary.section("Notes:", AdoptText.notes(report), MAX_NOTES);
        return summary.lines;
    }

    private void stacks() {
        List<String> items = new ArrayList<>();
        for (Readiness status : Readiness.values()) {
            addNames(items, status.word(), stack -> stack.status() == status && !awaitsOption(stack));
        }
        addNames(items, "no file without --env", AdoptSummary::awaitsOption);
        AdoptText.stages(report, MAX_NAMES).ifPresent(items::add);
        if (!report.skipped().isEmpty()) {
            items.add("Folders without a stack, such as modules: "
                    + fitting(report.skipped().stream()
                            .map(it -> RepoPaths.shown(it.path()))
                            .toList()) + ".");
        }
        section("Stacks:", items, Integer.MAX_VALUE);
    }

    private static boolean awaitsOption(AdoptedStack stack) {
        return !stack.complete() && stack.status() != Readiness.UNSUPPORTED;
    }

    private void addNames(List<String> items, String title, Predicate<AdoptedStack> which) {
        List<String> names =
                report.stacks().stream().filter(which).map(AdoptedStack::name).toList();
        if (!names.isEmpty()) {
            items.add(names.size() + " " + title + ": " + fitting(names));
        }
    }

    private Stream<String> needs(NeedKind kind) {
        Map<String, Group> groups = new LinkedHashMap<>();
        for (AdoptedStack stack : report.stacks()) {
            stack.needs().stream()
                    .filter(need -> need.kind() == kind
                            && (stack.getsFile() || (awaitsOption(stack) && kind == NeedKind.VARIABLE)))
                    .forEach(need -> {
                        boolean fits = groups.containsKey(need.advice()) || groups.size() < MAX_GROUPS_OF_KIND;
                        groups.computeIfAbsent(
                                        fits ? need.advice() : "See the top of each stack's file.", any -> new Group())
                                .add(need.name(), stack);
                    });
        }
        return groups.entrySet().stream()
                .map(it -> kind.word() + " " + fitting(it.getValue().names()) + " (" + stacks(it.getValue()) + "): "
                        + it.getKey());
    }

    /** One message stands for each rule, since most differ only in their place. */
    private List<String> reasons() {
        Map<String, Group> groups = new LinkedHashMap<>();
        report.stacks()
                .forEach(stack -> stack.reasons()
                        .forEach(it -> groups.computeIfAbsent(it.rule(), any -> new Group())
                                .add(it.message(), stack)));
        return groups.entrySet().stream()
                .map(it -> it.getKey() + " (" + stacks(it.getValue()) + ")"
                        + (it.getValue().names().size() == 1 ? ": " : ", for example: ")
                        + it.getValue().names().iterator().next())
                .toList();
    }

    private static String stacks(Group group) {
        String names = String.join(", ", group.stacks());
        return group.stacks().size() < MAX_NAMES || names.length() <= LIST_WIDTH / 2
                ? names
                : group.stacks().size() + " stacks";
    }

    /** As many names as fit into a part of a line. */
    private static String fitting(Collection<String> all) {
        List<String> names = List.copyOf(all);
        int shown = 1;
        while (shown < names.size()
                && String.join(", ", names.subList(0, shown + 1)).length() <= LIST_WIDTH) {
            shown++;
        }
        return AdoptText.some(names, shown);
    }

    private void section(String title, List<String> items, int most) {
        if (items.isEmpty()) {
            return;
        }
        lines.addAll(List.of("", title));
        for (String item : items.subList(0, Math.min(most, items.size()))) {
            String indent = "  ";
            for (String line : CommandText.wrap(Sentences.visible(item), WIDTH)) {
                lines.add(indent + line);
                indent = "    ";
            }
        }
        if (items.size() > most) {
            lines.add("  And " + (items.size() - most) + " more.");
        }
    }
}
