package dev.holdpoint.cli.hook;

import java.util.ArrayList;
import java.util.List;

/** Reads one shell word: removes its quotes, expands its variables, and has its command substitutions parsed. */
final class ShellWordReader {
    /** Separates the fields of an unquoted expansion while a word is read. */
    private static final char SPLIT = '\uE001';

    private final ShellCursor in;
    private final ShellVariables variables;
    private final ShellParser parser;

    ShellWordReader(ShellCursor in, ShellVariables variables, ShellParser parser) {
        this.in = in;
        this.variables = variables;
        this.parser = parser;
    }

    boolean atWord() {
        return !in.ended() && (" \t\r\n;&|()<>".indexOf(in.peek()) < 0 || in.sees("<(") || in.sees(">("));
    }

    /** The arguments that the next word becomes. */
    List<String> fields() {
        String word = read();
        if (word.indexOf(SPLIT) < 0) {
            return List.of(word);
        }
        List<String> fields = new ArrayList<>(List.of(word.split(String.valueOf(SPLIT), -1)));
        fields.removeIf(String::isEmpty);
        return fields.isEmpty() ? List.of("") : fields;
    }

    /** The next word where a shell does not split it, as after a redirection. */
    String whole() {
        return read().replace(SPLIT, ' ');
    }

    /** All remaining text, expanded as the body of a here-document is. */
    String document() {
        StringBuilder text = new StringBuilder();
        while (!in.ended()) {
            quotedPart(text);
        }
        return text.toString().replace(SPLIT, ' ');
    }

    private String read() {
        StringBuilder word = new StringBuilder();
        while (atWord()) {
            plainPart(word);
        }
        return word.toString();
    }

    private void plainPart(StringBuilder word) {
        int start = in.position();
        if (in.take("\\")) {
            if (!in.take("\n") && !in.take("\r\n") && !in.ended()) {
                word.append(in.next());
            }
        } else if (in.take("'")) {
            while (open("'", "single quote", start)) {
                word.append(in.next());
            }
        } else if (in.take("$'")) {
            while (open("'", "single quote", start)) {
                word.append(in.take("\\") && !in.ended() ? escaped(in.next()) : nextOr("single quote", start));
            }
        } else if (in.take("\"") || in.take("$\"")) {
            while (open("\"", "double quote", start)) {
                quotedPart(word);
            }
        } else if (in.take("<(") || in.take(">(")) {
            parser.substitution(start);
            word.append("/dev/fd/63");
        } else if (in.peek() == '$' || in.peek() == '`') {
            word.append(split(expansion()));
        } else {
            word.append(in.next());
        }
    }

    private void quotedPart(StringBuilder word) {
        if (in.peek() == '$' || in.peek() == '`') {
            int start = in.position();
            String value = expansion();
            word.append(
                    in.since(start).endsWith("[@]}") || in.since(start).matches("\\$(@|\\{@})") ? split(value) : value);
        } else if (in.take("\\")) {
            if (!in.take("\n")) {
                word.append("$`\"\\".indexOf(in.peek()) >= 0 ? in.next() : '\\');
            }
        } else {
            word.append(in.next());
        }
    }

    private String expansion() {
        int start = in.position();
        if (in.take("`")) {
            StringBuilder script = new StringBuilder();
            while (open("`", "backquote", start)) {
                boolean escape = in.sees("\\`") || in.sees("\\\\") || in.sees("\\$");
                if (escape) {
                    in.next();
                }
                script.append(in.next());
            }
            parser.script(script.toString());
            return ShellVariables.unknown(script.toString());
        }
        in.next();
        String arithmetic = in.arithmetic();
        if (arithmetic != null) {
            parser.expanded(arithmetic);
            return "0";
        }
        if (in.take("(")) {
            parser.substitution(start);
            return ShellVariables.unknown(in.since(start));
        }
        if (in.take("{")) {
            return variables.valueOf(braced(start));
        }
        if ("@*#?$!-".indexOf(in.peek()) >= 0) {
            return variables.valueOf(String.valueOf(in.next()));
        }
        while (ShellVariables.isNamePart(in.peek())) {
            in.next();
        }
        return in.position() == start + 1 ? "$" : variables.valueOf(in.since(start + 1));
    }

    private String braced(int start) {
        StringBuilder expression = new StringBuilder();
        while (open("}", "${", start)) {
            // In "${name:-it's}" the apostrophe is an ordinary character.
            if (in.peek() == '\'') {
                expression.append(in.next());
            } else {
                plainPart(expression);
            }
        }
        return expression.toString();
    }

    /** False once the closing text has been passed. */
    private boolean open(String closing, String what, int start) {
        if (in.ended()) {
            throw in.unclosed(what, start);
        }
        return !in.take(closing);
    }

    private char nextOr(String what, int start) {
        if (in.ended()) {
            throw in.unclosed(what, start);
        }
        return in.next();
    }

    private static String split(String value) {
        return value.replace(' ', SPLIT).replace('\t', SPLIT).replace('\n', SPLIT);
    }

    private static char escaped(char letter) {
        return switch (letter) {
            case 'n' -> '\n';
            case 't' -> '\t';
            default -> letter;
        };
    }
}
