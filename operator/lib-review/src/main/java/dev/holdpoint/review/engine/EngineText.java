package dev.holdpoint.review.engine;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.text.Excerpt;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Sanitizes engine output before it leaves the sidecar: one short line of printable characters, with anything that
 * looks like a secret redacted.
 */
final class EngineText {
    /** Characters of the shortest value that is masked; a shorter one would occur by chance. */
    static final int SHORTEST_SECRET = 6;

    private static final int MAX_SUMMARY = 200;
    private static final int MAX_DETAIL = 600;

    /** Sixteen or more characters of a key's alphabet with a digit in it: no English word has one. */
    private static final Pattern KEYLIKE = Pattern.compile("(?=[A-Za-z0-9+/=_.-]*[0-9])[A-Za-z0-9+/=_.-]{16,}");

    private EngineText() {}

    /** A summary; what does not fit is cut. */
    static String summary(String raw) {
        return line(raw, MAX_SUMMARY);
    }

    /**
     * The explanation below a summary, with its paragraphs joined. A word is redacted whole or not at all: the publishing role
     * would no longer recognise a secret of which a part is missing.
     */
    static String detail(String raw) {
        String words = Arrays.stream(raw.split("\\s+", -1))
                .map(word -> word.length() > MAX_DETAIL || KEYLIKE.matcher(word).find() ? "(redacted)" : word)
                .collect(Collectors.joining(" "));
        return line(words, MAX_DETAIL);
    }

    private static String line(String raw, int most) {
        StringBuilder printable = new StringBuilder();
        raw.codePoints()
                .limit(most * 4L)
                .map(c -> c == '\n' || c == '\t' ? ' ' : c)
                .filter(c -> Character.isLetterOrDigit(c) || (c >= ' ' && c < 0x7f))
                .forEach(printable::appendCodePoint);
        String text = KEYLIKE.matcher(printable).replaceAll("(redacted)").strip();
        return Excerpt.marked(text, most);
    }

    /** A file name as the engine prints it; empty unless it is a path of a tree. */
    static String file(String raw) {
        return RepoPath.problem(raw).isEmpty() ? raw : "";
    }
}
