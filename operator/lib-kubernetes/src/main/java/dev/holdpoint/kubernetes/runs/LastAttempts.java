package dev.holdpoint.kubernetes.runs;

import dev.holdpoint.ports.run.RunKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the last attempt of each run, once all its attempts were looked up. Only this process starts further
 * attempts, so it need not search for more. An evicted run is looked up again.
 */
final class LastAttempts {
    private static final int MAX_ENTRIES = 1000;

    private final Map<Run, Integer> last = new LinkedHashMap<>();

    /** All attempts of a run. */
    record Run(RunKind kind, String changeUid, int round) {}

    /** Notes an attempt that is there or will be; 0 says that there was none. */
    synchronized void note(Run run, int attempt) {
        last.merge(run, attempt, Math::max);
        if (last.size() > MAX_ENTRIES) {
            last.remove(last.keySet().iterator().next());
        }
    }

    /** Empty when nobody looked. */
    synchronized Optional<Integer> of(Run run) {
        return Optional.ofNullable(last.get(run));
    }
}
