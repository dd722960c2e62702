package dev.holdpoint.cli;

import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints and asks for one command. Others wrote much of the text, so control and invisible characters are escaped. */
public record UserTerminal(PrintWriter out, PrintWriter err, UserSession user) {
    private static final Pattern BETWEEN_BREAKS = Pattern.compile("[^\n\t]+");

    /** Prints exactly one line: a line end in the text is escaped too. */
    public void say(String line) {
        write(out, Sentences.visible(line) + System.lineSeparator());
    }

    /** Prints text that is laid out already. Its line ends and tabs stay, and none is added. */
    public void print(String text) {
        write(out, escaped(text));
    }

    public void print(List<?> lines) {
        lines.forEach(line -> print(line + "\n"));
    }

    /** Prints a document unchanged, for a program to read or because its writer has escaped it. */
    public void data(String document) {
        write(out, document);
    }

    /** Prints a record whose first component is {@code format}, the name and version of its shape. Nulls are left out. */
    public void json(Record answer) {
        data(Mappers.answer(answer) + System.lineSeparator());
    }

    /** Prints one or more lines to standard error. */
    public void note(String text) {
        write(err, escaped(text) + System.lineSeparator());
    }

    /** Prints an error and returns its exit code. */
    public int report(UserError error) {
        note("error: " + error.getMessage());
        return error.exit();
    }

    /** Reads one line of standard input, which may be a pipe. The answer is stripped, and empty at the end of input. */
    public String ask(String question) {
        write(err, escaped(question));
        try {
            String line = user.input().readLine();
            if (line == null) {
                note("");
                return "";
            }
            return line.strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read standard input", e);
        }
    }

    public boolean confirms(String question) {
        return ask(question + " [y/N] ").matches("(?i)y|yes");
    }

    public boolean isInteractive() {
        return user.keyboard().isPresent();
    }

    /** Asks only a person at a keyboard. Empty without one, and at the end of input. */
    public Optional<String> prompt(String question) {
        return user.keyboard().map(keys -> keys.read(escaped(question), false));
    }

    /** Like {@link #prompt}, but the answer is not shown while it is typed. */
    public Optional<String> secret(String question) {
        return user.keyboard().map(keys -> keys.read(escaped(question), true));
    }

    private static String escaped(String text) {
        return BETWEEN_BREAKS
                .matcher(text.replace("\r\n", "\n"))
                .replaceAll(part -> Matcher.quoteReplacement(Sentences.visible(part.group())));
    }

    private static void write(PrintWriter to, String text) {
        to.print(text);
        to.flush();
    }
}
