package dev.holdpoint.cli;

import dev.holdpoint.review.text.Sentences;

/** Ends a command with one message and an exit code, without the usage text that would bury the message. */
public class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exit;

    public UserError(int exit, String message) {
        super(message);
        this.exit = exit;
    }

    public static UserError badInput(String message) {
        return new UserError(Exit.BAD_INPUT, message);
    }

    /** For a message that quotes the text of others, whose line ends must not start a line of their own. */
    public static UserError badInputLine(String message) {
        return badInput(Sentences.visible(message));
    }

    public static UserError refused(String message) {
        return new UserError(Exit.REFUSED, message);
    }

    public static UserError unavailable(String message) {
        return new UserError(Exit.UNAVAILABLE, message);
    }

    public static UserError stalled(String message) {
        return new UserError(Exit.STALLED, message);
    }

    /** The same error with more text. */
    public UserError followedBy(String text) {
        return new UserError(exit, getMessage() + text);
    }

    /** The same error for one of several subjects. */
    public UserError about(String subject) {
        return new UserError(exit, subject + ": " + getMessage());
    }

    int exit() {
        return exit;
    }
}
