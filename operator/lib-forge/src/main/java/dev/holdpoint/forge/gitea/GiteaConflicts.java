package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a conflict from a running check. Gitea's API shows both as {@code mergeable: false}, so a pull request that stays so for a
 * minute, with the same head and base, is taken to have a conflict.
 */
final class GiteaConflicts {
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(1);
    private static final int MAX_REMEMBERED = 10_000;

    private final Clock clock;
    private final Map<String, Instant> unmergeableSince = new ConcurrentHashMap<>();

    enum State {
        NONE,
        CHECKING,
        CONFLICT
    }

    GiteaConflicts(Clock clock) {
        this.clock = clock;
    }

    /** A draft is never mergeable, so its conflicts stay hidden. */
    State of(JsonNode pull) {
        String key = pull.path("number") + " " + pull.at("/head/sha") + " " + pull.at("/base/sha");
        if (pull.path("mergeable").asBoolean() || pull.path("draft").asBoolean()) {
            unmergeableSince.remove(key);
            return State.NONE;
        }
        if (unmergeableSince.size() >= MAX_REMEMBERED) {
            unmergeableSince.clear();
        }
        Instant now = clock.instant();
        boolean overdue = !unmergeableSince
                .computeIfAbsent(key, any -> now)
                .plus(LONGEST_CHECK)
                .isAfter(now);
        return overdue && isBehind(pull) ? State.CONFLICT : State.CHECKING;
    }

    static boolean isBehind(JsonNode pull) {
        return !pull.path("merge_base").equals(pull.at("/base/sha"));
    }
}
