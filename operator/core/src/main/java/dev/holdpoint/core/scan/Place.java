package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Spot;

/**
 * A printable position in a file.
 *
 * @param line from 1; 0 for the whole file
 * @param column from 1; 0 for the whole line
 */
record Place(String file, int line, int column) {
    private static final int SHOWN = 80;

    static Place of(RepoPath path, Spot at) {
        return new Place(printable(path.text(), 512), at.line(), at.column());
    }

    static Place of(RepoPath path, int line) {
        return of(path, Spot.line(line));
    }

    static Place of(RepoPath path) {
        return of(path, 0);
    }

    /** A name from the tree, in quotes, cut, and with everything escaped that a terminal or a comment could obey. */
    static String quoted(String raw) {
        return "\"" + printable(raw, SHOWN) + "\"";
    }

    private static String printable(String raw, int most) {
        StringBuilder out = new StringBuilder();
        raw.codePoints().limit(most).forEach(c -> {
            if (c >= ' ' && c < 0x7f && c != '"' && c != '`') {
                out.appendCodePoint(c);
            } else {
                out.append("\\u{").append(Integer.toHexString(c)).append('}');
            }
        });
        return raw.codePointCount(0, raw.length()) > most ? out + "…" : out.toString();
    }
}
