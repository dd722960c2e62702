package dev.holdpoint.cli;

import java.util.function.IntSupplier;
import picocli.CommandLine.Model.CommandSpec;

/** Ends a command with one message and an exit code, without the usage text that would bury the message. */
public final class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exit;

    public UserError(int exit, String message) {
        super(message);
        this.exit = exit;
    }

    /** The same error with more text. */
    public UserError followedBy(String text) {
        return new UserError(exit, getMessage() + text);
    }

    /** The same error for one of several subjects. */
    public UserError about(String subject) {
        return new UserError(exit, subject + ": " + getMessage());
    }

    /** Runs a command and returns its exit code, or that of its error. */
    public static int reported(CommandSpec spec, IntSupplier command) {
        try {
            return command.getAsInt();
        } catch (UserError e) {
            spec.commandLine().getErr().println("error: " + e.getMessage());
            spec.commandLine().getErr().flush();
            return e.exit;
        }
    }
}
