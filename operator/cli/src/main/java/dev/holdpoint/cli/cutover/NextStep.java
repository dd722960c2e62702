package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.UserTerminal;
import java.util.stream.Stream;

/** Ends a run with the next step for its user. */
record NextStep(UserTerminal terminal) {
    /** Returns the exit code. */
    int say(int exit, String step, String... commands) {
        terminal.say("Next: " + step + ":");
        Stream.of(commands).forEach(command -> terminal.say("  " + command));
        return exit;
    }
}
