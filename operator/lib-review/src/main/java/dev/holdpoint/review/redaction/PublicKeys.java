package dev.holdpoint.review.redaction;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The instance keys that a review may show. Any other key is computed, and may be computed from a secret. */
final class PublicKeys {
    private static final String SEPARATORS = "-_./:,| ";
    private static final int MOST_PARTS = 4;
    private static final int MOST_SEPARATORS = 8;
    private static final int LONGEST_JOINED = 120;

    private final Set<String> words = new HashSet<>();

    void addAll(Collection<String> more) {
        words.addAll(more);
    }

    /** Whether the key is a public word, or a few of them joined as in <code>"${name}-${zone}"</code>. */
    boolean contains(String key) {
        if (words.contains(key)) {
            return true;
        }
        List<Integer> ends = IntStream.range(0, Math.min(key.length(), LONGEST_JOINED))
                .filter(i -> SEPARATORS.indexOf(key.charAt(i)) >= 0)
                .boxed()
                .toList();
        return key.length() <= LONGEST_JOINED && ends.size() <= MOST_SEPARATORS && isJoined(key, 0, ends, MOST_PARTS);
    }

    private boolean isJoined(String key, int from, List<Integer> ends, int parts) {
        return words.contains(key.substring(from))
                || (parts > 1
                        && ends.stream()
                                .anyMatch(end -> end > from
                                        && words.contains(key.substring(from, end))
                                        && isJoined(key, end + 1, ends, parts - 1)));
    }
}
