package dev.holdpoint.forge.github;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The GraphQL answers for pull requests that wait. GraphQL has no conditional requests, so each repeated query counts against the rate
 * limit. A stored answer can prolong a wait, but never ends one.
 */
final class GitHubQueryCache {
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private final Clock clock;
    private final Map<Long, Stored> byNumber = new ConcurrentHashMap<>();

    /** @param since when this version was first seen */
    private record Stored(GitHubGraphQl facts, List<?> version, Instant since, Instant until) {}

    GitHubQueryCache(Clock clock) {
        this.clock = clock;
    }

    /**
     * The stored answer, or else a new one.
     *
     * @param version differs after any activity on the pull request
     * @param waits whether the pull request waits, given this answer
     */
    Optional<GitHubGraphQl> read(
            long number, List<?> version, Predicate<GitHubGraphQl> waits, Supplier<Optional<GitHubGraphQl>> query) {
        Instant now = clock.instant();
        byNumber.values().removeIf(it -> it.until().plus(LONGEST).isBefore(now));
        Optional<Stored> last = Optional.ofNullable(byNumber.get(number))
                .filter(it -> it.version().equals(version));
        if (last.filter(it -> now.isBefore(it.until()) && waits.test(it.facts()))
                .isPresent()) {
            return last.map(Stored::facts);
        }
        byNumber.remove(number);
        Optional<GitHubGraphQl> facts = query.get();
        // An answer can lag behind an update, so it lasts only as long as the pull request has been quiet.
        Instant since = last.map(Stored::since).orElse(now);
        Instant until = now.plus(Collections.min(List.of(Duration.between(since, now), LONGEST)));
        facts.filter(waits).ifPresent(it -> byNumber.put(number, new Stored(it, version, since, until)));
        return facts;
    }

    /** Empty unless the last {@link #read} found the pull request waiting. */
    Optional<GitHubGraphQl> stored(long number) {
        return Optional.ofNullable(byNumber.get(number))
                .filter(it -> clock.instant().isBefore(it.until()))
                .map(Stored::facts);
    }
}
