package dev.holdpoint.cli;

import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** {@code -o text|json}, the same for every command that answers a question; the exit code says the same in both. */
public final class Results {
    /** How the answer is printed. */
    enum Format {
        text,
        json
    }

    @Option(names = "-o", paramLabel = "text|json", description = "format of the result (default: ${DEFAULT-VALUE})")
    private Format format = Format.text;

    /** Whether a program reads the answer, and not a person. */
    public boolean areJson() {
        return format == Format.json;
    }

    /** Prints the answer as JSON, or has {@code text} print it for a person. */
    public <T extends Record> void print(UserTerminal terminal, T answer, Consumer<T> text) {
        if (areJson()) {
            terminal.json(answer);
        } else {
            text.accept(answer);
        }
    }
}
