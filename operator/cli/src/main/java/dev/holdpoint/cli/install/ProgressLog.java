package dev.holdpoint.cli.install;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pause;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.Sentences;
import java.io.PrintWriter;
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

    private final PrintWriter out;
    private final Duration limit;
    private final long start = System.nanoTime();

    ProgressLog(PrintWriter out, Duration limit) {
        this.out = out;
        this.limit = limit;
    }

    void ok(String what) {
        line("ok", what);
    }

    void warn(String what) {
        line("warn", what);
    }

    private void line(String mark, String text) {
        out.printf("%-4s %s%n", mark, Sentences.visible(text));
        out.flush();
    }

    /** @param pending what is still missing, or empty */
    void await(Supplier<Optional<Obstacle>> pending) {
        long since = System.nanoTime();
        // By remedy, because the cause may quote a pod's name or a time that changes with each attempt.
        Map<String, Long> firstSeen = new HashMap<>();
        String shown = "";
        for (Optional<Obstacle> found = pending.get(); found.isPresent(); found = pending.get()) {
            Obstacle obstacle = found.get();
            String why = Sentences.visible(obstacle.why());
            long now = System.nanoTime();
            firstSeen.keySet().retainAll(Set.of(obstacle.remedy()));
            if (Duration.ofNanos(now - firstSeen.computeIfAbsent(obstacle.remedy(), any -> now))
                            .compareTo(obstacle.grace())
                    >= 0) {
                throw new UserError(
                        Exit.STALLED,
                        why + "\nTo fix it: " + Sentences.visible(obstacle.remedy())
                                + "\nThen run this again. Finished steps are kept.");
            }
            if (now - start > limit.toNanos()) {
                throw new UserError(
                        Exit.STALLED,
                        "not ready after " + limit.toSeconds() + " s: " + why
                                + "\nCorrect that, or just wait, and run this again. Finished steps are kept.");
            }
            if (now - since > QUIET.toNanos() && !why.equals(shown)) {
                shown = why;
                line("wait", obstacle.why());
            }
            Pause.of(POLL);
        }
    }
}
