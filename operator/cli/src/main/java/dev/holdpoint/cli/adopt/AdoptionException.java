package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;

/** The repository or the output folder cannot be used. The message names the file, the cause and the remedy. */
public final class AdoptionException extends UserError {
    private static final long serialVersionUID = 1L;

    AdoptionException(String message) {
        super(Exit.BAD_INPUT, Sentences.visible(message));
    }
}
