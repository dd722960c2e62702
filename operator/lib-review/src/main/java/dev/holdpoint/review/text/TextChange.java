package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the changed lines of a multi-line text, such as Helm values or a policy. */
final class TextChange {
    /** Longer ones are not read: redacting them takes time, and nobody would read the rest. */
    private static final int LONGEST = 64 << 10;

    /** Where programs stand. A password in {@code mysql -pSommer2024} has no name and no shape, so none of their lines is shown. */
    private static final Pattern SCRIPT = Pattern.compile(
            "(?i)script(?!ion)|(?:user|custom|meta)[-_]?data|cloud[-_]?(?:init|config)"
                    + "|(?:^|\\.)(?:commands?|args|inline|runcmd|bootcmd)(?:\\.|$)|\\.(?:sh|bash|ps1|bat|cmd|py|rb|pl|sql)(?:\\.|$)");

    /** What is no value, though its readers heed it: {@code #cloud-config}, {@code !GetAtt}. */
    private static final Pattern BESIDE_VALUES = Pattern.compile("[#!][^\n]*+");

    private TextChange() {}

    /**
     * The documents in two texts, masked.
     *
     * @param complete whether their difference is all that changes; comments and YAML tags are not part of it
     */
    record Documents(Value before, Value after, boolean complete) {}

    /** The lines from the first to the last that differs, as they stand: their order or indent may be all that changes. */
    record Lines(List<String> removed, List<String> added, int unchanged) {}

    /** Empty unless each side is a document that may be shown, or absent. */
    static Optional<Documents> documents(String path, Value before, Value after, Redactor redactor) {
        Optional<Value> old = before instanceof Value.Null ? Optional.of(before) : document(before, redactor);
        Optional<Value> now = after instanceof Value.Null ? Optional.of(after) : document(after, redactor);
        if (old.isEmpty() || now.isEmpty() || isScript(path) || !AttributeDiff.differs(old.get(), now.get())) {
            return Optional.empty();
        }
        return Optional.of(
                new Documents(old.get(), now.get(), besideValues(before).equals(besideValues(after))));
    }

    /** Empty unless each side has several lines that may be shown, or is absent. */
    static Optional<Lines> changedLines(String path, Value before, Value after, Redactor redactor) {
        if (isScript(path)
                || !Stream.of(before, after).allMatch(side -> side instanceof Value.Null || isOpen(side, redactor))) {
            return Optional.empty();
        }
        // Redacted as a whole: a key that spans several lines is not recognised on each of them.
        List<String> old = redactor.string(before.plain().orElse("")).lines().toList();
        List<String> now = redactor.string(after.plain().orElse("")).lines().toList();
        if (old.equals(now)) {
            return Optional.empty(); // the difference is in what is hidden
        }
        int shorter = Math.min(old.size(), now.size());
        int begin = 0;
        while (begin < shorter && old.get(begin).equals(now.get(begin))) {
            begin++;
        }
        int end = 0;
        while (end < shorter - begin && old.get(old.size() - 1 - end).equals(now.get(now.size() - 1 - end))) {
            end++;
        }
        return Optional.of(
                new Lines(old.subList(begin, old.size() - end), now.subList(begin, now.size() - end), begin + end));
    }

    /** For {@code plan.json}: the differences inside two documents, after the whole one unless they tell all of it. */
    static Stream<Difference> parts(Difference whole, Redactor redactor) {
        Optional<Documents> documents = isLong(whole.before()) && isLong(whole.after())
                ? documents(whole.path(), whole.before(), whole.after(), redactor)
                : Optional.empty();
        if (documents.isEmpty()) {
            return Stream.of(whole);
        }
        List<Difference> inside =
                Difference.toRead(documents.get().before(), documents.get().after());
        return Stream.concat(
                documents.get().complete() && !inside.isEmpty() ? Stream.empty() : Stream.of(whole),
                inside.stream()
                        .map(one -> new Difference(
                                one.path().isEmpty() ? whole.path() : whole.path() + "." + one.path(),
                                one.before(),
                                one.after())));
    }

    /** For {@code plan.json}: the lines of one text that differ from the other's, in one line. */
    static Optional<String> lines(String path, Value text, Value other, Redactor redactor) {
        return Optional.of(text)
                .filter(any -> isLong(text) && isLong(other))
                .flatMap(any -> changedLines(path, text, other, redactor))
                .map(lines -> lines.removed().isEmpty() ? "(no lines)" : String.join(" ⏎ ", lines.removed()));
    }

    private static boolean isScript(String path) {
        return SCRIPT.matcher(path).find();
    }

    private static List<String> besideValues(Value text) {
        return BESIDE_VALUES
                .matcher(text.plain().orElse(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Of a document that holds a secret by the name of its place no line is shown: alone it has lost that name. */
    private static boolean isOpen(Value text, Redactor redactor) {
        return isLong(text)
                && document(text, redactor)
                        .filter(document -> !Marks.secrets(document).isEmpty())
                        .isEmpty();
    }

    private static Optional<Value> document(Value value, Redactor redactor) {
        return isLong(value) ? value.plain().flatMap(redactor::document) : Optional.empty();
    }

    private static boolean isLong(Value value) {
        return value instanceof Value.Text(var text)
                && text.length() <= LONGEST
                && text.strip().indexOf('\n') >= 0;
    }
}
