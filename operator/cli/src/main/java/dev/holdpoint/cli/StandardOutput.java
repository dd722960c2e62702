package dev.holdpoint.cli;

import java.io.PrintStream;

/** Prints data that a user redirects to a file. A writer would replace every non-ASCII character where the locale is C. */
public final class StandardOutput {
    private StandardOutput() {}

    public static void write(PrintStream out, byte[] bytes) {
        out.writeBytes(bytes);
        requireWritten(out);
    }

    public static void requireWritten(PrintStream out) {
        if (out.checkError()) {
            throw UserError.unavailable("cannot write to standard output; the output is incomplete");
        }
    }
}
