package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the release's policies with the installed ones, and collects the installed values of the release's
 * placeholders.
 */
final class RuleMatch {
    private static final Pattern PLACEHOLDER = Pattern.compile("'\\$\\{([a-zA-Z]+)}'");

    /**
     * Values are in quotes and have the letters of {@link PolicyValues}: no code hides in one, nor a name from whoever reads
     * them at a terminal. A list of them is joined by {@code ', '}, and may be empty.
     */
    private static final String CHOSEN = "((?:'[A-Za-z0-9@._:/|+=~-]*'(?:, '[A-Za-z0-9@._:/|+=~-]*')*)?)";

    private final SortedMap<String, SortedSet<String>> chosen = new TreeMap<>();

    /** By the placeholder's name; more than one value when rules that say the same name different people or images. */
    SortedMap<String, SortedSet<String>> chosen() {
        return Collections.unmodifiableSortedMap(chosen);
    }

    /** Fields that the API server adds by itself are written by {@link PolicyText} already, so both have the same ones. */
    boolean says(JsonNode expected, JsonNode found) {
        if (expected.isTextual()) {
            return found.isTextual() && (expected.equals(found) || matches(expected.asText(), found.asText()));
        }
        if (expected.isNumber()) {
            return RuleText.plain(expected).equals(RuleText.plain(found));
        }
        if (expected.isObject()) {
            return expected.size() == found.size()
                    && expected.properties().stream()
                            .allMatch(field ->
                                    found.has(field.getKey()) && says(field.getValue(), found.get(field.getKey())));
        }
        if (expected.isArray()) {
            if (!found.isArray() || expected.size() != found.size()) {
                return false;
            }
            for (int i = 0; i < expected.size(); i++) {
                if (!says(expected.get(i), found.get(i))) {
                    return false;
                }
            }
            return true;
        }
        return expected.equals(found);
    }

    private boolean matches(String expected, String found) {
        List<String> names = new ArrayList<>();
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        Matcher places = PLACEHOLDER.matcher(expected);
        while (places.find()) {
            pattern.append(Pattern.quote(expected.substring(end, places.start())))
                    .append(CHOSEN);
            names.add(places.group(1));
            end = places.end();
        }
        Matcher values = Pattern.compile(
                        pattern.append(Pattern.quote(expected.substring(end))).toString())
                .matcher(found);
        if (!values.matches()) {
            return false;
        }
        for (int i = 0; i < names.size(); i++) {
            chosen.computeIfAbsent(names.get(i), name -> new TreeSet<>()).add(values.group(i + 1));
        }
        return true;
    }
}
