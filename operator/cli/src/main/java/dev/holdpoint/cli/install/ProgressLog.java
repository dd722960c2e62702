package dev.holdpoint.cli.install;

import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.review.text.Sentences;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Prints the steps of an installation, and waits for them within one time limit. */
final class ProgressLog {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** A step that is done sooner shows no reasons, which would only alarm. */
    private static final Duration QUIET = Duration.ofSeconds(15);

    private final UserTerminal terminal;
    private final Duration limit;
    private final Poller poller;

    ProgressLog(UserTerminal terminal, Duration limit) {
        this.terminal = terminal;
        this.limit = limit;
        this.poller = new Poller(POLL, limit);
    }

    void ok(String what) {
        line("ok", what);
    }

    void warn(String what) {
        line("warn", what);
    }

    private void line(String mark, String text) {
        terminal.say("%-4s %s".formatted(mark, text));
    }

    /** @param pending what is still missing, or empty */
    void await(Supplier<Optional<Obstacle>> pending) {
        Duration since = poller.elapsed();
        // By remedy, because the cause may quote a pod's name or a time that changes with each attempt.
        Map<String, Duration> firstSeen = new HashMap<>();
        String shown = "";
        for (Optional<Obstacle> found = pending.get(); found.isPresent(); found = pending.get()) {
            Obstacle obstacle = found.get();
            String why = Sentences.visible(obstacle.why());
            Duration now = poller.elapsed();
            firstSeen.keySet().retainAll(Set.of(obstacle.remedy()));
            if (now.minus(firstSeen.computeIfAbsent(obstacle.remedy(), any -> now))
                            .compareTo(obstacle.grace())
                    >= 0) {
                throw UserError.stalled(why + "\nTo fix it: " + Sentences.visible(obstacle.remedy())
                        + "\nThen run this again. Finished steps are kept.");
            }
            if (!poller.again()) {
                throw UserError.stalled("not ready after " + limit.toSeconds() + " s: " + why
                        + "\nCorrect that, or just wait, and run this again. Finished steps are kept.");
            }
            if (now.minus(since).compareTo(QUIET) > 0 && !why.equals(shown)) {
                shown = why;
                line("wait", obstacle.why());
            }
        }
    }
}
