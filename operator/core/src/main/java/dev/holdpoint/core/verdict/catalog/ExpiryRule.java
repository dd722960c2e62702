package dev.holdpoint.core.verdict.catalog;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a resource type has rules that delete data after some time. Paths are relative to one rule.
 *
 * @param in the path of the rules; empty if the resource is itself a rule
 * @param when the values with which the rule is enabled and deletes
 * @param after ages or dates, each of which deletes current data. Without these and {@code versions}, an enabled rule always deletes
 * @param versions the same for old versions, in days
 * @param archived values, any of which limits the rule to old versions
 * @param least further thresholds, all of which the data must reach
 * @param prefix the key prefixes that the rule is limited to
 * @param only its other filters
 * @param zero whether an age of 0 means at once, instead of never
 */
public record ExpiryRule(
        String in,
        Map<String, Set<String>> when,
        List<String> after,
        List<String> versions,
        Map<String, Set<String>> archived,
        List<String> least,
        List<String> prefix,
        List<String> only,
        boolean zero) {

    /** The attributes of the resource that contain the rules. */
    public List<String> attributes() {
        return in.isEmpty() ? after : List.of(in);
    }

    /** All attributes that say what is deleted and when, from the top of the resource. */
    public Stream<String> paths() {
        return Stream.of(when.keySet(), after, versions, archived.keySet(), least, prefix, only)
                .flatMap(Collection::stream)
                .map(path -> in.isEmpty() ? path : in + "." + path);
    }

    /** The same rule with its attributes in another spelling. */
    ExpiryRule withPaths(UnaryOperator<String> spelling) {
        UnaryOperator<List<String>> list = paths -> paths.stream().map(spelling).toList();
        UnaryOperator<Map<String, Set<String>>> map = conditions -> conditions.entrySet().stream()
                .collect(Collectors.toMap(it -> spelling.apply(it.getKey()), Map.Entry::getValue));
        return new ExpiryRule(
                spelling.apply(in),
                map.apply(when),
                list.apply(after),
                list.apply(versions),
                map.apply(archived),
                list.apply(least),
                list.apply(prefix),
                list.apply(only),
                zero);
    }

    /** Whether the paths are CloudFormation's, which start with a capital. */
    public boolean isForTemplates() {
        return attributes().stream().anyMatch(path -> !path.isEmpty() && Character.isUpperCase(path.charAt(0)));
    }
}
