package dev.holdpoint.settings;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the name that a mistyped one was meant to be. */
public final class Misspelling {
    private static final int MOST_EDITS = 2;

    private Misspelling() {}

    public static Optional<String> of(String typed, List<String> names) {
        return names.stream()
                .filter(name -> Math.abs(name.length() - typed.length()) <= MOST_EDITS)
                .min(Comparator.comparingInt(name -> edits(typed, name)))
                .filter(name -> edits(typed, name) <= MOST_EDITS);
    }

    /** The Levenshtein distance, ignoring case. */
    private static int edits(String from, String to) {
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++) {
            int[] above = row.clone();
            row[0] = i + 1;
            for (int j = 0; j < to.length(); j++) {
                int replaced = above[j] + (from.regionMatches(true, i, to, j, 1) ? 0 : 1);
                row[j + 1] = Math.min(replaced, Math.min(row[j], above[j + 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
