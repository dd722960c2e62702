package dev.holdpoint.cli.hook;

import java.util.HashMap;
import java.util.Map;

/** The variables that a command line sets itself. Any other value is unknown until the command runs. */
final class ShellVariables {
    /** Marks an unknown value inside a word. The character is for private use, so it has no meaning to a shell. */
    private static final char UNKNOWN = '\uE000';

    private static final int LONGEST_VALUE = 4096;
    private static final int LONGEST_HINT = 80;

    private final Map<String, String> values = new HashMap<>();

    /** A placeholder that keeps the letters of its source as a hint, and stays one word if it is parsed again. */
    static String unknown(String source) {
        StringBuilder word = new StringBuilder().append(UNKNOWN);
        for (int i = 0; i < Math.min(source.length(), LONGEST_HINT); i++) {
            word.append(isNamePart(source.charAt(i)) ? source.charAt(i) : '_');
        }
        return word.toString();
    }

    static boolean startsUnknown(String word) {
        return !word.isEmpty() && word.charAt(0) == UNKNOWN;
    }

    static boolean isNamePart(char c) {
        return c == '_' || (c < 128 && Character.isLetterOrDigit(c));
    }

    /** Whether the word has the form {@code NAME=…} or {@code NAME+=…}. */
    static boolean isAssignment(String word) {
        int end = 0;
        while (end < word.length() && isNamePart(word.charAt(end))) {
            end++;
        }
        return end > 0 && (word.startsWith("=", end) || word.startsWith("+=", end));
    }

    /** A variable that gets two values is unknown, because the hook does not follow conditions and loops. Adding words keeps it known. */
    void assign(String assignment) {
        int equals = assignment.indexOf('=');
        boolean appends = assignment.charAt(equals - 1) == '+';
        String name = assignment.substring(0, appends ? equals - 1 : equals);
        String value = assignment.substring(equals + 1);
        if (appends) {
            value = valueOf(name) + " " + value;
        } else if (!values.getOrDefault(name, value).equals(value) && !value.startsWith(valueOf(name) + " ")) {
            value = unknown(name);
        }
        values.put(name, value.length() > LONGEST_VALUE ? unknown(name) : value);
    }

    /** @param expression a name, or the text between the braces of <code>${…}</code> */
    String valueOf(String expression) {
        boolean array = expression.endsWith("[@]") || expression.endsWith("[*]");
        String value = values.get(array ? expression.substring(0, expression.length() - 3) : expression);
        return value == null ? unknown(expression) : value;
    }
}
