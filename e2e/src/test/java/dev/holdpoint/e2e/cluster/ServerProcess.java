package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A server that a test has started. A failure names the end of its log. */
public record ServerProcess(Daemons daemons, String name) implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(6);

    public static ServerProcess start(
            Daemons daemons, String name, List<String> words, Map<String, String> environment) {
        daemons.start(name, words, environment);
        return new ServerProcess(daemons, name);
    }

    /** Waits until the log has this text. Fails as soon as the process ends, and leaves none behind. */
    public ServerProcess awaitLog(String text) {
        Wait.quietly(
                START,
                Duration.ofMillis(200),
                () -> log().contains(text) || daemons.alive(name).isEmpty());
        if (!log().contains(text)) {
            close();
            throw new AssertionError(name + " did not log '" + text + "'. " + lastWords());
        }
        return this;
    }

    public String log() {
        return TextFile.readIfThere(daemons.log(name)).orElse("");
    }

    public String lastWords() {
        return "The log of " + name + " ends with:\n" + daemons.lastWords(name);
    }

    /** Also ends its children, because a start script may not replace itself with the server. */
    @Override
    public void close() {
        List<ProcessHandle> children = daemons.alive(name).flatMap(ProcessHandle::of).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
        daemons.stop(name, Duration.ZERO);
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
