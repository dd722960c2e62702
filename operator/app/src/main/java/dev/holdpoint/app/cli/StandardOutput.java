package dev.holdpoint.app.cli;

/** Prints data that a user redirects to a file. A writer would replace every non-ASCII character where the locale is C. */
final class StandardOutput {
    private StandardOutput() {}

    static void write(byte[] bytes) {
        System.out.writeBytes(bytes);
        if (System.out.checkError()) {
            throw new UserError(Exit.UNAVAILABLE, "cannot write to standard output; the output is incomplete");
        }
    }
}
