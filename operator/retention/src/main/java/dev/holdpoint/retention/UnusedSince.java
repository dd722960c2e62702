package dev.holdpoint.retention;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks how long each stored object has been unneeded, for a grace period: a role may still be serving the previous
 * round's plan, and people may be reading it. It is kept in memory only; a restart merely lengthens the wait.
 */
public final class UnusedSince {
    private final Duration grace;
    private Map<String, Instant> since = Map.of();

    public UnusedSince(Duration grace) {
        this.grace = grace;
    }

    /**
     * Those that were in each look for as long as the grace lasts.
     *
     * @param uids of all that nobody needs in this look
     */
    public Set<String> due(Set<String> uids, Instant now) {
        Map<String, Instant> next = new HashMap<>();
        uids.forEach(uid -> next.put(uid, since.getOrDefault(uid, now)));
        since = next;
        return next.entrySet().stream()
                .filter(entry -> !now.isBefore(entry.getValue().plus(grace)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
