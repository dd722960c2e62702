package dev.holdpoint.core.plan;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Searches a text for many strings in one pass. The plan's author chooses their number, length and similarity, so the
 * time must not be their number times the text's length.
 */
public final class Phrases {
    /** Characters of the shortest phrase that is found; shorter ones are left out. */
    public static final int SHORTEST = 3;

    private final String[] sorted;

    /** Of each phrase the longest other one that it begins with, or -1. */
    private final int[] within;

    /** The first characters of all phrases, hashed: at nearly every place of a text this is the only question. */
    private final BitSet beginnings = new BitSet(1 << 16);

    public Phrases(Collection<String> phrases) {
        sorted = phrases.stream()
                .filter(phrase -> phrase.length() >= SHORTEST)
                .sorted()
                .distinct()
                .toArray(String[]::new);
        within = new int[sorted.length];
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < sorted.length; i++) {
            while (!open.isEmpty() && !sorted[i].startsWith(sorted[open.peek()])) {
                open.pop();
            }
            within[i] = open.isEmpty() ? -1 : open.peek();
            open.push(i);
            beginnings.set(beginning(sorted[i], 0));
        }
    }

    private static int beginning(String text, int at) {
        return ((text.charAt(at) * 31 + text.charAt(at + 1)) * 31 + text.charAt(at + 2)) & 0xffff;
    }

    /** Characters of the longest phrase that stands at this place of a text; 0 when none does. */
    public int at(String text, int place) {
        if (place + SHORTEST > text.length() || !beginnings.get(beginning(text, place))) {
            return 0;
        }
        // Whatever begins the rest of the text sorts before it, and begins the last phrase that does.
        int low = 0;
        int high = sorted.length;
        int lowShares = 0;
        int highShares = 0;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int shares = shared(sorted[middle], text, place, Math.min(lowShares, highShares));
            if (sortsBefore(sorted[middle], text, place, shares)) {
                low = middle + 1;
                lowShares = shares;
            } else {
                high = middle;
                highShares = shares;
            }
        }
        int found = low - 1;
        while (found >= 0 && sorted[found].length() > lowShares) {
            found = within[found];
        }
        return found < 0 ? 0 : sorted[found].length();
    }

    private static int shared(String phrase, String text, int place, int known) {
        int most = Math.min(phrase.length(), text.length() - place);
        int i = known;
        while (i < most && phrase.charAt(i) == text.charAt(place + i)) {
            i++;
        }
        return i;
    }

    private static boolean sortsBefore(String phrase, String text, int place, int shares) {
        return shares == phrase.length()
                || (place + shares < text.length() && phrase.charAt(shares) < text.charAt(place + shares));
    }

    /** Whether a phrase begins with this, so that it may be one that somebody cut off. */
    public boolean anyBeginsWith(String text) {
        int found = Arrays.binarySearch(sorted, text);
        int next = found >= 0 ? found : -found - 1;
        return next < sorted.length && sorted[next].startsWith(text);
    }

    /** The phrases that stand in a text beside one another, from left to right, at each place the longest; each once. */
    public Set<String> in(String text) {
        Set<String> found = new LinkedHashSet<>();
        int i = 0;
        while (i < text.length()) {
            int length = at(text, i);
            if (length > 0) {
                found.add(text.substring(i, i + length));
            }
            i += Math.max(1, length);
        }
        return found;
    }

    /** The text with every phrase in it replaced. */
    public String replace(String text, UnaryOperator<String> by) {
        StringBuilder out = new StringBuilder();
        int i = 0;
        while (i < text.length()) {
            int length = at(text, i);
            if (length == 0) {
                out.append(text.charAt(i++));
            } else {
                out.append(by.apply(text.substring(i, i + length)));
                i += length;
            }
        }
        return out.toString();
    }
}
