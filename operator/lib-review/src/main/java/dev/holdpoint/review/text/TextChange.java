package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.review.redaction.Redactor;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the changed lines of a multi-line text, such as Helm values or a policy. */
final class TextChange {

    /** What is no value, though its readers heed it: {@code #cloud-config}, {@code !GetAtt}. */
    private static final Pattern BESIDE_VALUES = Pattern.compile("[#!][^\n]*+");

    private TextChange() {}

    /**
     * The documents in two texts, masked.
     *
     * @param complete whether their difference is all that changes; comments and YAML tags are not part of it
     */
    record Documents(Value before, Value after, boolean complete) {}

    /**
     * The redacted lines of two texts, compared.
     *
     * @param masksChange whether more lines change than the hunks show
     */
    record Lines(List<LineDiff.Hunk> hunks, boolean masksChange) {}

    /** Empty unless each side is a document that may be shown, or absent. */
    static Optional<Documents> documents(String path, Value before, Value after, Redactor redactor) {
        Optional<Value> old = before instanceof Value.Null ? Optional.of(before) : document(before, redactor);
        Optional<Value> now = after instanceof Value.Null ? Optional.of(after) : document(after, redactor);
        boolean script = WithheldText.isScript(path)
                || (before.isEmpty()
                        && WithheldText.startsAsScript(after.plain().orElse("")));
        if (old.isEmpty() || now.isEmpty() || script || !AttributeDiff.differs(old.get(), now.get())) {
            return Optional.empty();
        }
        return Optional.of(
                new Documents(old.get(), now.get(), besideValues(before).equals(besideValues(after))));
    }

    /** Why the lines of a change cannot be shown; empty if they can. */
    static Optional<WithheldText> withheld(String path, Value before, Value after, Redactor redactor) {
        String now = after.plain().orElse("");
        return isMultiLine(before) && isMultiLine(after)
                ? WithheldText.of(path, before.plain().orElseThrow(), redactor)
                        .or(() -> WithheldText.of(path, now, redactor))
                : WithheldText.ofWhole(path, now, redactor)
                        .or(() -> WithheldText.ofWhole(path, before.plain().orElse(""), redactor));
    }

    /** Empty if the lines are {@link #withheld}, or equal once they are redacted. */
    static Optional<Lines> changedLines(String path, Value before, Value after, Redactor redactor) {
        if (withheld(path, before, after, redactor).isPresent()) {
            return Optional.empty();
        }
        String old = before.plain().orElse("");
        String now = after.plain().orElse("");
        // Redacted as a whole: a key that spans several lines is not recognised on each of them.
        String shownOld = redactor.string(old);
        String shownNow = redactor.string(now);
        List<LineDiff.Hunk> hunks = hunks(shownOld, shownNow);
        boolean masked = !shownOld.equals(old) || !shownNow.equals(now);
        return changed(hunks) == 0
                ? Optional.empty()
                : Optional.of(new Lines(hunks, masked && changed(hunks(old, now)) > changed(hunks)));
    }

    private static List<LineDiff.Hunk> hunks(String old, String now) {
        return LineDiff.of(old.lines().toList(), now.lines().toList());
    }

    private static int changed(List<LineDiff.Hunk> hunks) {
        return hunks.stream()
                .mapToInt(hunk -> hunk.removed().size() + hunk.added().size())
                .sum();
    }

    /** For {@code plan.json}: the differences inside two documents, after the whole one unless they tell all of it. */
    static Stream<Difference> parts(Difference whole, Redactor redactor) {
        Optional<Documents> documents = isMultiLine(whole.before()) && isMultiLine(whole.after())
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
                .filter(any -> isMultiLine(text) && isMultiLine(other))
                .flatMap(any -> changedLines(path, text, other, redactor))
                .map(lines -> lines.hunks().stream()
                        .flatMap(hunk -> hunk.removed().stream())
                        .toList())
                .map(lines -> lines.isEmpty() ? "(no lines)" : String.join(" ⏎ ", lines));
    }

    private static List<String> besideValues(Value text) {
        return BESIDE_VALUES
                .matcher(text.plain().orElse(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static Optional<Value> document(Value value, Redactor redactor) {
        return isMultiLine(value)
                ? value.plain()
                        .filter(text -> text.length() <= WithheldText.LONGEST)
                        .flatMap(text ->
                                redactor.document(text).filter(document -> !redactor.isSplitByParsing(text, document)))
                : Optional.empty();
    }

    static boolean isMultiLine(Value value) {
        return value instanceof Value.Text(var text)
                && text.lines().skip(1).findAny().isPresent();
    }
}
