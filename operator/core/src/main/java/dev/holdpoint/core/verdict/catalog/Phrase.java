package dev.holdpoint.core.verdict.catalog;

/**
 * A text as SQL reads it: between its words stand line ends, quotes, brackets and comments alike. What looks like a comment may
 * be part of a string, so both readings count.
 *
 * @param all every word in it
 * @param spoken without those in comments
 */
public record Phrase(String all, String spoken) {
    private static final char GAP = ' ';

    /** A text of any length, as people or programs write it. */
    public static Phrase of(String text) {
        return new Phrase(words(text, false), words(text, true));
    }

    /** @param pattern in small letters; {@code *} stands for any characters */
    public boolean matches(String pattern) {
        return Glob.matches(pattern, all) || (!spoken.equals(all) && Glob.matches(pattern, spoken));
    }

    private static String words(String text, boolean comments) {
        StringBuilder words = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            int next = comments ? after(text, at) : at;
            if (next == at && (Character.isLetterOrDigit(c) || c == '_')) {
                words.append(Character.toLowerCase(c));
            } else if (words.isEmpty() || words.charAt(words.length() - 1) != GAP) {
                words.append(GAP);
            }
            at = Math.max(next, at + 1);
        }
        return words.toString();
    }

    /** Where a comment ends that begins here; here, when none does. */
    private static int after(String text, int at) {
        if (text.startsWith("/*", at)) {
            return end(text, text.indexOf("*/", at + 2), 2);
        }
        return text.startsWith("--", at) ? end(text, text.indexOf('\n', at), 1) : at;
    }

    private static int end(String text, int found, int length) {
        return found < 0 ? text.length() : found + length;
    }
}
