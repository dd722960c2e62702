package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import java.time.Duration;
import java.util.Locale;

/** Reads {@code spec.staging.soak}. */
public final class Soak {

    private Soak() {}

    /** Zero for a stack without a soak. */
    public static Duration of(StackSpec stack) {
        if (stack.staging == null || stack.staging.soak == null) {
            return Duration.ZERO;
        }
        String soak = stack.staging.soak.toUpperCase(Locale.ROOT);
        return Duration.parse((soak.endsWith("D") ? "P" : "PT") + soak);
    }
}
