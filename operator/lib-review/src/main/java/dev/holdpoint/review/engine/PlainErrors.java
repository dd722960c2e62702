package dev.holdpoint.review.engine;

import dev.holdpoint.ports.run.EngineReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the errors that an engine prints with {@code -no-color}. Older engines have no {@code init -json}. */
final class PlainErrors {
    private static final String ERROR = "Error: ";
    private static final int MAX_ERRORS = 100;
    private static final Pattern START = Pattern.compile("(?m)^(?=(Error|Warning): )");
    private static final Pattern PLACE = Pattern.compile(" {2}on (.+?) line ([0-9]{1,9})[,:].*");
    private static final Pattern VALUE = Pattern.compile(" +│ \\S+ (is .*)");

    private PlainErrors() {}

    static List<Diagnostics.Raw> read(String text) {
        return Arrays.stream(START.split(text, -1))
                .filter(block -> block.startsWith(ERROR))
                .limit(MAX_ERRORS)
                .map(block -> error(block.lines().toList()))
                .toList();
    }

    /** The summary, then an indented place and source snippet, then the detail wrapped at word boundaries. */
    private static Diagnostics.Raw error(List<String> lines) {
        String file = "";
        int number = 0;
        List<String> values = new ArrayList<>();
        List<String> detail = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            Matcher place = PLACE.matcher(line);
            Matcher value = VALUE.matcher(line);
            if (file.isEmpty() && place.matches()) {
                file = place.group(1);
                number = Integer.parseInt(place.group(2));
            } else if (value.matches()) {
                values.add(value.group(1));
            } else if (!line.isEmpty() && (!detail.isEmpty() || !line.matches("( |[0-9]+: ).*"))) {
                detail.add(line.strip());
            }
        }
        return new Diagnostics.Raw(
                EngineReport.ERROR,
                lines.getFirst().substring(ERROR.length()),
                String.join(" ", detail),
                file,
                number,
                values);
    }
}
