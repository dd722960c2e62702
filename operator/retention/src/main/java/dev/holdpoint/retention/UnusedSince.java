package dev.holdpoint.retention;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * For how long nobody has needed a thing. In memory alone: a process that starts waits anew, which only makes it longer. A desk
 * may be handing out a plan of the round before, and people may be looking at it.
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
