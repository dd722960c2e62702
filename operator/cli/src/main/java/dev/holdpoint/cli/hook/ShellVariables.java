package dev.holdpoint.cli.hook;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The variables and functions that a command line defines itself. Any other value is unknown until the command runs. */
final class ShellVariables {
    /** Marks an unknown value inside a word. The character is for private use, so it has no meaning to a shell. */
    private static final char UNKNOWN = '\uE000';

    private static final int LONGEST_VALUE = 4096;
    private static final int LONGEST_HINT = 80;

    private static final int MOST_COMBINATIONS = 64;

    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> functions = new HashMap<>();
    private final int combination;
    private int combinations = 1;
    /** Of the function that is being called; null outside of one. */
    private List<String> arguments;

    /** @param combination selects one value for each loop variable; from 0 to {@link #combinations} */
    ShellVariables(int combination) {
        this.combination = combination;
    }

    /** In how many ways the loops that were parsed so far can set their variables. */
    int combinations() {
        return combinations;
    }

    void loop(String name, List<String> items) {
        if (items.isEmpty() || (long) combinations * items.size() > MOST_COMBINATIONS) {
            values.put(name, unknown(name));
        } else {
            values.put(name, items.get(combination / combinations % items.size()));
            combinations *= items.size();
        }
    }

    void define(String function, String body) {
        functions.put(function, body);
    }

    /** Reads a function's body with the arguments of a call; empty if there is no such function. */
    <T> Optional<T> call(String function, List<String> given, Function<String, Optional<T>> read) {
        // A function often wraps the program of the same name.
        String body = functions.remove(function);
        if (body == null) {
            return Optional.empty();
        }
        List<String> outer = arguments;
        arguments = given;
        try {
            return read.apply(body);
        } finally {
            arguments = outer;
            functions.put(function, body);
        }
    }

    /** The last argument stays, because the hook cannot tell whether a {@code shift} runs. */
    void shift() {
        if (arguments != null && arguments.size() > 1) {
            arguments = arguments.subList(1, arguments.size());
        }
    }

    /** For {@code local}, which makes a new variable. */
    void forget(String assignment) {
        values.remove(assignment.substring(0, assignment.indexOf('=')));
    }

    static boolean hasUnknown(String word) {
        return word.indexOf(UNKNOWN) >= 0;
    }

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
        if (arguments != null && expression.matches("[1-9@*]")) {
            return Character.isDigit(expression.charAt(0))
                    ? ProgramArguments.at(arguments, expression.charAt(0) - '1')
                    : String.join(" ", arguments);
        }
        boolean array = expression.endsWith("[@]") || expression.endsWith("[*]");
        String value = values.get(array ? expression.substring(0, expression.length() - 3) : expression);
        return value == null ? unknown(expression) : value;
    }
}
