package dev.holdpoint.core.verdict.catalog;

/**
 * Patterns in which {@code *} stands for any characters, {@code ?} for one, and {@code \} takes that meaning from the next
 * character. The time is at most pattern times text, whatever stands in either.
 */
public final class Glob {
    private static final char ANY = '\uE000';
    private static final char ONE = '\uE001';

    private Glob() {}

    /** Whether the pattern is the whole text. A {@code *} in the text may be any characters, so no {@code ?} covers it. */
    public static boolean matches(String pattern, String text) {
        char[] wanted = meaning(pattern);
        int p = 0;
        int t = 0;
        int star = -1;
        int after = 0;
        while (t < text.length()) {
            if (p < wanted.length && wanted[p] == ANY) {
                star = p++;
                after = t;
            } else if (p < wanted.length && (wanted[p] == ONE ? text.charAt(t) != '*' : wanted[p] == text.charAt(t))) {
                p++;
                t++;
            } else if (star >= 0) {
                p = star + 1;
                boolean letter = p < wanted.length && wanted[p] != ANY && wanted[p] != ONE;
                after = letter ? text.indexOf(wanted[p], after + 1) : after + 1;
                if (after < 0) {
                    return false;
                }
                t = after;
            } else {
                return false;
            }
        }
        while (p < wanted.length && wanted[p] == ANY) {
            p++;
        }
        return p == wanted.length;
    }

    private static char[] meaning(String pattern) {
        StringBuilder meant = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '\\' && i + 1 < pattern.length()) {
                meant.append(pattern.charAt(++i));
            } else {
                meant.append(c == '*' ? ANY : c == '?' ? ONE : c);
            }
        }
        return meant.toString().toCharArray();
    }
}
