package dev.holdpoint.e2e.install;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The PromQL of an alert or a panel. Prometheus answers a misspelt name with an empty result, so each name is looked up by itself.
 *
 * @param name for messages
 * @param template the annotations or the legend, which name labels
 */
record MonitoringQuery(String name, String expression, String template) {
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|without|on|ignoring) *\\(([^)]*)\\)");
    private static final Pattern SELECTOR = Pattern.compile("\\b([a-zA-Z_][\\w:]*+)(?! *\\()(\\{[^}]*})?");
    private static final Pattern MATCHER = Pattern.compile("(\\w+) *(=~|!~|!=|=) *\"([^\"]*)\"");
    private static final Pattern SHOWN_LABEL = Pattern.compile("\\{\\{ *(?:\\$labels\\.)?(\\w+) *}}");
    private static final Set<String> KEYWORDS = Set.of("and", "or", "unless", "offset", "bool");

    /** The series, labels and label values that it names, and that Prometheus has never scraped. */
    List<String> unknownNames(Prometheus prometheus) {
        List<String> unknown = new ArrayList<>();
        Set<String> labels = new HashSet<>();
        for (MatchResult selector : selectors()) {
            List<Map<String, String>> series = prometheus.everReturned(selector.group());
            series.forEach(it -> labels.addAll(it.keySet()));
            if (series.isEmpty()) {
                unknown.add("series " + selector.group());
            }
            exclusions(selector)
                    .filter(it -> prometheus.everReturned(it).isEmpty())
                    .forEach(it -> unknown.add("series " + it));
        }
        Stream.concat(
                        GROUPING.matcher(expression).results(),
                        SHOWN_LABEL.matcher(template).results())
                .flatMap(found -> Stream.of(found.group(1).strip().split(" *, *")))
                .filter(label -> !labels.contains(label))
                .forEach(label -> unknown.add("label " + label));
        return unknown.stream().distinct().map(what -> name + ": no " + what).toList();
    }

    private List<MatchResult> selectors() {
        return SELECTOR.matcher(GROUPING.matcher(expression).replaceAll(""))
                .results()
                .filter(found -> !KEYWORDS.contains(found.group(1)))
                .toList();
    }

    /** A selector for each value that this one excludes, because a misspelt exclusion still returns series. */
    private static Stream<String> exclusions(MatchResult selector) {
        return MATCHER.matcher(selector.group())
                .results()
                .filter(matcher -> matcher.group(2).startsWith("!"))
                .flatMap(matcher -> Stream.of(matcher.group(3).split("\\|"))
                        .map(value -> "%s{%s=~\"%s\"}".formatted(selector.group(1), matcher.group(1), value)));
    }
}
