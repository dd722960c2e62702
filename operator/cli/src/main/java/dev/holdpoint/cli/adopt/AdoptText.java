package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.adopt.AdoptReport.AdoptedStack;
import dev.holdpoint.cli.adopt.AdoptReport.Need;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.AdoptReport.Readiness;
import dev.holdpoint.cli.adopt.AdoptReport.Skipped;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the result of {@code adopt} for people. The stack files have every need in full. */
public final class AdoptText {
    private static final int MAX_NAMES = 3;
    private static final int MAX_FOLDERS = 10;

    private static final String NEXT = """
            Next, for each stack:
              1. Give it what it needs. The comments at the top of its file say how.
              2. Have it signed with `holdpoint settings sign`, then apply it with kubectl.
              3. Stop the old CI's applies for this root module.""";

    private static final String STATE_STEPS = """
              4. Import the state, as one of its requesters, with the `holdpoint state import` command in those comments.
              5. Make the old backend read-only, so that nobody applies against a stale state.
            Move a stack before the stacks that list it in upstreams.""";

    private final AdoptReport report;
    private final List<String> lines = new ArrayList<>();

    private AdoptText(AdoptReport report) {
        this.report = report;
    }

    public static void print(AdoptReport report, Path folder, Consumer<String> out) {
        AdoptText text = new AdoptText(report);
        if (report.stacks().isEmpty()) {
            text.lines.add("Found no root module and no Terragrunt unit.");
        } else {
            text.table();
            text.summary(folder);
            text.reasons();
        }
        text.skipped(MAX_FOLDERS);
        text.notes();
        if (!report.stacks().isEmpty()) {
            text.lines.add("");
            text.lines.addAll(NEXT.lines().toList());
        }
        if (report.stacks().stream()
                .flatMap(stack -> stack.needs().stream())
                .anyMatch(need -> need.kind() == NeedKind.STATE)) {
            text.lines.addAll(STATE_STEPS.lines().toList());
        }
        text.printTo(out);
    }

    /** Everything about each stack, for a caller that prints {@link AdoptSummary} and has its own next steps. */
    public static List<String> details(AdoptReport report) {
        AdoptText text = new AdoptText(report);
        for (AdoptedStack stack : report.stacks()) {
            text.lines.addAll(List.of(
                    "",
                    stack.name() + " (" + stack.path() + "): " + stack.status().word()));
            stack.reasons().forEach(it -> text.lines.add("  Unsupported (" + it.rule() + "): " + it.message()));
            stack.needs()
                    .forEach(it -> text.lines.add("  Needs " + it.kind().word() + " " + it.name() + ": " + it.hint()));
            stack.notes().forEach(note -> text.lines.add("  " + note));
        }
        text.skipped(Integer.MAX_VALUE);
        text.section("Notes:", Stream.concat(stages(report, Integer.MAX_VALUE).stream(), report.notes().stream()));
        return text.lines;
    }

    /** Names the stacks that get the looser policy by a guess. */
    static Optional<String> stages(AdoptReport report, int most) {
        return Optional.of(report.stacks().stream()
                        .filter(stack -> stack.guessedStage() != Stage.Production && stack.getsFile())
                        .map(AdoptedStack::name)
                        .toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "Not production, judging by their names: " + some(names, most) + ".");
    }

    /** Prints the parts of the report that its JSON form lacks. */
    public static void printRemarks(AdoptReport report, Consumer<String> out) {
        AdoptText text = new AdoptText(report);
        text.skipped(MAX_FOLDERS);
        text.notes();
        text.printTo(out);
    }

    private void printTo(Consumer<String> out) {
        lines.stream()
                .dropWhile(String::isEmpty)
                .forEach(line -> out.accept(Sentences.visible(line).stripTrailing()));
    }

    private void table() {
        String row = "%-" + width("STACK", AdoptedStack::name) + "s  %-" + width("PATH", AdoptedStack::path)
                + "s  %-11s  %s";
        lines.add(row.formatted("STACK", "PATH", "STATUS", "NEEDS"));
        report.stacks()
                .forEach(stack -> lines.add(
                        row.formatted(stack.name(), stack.path(), stack.status().word(), needs(stack))));
    }

    private int width(String title, Function<AdoptedStack, String> cell) {
        return Stream.concat(Stream.of(title), report.stacks().stream().map(cell))
                .mapToInt(String::length)
                .max()
                .orElseThrow();
    }

    private static String needs(AdoptedStack stack) {
        Map<NeedKind, List<String>> names = stack.needs().stream()
                .collect(Collectors.groupingBy(
                        Need::kind, TreeMap::new, Collectors.mapping(Need::name, Collectors.toList())));
        return names.entrySet().stream()
                .map(kind -> switch (kind.getKey()) {
                    // Addresses and sources are too long for a table.
                    case STATE, MODULE ->
                        kind.getKey().word()
                                + (kind.getValue().size() == 1
                                        ? ""
                                        : " (" + kind.getValue().size() + ")");
                    case VARIABLE, SECRET, CREDENTIAL, WORKSPACE, TOOL, NETWORK ->
                        kind.getKey().word() + " " + some(kind.getValue(), MAX_NAMES);
                })
                .collect(Collectors.joining("; "));
    }

    private void summary(Path folder) {
        String counts = Stream.of(Readiness.values())
                .map(status -> report.stacks().stream()
                                .filter(stack -> stack.status() == status)
                                .count() + " " + status.word())
                .collect(Collectors.joining(", "));
        lines.add("");
        lines.add(report.stacks().size() + (report.stacks().size() == 1 ? " stack in " : " stacks in ") + folder + ": "
                + counts + ".");
    }

    private void reasons() {
        section(
                "Unsupported:",
                byText(
                                report,
                                stack -> stack.reasons().stream()
                                        .limit(MAX_NAMES)
                                        .map(it -> it.rule() + ": " + it.message()))
                        .entrySet()
                        .stream()
                        .map(reason -> some(reason.getValue(), 1) + ": " + reason.getKey()));
    }

    private void skipped(int most) {
        section(
                "Folders without a stack:",
                report.skipped().stream()
                        .collect(Collectors.groupingBy(
                                Skipped::reason,
                                TreeMap::new,
                                Collectors.mapping(one -> RepoPaths.shown(one.path()), Collectors.toList())))
                        .entrySet()
                        .stream()
                        .map(group -> group.getKey() + ": " + some(group.getValue(), most)));
    }

    private void notes() {
        section("Notes:", Stream.concat(notes(report).stream(), stages(report, MAX_FOLDERS).stream()));
    }

    /** Each note once, with its stacks unless it is about all that are supported. */
    static List<String> notes(AdoptReport report) {
        Set<String> supported = report.stacks().stream()
                .filter(stack -> stack.status() != Readiness.UNSUPPORTED)
                .map(AdoptedStack::name)
                .collect(Collectors.toSet());
        return Stream.concat(
                        report.notes().stream(),
                        byText(report, stack -> stack.notes().stream()).entrySet().stream()
                                .map(note -> ((!supported.isEmpty()
                                                        && note.getValue().containsAll(supported))
                                                ? ""
                                                : some(note.getValue(), 1) + ": ")
                                        + note.getKey()))
                .toList();
    }

    /** The names of the stacks that have each text. */
    private static Map<String, List<String>> byText(AdoptReport report, Function<AdoptedStack, Stream<String>> texts) {
        Map<String, List<String>> stacks = new LinkedHashMap<>();
        report.stacks()
                .forEach(stack -> texts.apply(stack)
                        .forEach(text -> stacks.computeIfAbsent(text, any -> new ArrayList<>())
                                .add(stack.name())));
        return stacks;
    }

    private void section(String title, Stream<String> items) {
        List<String> indented = items.map(item -> "  " + item).toList();
        if (!indented.isEmpty()) {
            lines.addAll(List.of("", title));
            lines.addAll(indented);
        }
    }

    /** The first names, and the number of the others. */
    public static String some(List<String> names, int most) {
        return String.join(", ", names.subList(0, Math.min(most, names.size())))
                + (names.size() > most ? " and " + (names.size() - most) + " more" : "");
    }
}
