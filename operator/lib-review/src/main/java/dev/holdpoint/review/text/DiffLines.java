package dev.holdpoint.review.text;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects the lines of one attribute up to a limit, and remembers whether anything was left out. */
final class DiffLines {
    private static final int MOST_LINES = 200;
    private static final int LONGEST_VALUE = 500;
    /** Characters that are kept in front of the first difference of two long values. */
    private static final int LEAD = 60;

    private final DiffDetail detail;
    private final List<DiffLine> lines = new ArrayList<>();
    private boolean full;
    private boolean shortened;

    DiffLines(DiffDetail detail) {
        this.detail = detail;
    }

    void add(DiffLine line) {
        if (!full) {
            full = lines.size() >= detail.limit(MOST_LINES);
            lines.add(full ? DiffLine.comment(1, "the rest of this attribute is omitted") : line);
        }
    }

    /** A redacted value or line, shortened if it is too long. */
    String fit(String text) {
        return fit(text, "");
    }

    /** The same, where the start that it shares with the other side of the change is left out first. */
    String fit(String text, String other) {
        int most = detail.limit(LONGEST_VALUE);
        if (text.length() <= most) {
            return text;
        }
        shortened = true;
        int same = Arrays.mismatch(text.toCharArray(), other.toCharArray()) - LEAD;
        String rest = same > LEAD ? "…" + text.substring(Excerpt.of(text, same).length()) : text;
        String kept = Excerpt.marked(rest, most);
        return kept + " (" + (text.length() - kept.length()) + " characters omitted)";
    }

    /** Adds the hunks of a text, each with this many unchanged lines around it. */
    void addHunks(List<LineDiff.Hunk> hunks, int context, int depth) {
        for (int i = 0; i < hunks.size(); i++) {
            LineDiff.Hunk hunk = hunks.get(i);
            List<String> same = hunk.unchanged();
            int head = i == 0 ? 0 : Math.min(context, same.size());
            int tail = i == hunks.size() - 1 ? same.size() : Math.max(head, same.size() - context);
            addText(DiffLine.UNCHANGED, depth, same.subList(0, head), List.of());
            addHidden(depth, tail - head, "line");
            addText(DiffLine.UNCHANGED, depth, same.subList(tail, same.size()), List.of());
            int removed = Math.min(hunk.removed().size(), detail.removedLines());
            addText(DiffLine.REMOVED, depth, hunk.removed().subList(0, removed), hunk.added());
            if (removed < hunk.removed().size()) {
                shortened = true;
                add(DiffLine.comment(
                        depth,
                        FindingPhrases.count(hunk.removed().size() - removed, "more removed line", "more removed lines")
                                + " omitted"));
            }
            addText(DiffLine.ADDED, depth, hunk.added(), hunk.removed());
        }
    }

    private void addText(char sign, int depth, List<String> text, List<String> other) {
        for (int i = 0; i < text.size() && !full; i++) {
            add(new DiffLine(sign, depth, "", fit(text.get(i), i < other.size() ? other.get(i) : "")));
        }
    }

    void addHidden(int depth, int count, String noun) {
        if (count > 0) {
            add(DiffLine.comment(depth, count + " unchanged " + noun + (count == 1 ? "" : "s") + " hidden"));
        }
    }

    /** Rendering stops once this is true, so a huge value costs little. */
    boolean isFull() {
        return full;
    }

    boolean isCut() {
        return full || shortened;
    }

    List<DiffLine> all() {
        return lines;
    }
}
