package dev.holdpoint.admission.policy;

import java.util.Locale;
import java.util.Optional;

/**
 * Something that is wrong with the API server's rules.
 *
 * @param rule that is off, missing or changed, such as {@code D2}; empty when it is a kind, or no rule alone
 * @param what one sentence for people
 */
public record RuleTrouble(Optional<String> rule, String what) {
    private static final String PREFIX = "holdpoint-";

    /** Of no rule alone. */
    public static RuleTrouble of(String what) {
        return new RuleTrouble(Optional.empty(), what);
    }

    /**
     * Of one rule.
     *
     * @param object name of its policy or binding; that of a kind names no rule
     */
    public static RuleTrouble of(String object, String what) {
        return new RuleTrouble(
                Optional.of(object)
                        .filter(name -> name.startsWith(PREFIX))
                        .map(name -> name.substring(PREFIX.length()).toUpperCase(Locale.ROOT)),
                what);
    }
}
