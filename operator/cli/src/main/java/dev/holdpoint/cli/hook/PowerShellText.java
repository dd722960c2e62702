package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.ShellWord;

/** Rewrites a PowerShell command so that the Bash parser finds the same programs and arguments in it. */
final class PowerShellText {
    private final ShellCursor in;
    private final StringBuilder out = new StringBuilder();

    private PowerShellText(String text) {
        in = new ShellCursor(text.replace("\r\n", "\n"));
    }

    static String asBash(String text) {
        PowerShellText script = new PowerShellText(text);
        while (!script.in.ended()) {
            script.part();
        }
        return script.out.toString();
    }

    private void part() {
        int start = in.position();
        if (in.take("@'\n")) {
            out.append(ShellWord.of(until("\n'@", "here-string", start)));
        } else if (in.take("@\"\n")) {
            out.append(ShellWord.of(until("\n\"@", "here-string", start)));
        } else if (in.take("<#")) {
            until("#>", "comment", start);
        } else if (in.peek() == '#' && (out.isEmpty() || Character.isWhitespace(out.charAt(out.length() - 1)))) {
            in.restOfLine();
        } else if (in.take("'")) {
            out.append('\'')
                    .append(until("'", "single quote", start).replace('\\', '/'))
                    .append('\'');
        } else if (in.take("\"")) {
            out.append('"');
            while (!in.ended() && in.peek() != '"') {
                character();
            }
            out.append(in.take("\"") ? "\"" : "");
        } else if (in.take("${")) {
            out.append("${").append(until("}", "${", start)).append('}');
        } else if (in.take("{") || in.take("}")) {
            out.append(" ; ");
        } else {
            character();
        }
    }

    /** The backquote escapes, and the backslash separates folders. */
    private void character() {
        char next = in.next();
        if (next == '`' && !in.ended()) {
            out.append('\\').append(in.next());
        } else {
            out.append(next == '\\' ? '/' : next);
        }
    }

    private String until(String closing, String what, int start) {
        int from = in.position();
        while (!in.sees(closing)) {
            if (in.ended()) {
                throw in.unclosed(what, start);
            }
            in.next();
        }
        String text = in.since(from);
        in.take(closing);
        return text;
    }
}
