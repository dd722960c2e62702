package dev.holdpoint.git;

import dev.holdpoint.git.UntrustedRefs.Came;
import dev.holdpoint.ports.git.RefMove;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The refs outside a scope that were read lately, such as the heads of pull requests. Each fetch lists them too. Thread-safe. */
final class FollowedRefs {
    /** An open change is reconciled several times within this. */
    private static final Duration UNUSED = Duration.ofMinutes(30);

    /** Each adds to every poll's request. Further refs are looked up one by one. */
    private static final int MOST = 200;

    private final LongSupplier clock;
    private final Map<String, Long> usedAt = new HashMap<>();
    private final Map<String, String> tips = new HashMap<>();

    FollowedRefs(LongSupplier clock) {
        this.clock = clock;
    }

    /** Empty if the remote must be asked. */
    synchronized Optional<String> tip(String ref) {
        usedAt.replace(ref, clock.getAsLong());
        return Optional.ofNullable(tips.get(ref));
    }

    synchronized void found(String ref, String tip) {
        if (usedAt.size() < MOST || usedAt.containsKey(ref)) {
            usedAt.put(ref, clock.getAsLong());
            tips.putIfAbsent(ref, tip);
        }
    }

    /** Returns whether its tip was known. */
    synchronized boolean forget(String ref) {
        return tips.remove(ref) != null;
    }

    /** A pull request's head follows its branch. */
    synchronized void moved(RefMove move) {
        tips.remove(move.ref());
        move.seen().ifPresent(seen -> tips.values().removeIf(seen::equals));
    }

    /** Runs a fetch that lists the followed refs too, and returns only those of the scope. */
    Came along(RefScope scope, Function<RefScope, Came> fetch) {
        Came came = fetch.apply(new RefScope(
                Stream.concat(scope.names().stream(), names().stream()).toList(), scope.prefixes(), scope.shallow()));
        return came instanceof Came.All(var listed) ? new Came.All(take(scope, listed)) : came;
    }

    private synchronized List<String> names() {
        usedAt.values().removeIf(time -> clock.getAsLong() - time > UNUSED.toNanos());
        return List.copyOf(usedAt.keySet());
    }

    private synchronized SortedMap<String, String> take(RefScope scope, SortedMap<String, String> listed) {
        SortedMap<String, String> own = new TreeMap<>();
        tips.clear();
        listed.forEach((name, id) -> (scope.holds(name) ? own : tips).put(name, id));
        return own;
    }
}
