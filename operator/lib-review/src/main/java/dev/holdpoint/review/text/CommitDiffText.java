package dev.holdpoint.review.text;

import dev.holdpoint.review.redaction.CredentialFormats;
import java.util.ArrayList;
import java.util.List;

/** Shows an untrusted unified diff in a comment, so that no part of a line can hide or pass for another line. */
final class CommitDiffText {
    private static final int LONGEST = 20_000;
    private static final int WIDTH = 100;

    /** Kept free for the two fences and the notice of a cut. */
    private static final int FRAME = 2 * WIDTH + 200;

    private CommitDiffText() {}

    /** @param room the most characters */
    static String of(String diff, int room) {
        if (diff.isEmpty()) {
            return "";
        }
        String[] lines = CredentialFormats.masked(diff).split("\n");
        List<String> rows = new ArrayList<>();
        int left = Math.min(room, LONGEST) - FRAME;
        int shown = 0;
        for (; shown < lines.length && lines[shown].length() <= left; shown++) {
            List<String> wrapped = wrap(MarkdownText.line(lines[shown].replace("\t", "    ")));
            left -= wrapped.stream()
                    .mapToInt(row -> row.length() + "  \n".length())
                    .sum();
            if (left < 0) {
                break;
            }
            rows.addAll(wrapped);
        }
        return (rows.isEmpty() ? "" : "\n" + MarkdownText.fence("diff", String.join("\n", rows)))
                + (shown == lines.length
                        ? ""
                        : "\n**The diff is cut after " + shown + (shown == 1 ? " line" : " lines")
                                + ".** `holdpoint allow` shows all of it before it signs.\n");
    }

    /** Forges scroll long lines out of sight. A continuation repeats the line's sign. */
    private static List<String> wrap(String line) {
        int[] points = line.codePoints().toArray();
        List<String> rows = new ArrayList<>();
        for (int from = 0; from == 0 || from < points.length; from += WIDTH) {
            rows.add((from == 0 ? "" : Character.toString(points[0]) + "↪")
                    + new String(points, from, Math.min(WIDTH, points.length - from)));
        }
        return rows;
    }
}
