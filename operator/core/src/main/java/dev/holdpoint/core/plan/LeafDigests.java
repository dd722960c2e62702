package dev.holdpoint.core.plan;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An attribute's value as digests of its leaf values and their paths. Equal values give equal digests, and parts can be
 * compared. It reveals no secret, and a state with ten thousand resources takes a few megabytes.
 */
public final class LeafDigests {
    /** Half of a SHA-256: nobody finds another value for a given one. */
    private static final int LONGS = 2;

    private static final int DIGITS = 16;

    /** Characters of a place. */
    private static final int LONGEST = 500;

    private final long[] digests;

    private LeafDigests(long[] digests) {
        this.digests = digests;
    }

    /** @param value in the form of {@link Canonical} */
    static LeafDigests of(Value value) {
        List<String> texts = new ArrayList<>();
        collect("", value, texts);
        texts.sort(null);
        long[] digests = new long[texts.size() * LONGS];
        int at = 0;
        for (String text : texts) {
            String hex = Sha256.of(text.getBytes(StandardCharsets.UTF_8)).hex();
            for (int i = 0; i < LONGS; i++) {
                digests[at++] = Long.parseUnsignedLong(hex, i * DIGITS, (i + 1) * DIGITS, DIGITS);
            }
        }
        return new LeafDigests(digests);
    }

    private static void collect(String place, Value value, List<String> into) {
        switch (value) {
            case Value.Many(var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    collect(place + i + "]", items.get(i), into);
                }
            }
            case Value.Fields(var entries) -> {
                for (Map.Entry<String, Value> member : entries.entrySet()) {
                    collect(
                            below(place, member.getKey().length() + ":" + member.getKey() + "."),
                            member.getValue(),
                            into);
                }
            }
            case Value.Text(var text) -> into.add(place + "=s" + text);
            case Value.Digits(var digits) -> into.add(place + "=n" + digits);
            case Value.Flag(var set) -> into.add(place + "=b" + set);
            case Value.Null n -> into.add(place + "=0");
            case Value.Unknown u -> into.add(place + "=?");
            case Value.Secret(var inside) -> collect(place, inside, into);
        }
    }

    /** A long name may stand above a million values; no place begins with this sign otherwise. */
    private static String below(String place, String name) {
        String whole = place + name;
        return whole.length() <= LONGEST
                ? whole
                : "#" + Sha256.of(whole.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** Whether the other one holds nothing that is not here as well. */
    boolean containsAll(LeafDigests other) {
        return parts().containsAll(other.parts());
    }

    private Set<List<Long>> parts() {
        Set<List<Long>> all = new HashSet<>();
        for (int i = 0; i < digests.length; i += LONGS) {
            all.add(List.of(digests[i], digests[i + 1]));
        }
        return all;
    }

    /** Whether all that is here is in the former values, too: something may be gone, and nothing is new. */
    public static boolean isLess(Map<String, LeafDigests> now, Map<String, LeafDigests> was) {
        return now.entrySet().stream()
                .allMatch(one ->
                        was.containsKey(one.getKey()) && was.get(one.getKey()).containsAll(one.getValue()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LeafDigests leaves && Arrays.equals(digests, leaves.digests);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(digests);
    }
}
