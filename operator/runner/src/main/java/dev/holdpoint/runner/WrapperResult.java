package dev.holdpoint.runner;

import dev.holdpoint.core.text.Excerpt;

/**
 * The result that the engine wrapper reports. In a plan pod it is untrusted, because the change's code could have sent
 * it.
 *
 * @param phase the last phase entered: {@code start, init, plan, show, apply}
 * @param code the engine's exit code in that phase; negative if the engine never started or did not exit by itself
 * @param trouble why the wrapper itself stopped; empty when it did not
 * @param stalled whether an administrator must act: it would stop again until the settings change
 */
record WrapperResult(String phase, int code, String trouble, boolean stalled) {
    /** Room for a provider's whole address, its two hashes and what to do. */
    private static final int MAX_TROUBLE = 800;

    private static final String STALLED = "stalled";

    /** In place of an exit code. */
    private static final int TIMED_OUT = -2;

    private static final int KILLED = -3;

    /** The engine said it itself. */
    static WrapperResult by(String phase, int code) {
        return new WrapperResult(phase, code, "", false);
    }

    /** The wrapper stopped. */
    static WrapperResult trouble(String phase, String why) {
        return new WrapperResult(phase, -1, why, false);
    }

    /** The wrapper stopped, and would again: what the images hold is not what the settings name. */
    static WrapperResult stalled(String phase, String why) {
        return new WrapperResult(phase, -1, why, true);
    }

    /** The wrapper killed the engine at the stack's time limit. */
    static WrapperResult timedOut(String phase) {
        return new WrapperResult(
                phase,
                TIMED_OUT,
                "the engine's " + phase + " took longer than the stack's `limits.planSeconds`",
                false);
    }

    /** The sidecar's stand-in for the report of a wrapper that ended without one. */
    static WrapperResult killed(String phase) {
        return new WrapperResult(
                phase,
                KILLED,
                "the engine's container was killed, most likely because it ran out of memory"
                        + " (raise the stack's `limits.engineMemoryMiB`)",
                false);
    }

    boolean wasKilled() {
        return code == KILLED;
    }

    boolean isTimeout() {
        return code == TIMED_OUT;
    }

    boolean well() {
        return code == 0 && trouble.isEmpty();
    }

    /** One line for people, of printable characters alone. */
    String text() {
        return trouble.isEmpty() ? "the engine's " + phase + " ended with exit code " + code : trouble;
    }

    String encode() {
        return phase + " " + code + " " + (stalled ? STALLED : "-") + " " + trouble;
    }

    static WrapperResult decode(String text) {
        String[] words = text.split(" ", 4);
        if (words.length < 4
                || !words[0].matches("start|init|plan|show|apply")
                || !words[1].matches("-?[0-9]{1,6}")
                || !words[2].matches("-|" + STALLED)) {
            return trouble("start", "the wrapper's report could not be read");
        }
        String why = words[3].replaceAll("[^ -~]", "?");
        return new WrapperResult(
                words[0],
                Integer.parseInt(words[1]),
                Excerpt.of(why, MAX_TROUBLE),
                // nothing that stops for this reason got further, and what is said later may be the change's own words
                words[2].equals(STALLED) && words[0].matches("start|init"));
    }
}
