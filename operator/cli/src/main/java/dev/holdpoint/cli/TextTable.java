package dev.holdpoint.cli;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Aligns rows in columns, as kubectl does. */
public final class TextTable {
    private TextTable() {}

    /** @param rows the header first, all with the same number of cells */
    public static List<String> lines(List<List<String>> rows) {
        String format = IntStream.range(0, rows.getFirst().size() - 1)
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s  ")
                .collect(Collectors.joining("", "", "%s"));
        return rows.stream().map(row -> format.formatted(row.toArray())).toList();
    }
}
