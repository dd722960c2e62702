package dev.holdpoint.review.redaction;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.scan.ScanFinding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds credentials in the lines that edits add. A result names the file and the line, never the value. */
public final class AddedCredentials {
    private static final String MARK = "holdpoint:not-a-secret";
    private static final int MAX_FOUND = 20;

    private static final String USE_A_VARIABLE =
            "Declare `variable \"NAME\" {}` and write `var.NAME` instead. A platform engineer stores the value"
                    + " and lists it in the stack's `secrets.variables` (docs/stacks/variables-and-secrets.md).";

    private final Collection<String> paths;
    private final Function<String, Optional<byte[]>> before;
    private final Function<String, Optional<byte[]>> after;

    /** Both functions read a file by its path, and are empty if there is none. */
    public AddedCredentials(
            Collection<String> paths,
            Function<String, Optional<byte[]>> before,
            Function<String, Optional<byte[]>> after) {
        this.paths = paths;
        this.before = before;
        this.after = after;
    }

    private record Found(String path, int line, String kind, String value, boolean marked) {
        boolean mayBePushed() {
            return marked || kind.equals(CredentialFormats.KEY_ID);
        }
    }

    /** Why edits that are not pushed yet may not be. A credential that they only move or reformat is in Git already. */
    public List<EditFinding> refusals() {
        List<Found> found = paths.stream()
                .flatMap(this::recognised)
                .filter(it -> !it.mayBePushed())
                .toList();
        Set<String> pushed = found.isEmpty()
                ? Set.of()
                : paths.stream()
                        .flatMap(path -> all(path, text(before, path)))
                        .map(Found::value)
                        .collect(Collectors.toSet());
        return found.stream()
                .filter(it -> !pushed.contains(it.value()))
                .limit(MAX_FOUND)
                .map(it -> new EditFinding(
                        "edit-credential",
                        EditRules.printable(it.path()) + ":" + it.line(),
                        "this line adds " + it.kind() + ", which Holdpoint does not push.",
                        USE_A_VARIABLE + " If it is no credential, put the comment `" + MARK
                                + "` on or above the line, or push the file yourself."))
                .distinct()
                .toList();
    }

    /** The findings for edits that are pushed, one for a line. Those that rest on a name alone are notes, and come last. */
    public List<ScanFinding> findings() {
        Map<String, ScanFinding> byPlace = new LinkedHashMap<>();
        Stream.concat(
                        paths.stream()
                                .flatMap(this::recognised)
                                .sorted(Comparator.comparing(Found::mayBePushed))
                                .map(it -> finding(
                                        it.path(),
                                        it.line(),
                                        it.kind() + (it.marked() ? ", which its author marked as a false alarm" : ""),
                                        ScanFinding.Weight.ASK)),
                        paths.stream().flatMap(this::named))
                .forEachOrdered(it -> byPlace.putIfAbsent(it.place(), it));
        return byPlace.values().stream().limit(MAX_FOUND).toList();
    }

    private static ScanFinding finding(String path, int line, String kind, ScanFinding.Weight weight) {
        return new ScanFinding(
                ScanFinding.CREDENTIAL,
                EditRules.printable(path),
                line,
                0,
                "this line adds " + kind + ". If it is real, revoke it: it is already pushed.",
                USE_A_VARIABLE,
                weight);
    }

    private Stream<Found> recognised(String path) {
        List<Found> found = all(path, text(after, path)).toList();
        if (found.isEmpty()) {
            return Stream.empty();
        }
        Set<String> old = all(path, text(before, path)).map(Found::value).collect(Collectors.toSet());
        return found.stream().filter(it -> !old.contains(it.value()));
    }

    private static Stream<Found> all(String path, String text) {
        List<Found> found = new ArrayList<>();
        List<String> lines = text.lines().toList();
        List<Boolean> marks = IntStream.range(0, lines.size())
                .mapToObj(index -> isMarked(lines, index))
                .toList();
        int line = 0;
        int counted = 0;
        for (CredentialFormats.Match match : CredentialFormats.in(text)) {
            for (; counted < match.origin(); counted++) {
                line += text.charAt(counted) == '\n' ? 1 : 0;
            }
            found.add(new Found(
                    path,
                    line + 1,
                    match.kind(),
                    compact(text.substring(match.start(), match.end())),
                    marks.get(line)));
        }
        return found.stream();
    }

    /** The first line of a heredoc can have no comment, nor can the line that opens it. */
    private static boolean isMarked(List<String> lines, int index) {
        int above = index > 0 && lines.get(index - 1).contains("<<") ? index - 2 : index - 1;
        return lines.get(index).contains(MARK)
                || (above >= 0
                        && lines.get(above).contains(MARK)
                        && lines.get(above).strip().matches("[#/].*"));
    }

    private Stream<ScanFinding> named(String path) {
        List<String> lines = text(after, path).lines().map(String::strip).toList();
        List<Integer> found = NamedLiterals.in(path, lines);
        Set<String> old = found.isEmpty()
                ? Set.of()
                : text(before, path).lines().map(AddedCredentials::compact).collect(Collectors.toSet());
        return found.stream()
                .filter(index -> !old.contains(compact(lines.get(index))))
                .map(index -> finding(
                        path, index + 1, "a literal whose name suggests a credential", ScanFinding.Weight.NOTE));
    }

    private static String compact(String text) {
        return text.replaceAll("\\s++", "");
    }

    /** Without its zero bytes, ASCII text in UTF-16 reads as it does in UTF-8. */
    private static String text(Function<String, Optional<byte[]>> files, String path) {
        return files.apply(path)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).replace("\0", ""))
                .orElse("");
    }
}
