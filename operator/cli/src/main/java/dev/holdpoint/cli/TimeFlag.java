package dev.holdpoint.cli;

import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.TimeSpelling;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Reads a time from a flag or an answer. */
public final class TimeFlag {
    private TimeFlag() {}

    /** Takes {@code now}, and every spelling of {@link TimeSpelling}. Fractions of a second are dropped. */
    public static Instant read(String flag, String text, Instant now) {
        Instant time = text.strip().equalsIgnoreCase("now")
                ? now
                : TimeSpelling.moment(text)
                        .orThrow(why ->
                                UserError.badInput(flag + ": '" + Sentences.visible(text) + "' is not a time: " + why));
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
