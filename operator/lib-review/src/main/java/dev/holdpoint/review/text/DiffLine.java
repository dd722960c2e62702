package dev.holdpoint.review.text;

import java.util.List;

/**
 * One line of a {@code diff} block. The sign is in the first column, where forges look for it when they colour a diff.
 *
 * @param sign {@code +}, {@code -}, {@code !} (Terraform's {@code ~}) or a blank
 * @param depth nesting below the resource, from 1
 * @param key attribute name, redacted; empty for a line that assigns nothing
 * @param text the rest of the line, redacted
 */
record DiffLine(char sign, int depth, String key, String text) {
    static final char ADDED = '+';
    static final char REMOVED = '-';
    static final char CHANGED = '!';
    static final char UNCHANGED = ' ';

    private static final int WIDEST_KEY = 32;

    static DiffLine comment(int depth, String text) {
        return new DiffLine(UNCHANGED, depth, "", "# (" + text + ")");
    }

    /** The lines as text, with neighbouring {@code =} signs aligned. Each is indented too far to close a fence. */
    static String print(List<DiffLine> lines) {
        StringBuilder out = new StringBuilder();
        int width = 0;
        for (int i = 0; i < lines.size(); i++) {
            DiffLine line = lines.get(i);
            if (i == 0 || !line.alignsWith(lines.get(i - 1))) {
                width = lines.subList(i, lines.size()).stream()
                        .takeWhile(line::alignsWith)
                        .mapToInt(one -> one.key.length())
                        .filter(length -> length <= WIDEST_KEY)
                        .max()
                        .orElse(0);
            }
            String assigned =
                    line.key.isEmpty() ? "" : line.key + " ".repeat(Math.max(0, width - line.key.length())) + " = ";
            out.append(line.sign)
                    .append(" ".repeat(1 + 4 * line.depth))
                    .append(MarkdownText.line(assigned + line.text))
                    .append('\n');
        }
        return out.toString();
    }

    private boolean alignsWith(DiffLine other) {
        return depth == other.depth && !key.isEmpty() && !other.key.isEmpty();
    }
}
