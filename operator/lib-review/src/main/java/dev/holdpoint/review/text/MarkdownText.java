package dev.holdpoint.review.text;

import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.Excerpt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes untrusted text safe to embed in Markdown. Invisible characters are written as escapes. */
final class MarkdownText {
    private static final int LONGEST_CODE = 300;

    private static final Pattern WORD_OR_BLANKS = Pattern.compile("[^ ]++| ++");

    /** Words, numbers, percentages, version numbers and dates. */
    private static final Pattern PLAIN =
            Pattern.compile("\\p{L}[\\p{L}\\p{N}]*+(?:['-]\\p{L}++)*+|[0-9]++(?:[-.:TZ][0-9]*+)*+%?");

    private static final Pattern COMMIT = Pattern.compile("[0-9a-fA-F]{7,}");

    private static final int FENCE_WIDTH = 90;

    private MarkdownText() {}

    /** One line: line ends and every control, format or unassigned character as its number. */
    static String line(String text) {
        return visible(text, false);
    }

    /** Several lines; only the line ends stay. */
    static String lines(String text) {
        return visible(text.replace("\r\n", "\n").replace('\r', '\n'), true);
    }

    private static String visible(String text, boolean lineEnds) {
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c == '\n' && lineEnds) {
                out.append('\n');
            } else if (hidden(c)) {
                out.append("\\u{").append(Integer.toHexString(c)).append('}');
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.toString();
    }

    /** Controls, bidi and zero-width characters, lone surrogates, private use, line separators, odd blanks. */
    private static boolean hidden(int c) {
        int kind = Character.getType(c);
        return kind == Character.CONTROL
                || kind == Character.FORMAT
                || kind == Character.SURROGATE
                || kind == Character.PRIVATE_USE
                || kind == Character.UNASSIGNED
                || kind == Character.LINE_SEPARATOR
                || kind == Character.PARAGRAPH_SEPARATOR
                || (kind == Character.SPACE_SEPARATOR && c != ' ');
    }

    /** As code inside a sentence: nothing in it is markup. */
    static String code(String text) {
        String line = Excerpt.marked(line(text).replace('`', '\''), LONGEST_CODE);
        return line.isBlank() ? "` `" : "`" + line + "`";
    }

    /** As code in a table cell, where a bar would end the cell. */
    static String cell(String text) {
        return code(text).replace("|", "\\|");
    }

    /**
     * A sentence, shortened. Text between backticks stays code, and every word that is more than letters becomes code too. Escaping
     * would not do: forges find mentions, references and URLs in the rendered text, and skip only code.
     */
    static String words(String text, int most) {
        String[] parts = Excerpt.marked(line(text), most).replaceAll("``+", "'").split("`", -1);
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            if (i % 2 == 1) {
                span(parts[i], out);
            } else {
                WORD_OR_BLANKS.matcher(parts[i]).results().forEach(word -> word(word.group(), out));
            }
        }
        return out.toString();
    }

    private static void word(String word, StringBuilder out) {
        int start = 0;
        int end = word.length();
        while (start < end && "(\"' ".indexOf(word.charAt(start)) >= 0) {
            start++;
        }
        while (end > start && ")\"'.,;:?…".indexOf(word.charAt(end - 1)) >= 0) {
            end--;
        }
        String core = word.substring(start, end);
        if (core.isEmpty()
                || (PLAIN.matcher(core).matches() && !COMMIT.matcher(core).matches())) {
            out.append(word);
        } else {
            out.append(word, 0, start);
            span(core, out);
            out.append(word, end, word.length());
        }
    }

    /** Two spans that touched would be read as one with a double backtick inside. */
    private static void span(String code, StringBuilder out) {
        if (!code.isEmpty()) {
            boolean touches = !out.isEmpty() && out.charAt(out.length() - 1) == '`';
            out.append(touches ? " `" : "`").append(code).append('`');
        }
    }

    /**
     * In a fence longer than any inside, wrapped. The fence is indented, which readers do not see, so that no line starts with a
     * GitLab quick action or with a heading at which the review could be cut.
     */
    static String fenced(String text) {
        return fence(
                "text",
                lines(text)
                        .lines()
                        .flatMap(line -> CommandText.wrap(line, FENCE_WIDTH).stream())
                        .collect(Collectors.joining("\n")));
    }

    /** The same for lines that are already wrapped and have no hidden characters. */
    static String fence(String language, String safe) {
        int longest = 2;
        int run = 0;
        for (int i = 0; i < safe.length(); i++) {
            run = safe.charAt(i) == '`' ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        String fence = "`".repeat(longest + 1);
        return (fence + language + "\n" + safe.stripTrailing() + "\n" + fence).indent(2);
    }

    /** One of our own commands, in a block that forges give a copy button. */
    static String command(String command) {
        return "```sh\n" + line(command) + "\n```\n";
    }
}
