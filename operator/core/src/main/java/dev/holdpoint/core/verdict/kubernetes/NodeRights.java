package dev.holdpoint.core.verdict.kubernetes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.ChangedValues;
import dev.holdpoint.core.verdict.attributes.NameHeuristic;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds privileges with which a container can take over its node. Pods, jobs, other workloads, task definitions and
 * charts use the same keys for them, so they are matched by key, not by type. Source: Kubernetes, "Pod Security
 * Standards".
 */
public final class NodeRights {
    private static final Map<Pattern, Pattern> RIGHTS = Map.of(
            Pattern.compile("(.+\\.)?(privileged|host_(pid|ipc|network))"),
            Pattern.compile("true"),
            Pattern.compile("(.+\\.)?host_path\\.path"),
            Pattern.compile("(?s).+"),
            Pattern.compile(".*pod_security\\.kubernetes\\.io/enforce"),
            Pattern.compile("privileged"),
            Pattern.compile("(.+\\.)?capabilities\\.add"),
            Pattern.compile("ALL|(CAP_)?(SYS_ADMIN|SYS_MODULE|SYS_RAWIO|DAC_READ_SEARCH|BPF)"));

    private static final List<String> TELLING =
            List.of("privileged", "host_", "hostP", "hostI", "hostN", "capabilities");

    private NodeRights() {}

    /**
     * Path → the right that a container gets there.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static Map<String, String> of(Catalog catalog, Value before, Value after) {
        Map<String, String> found = new TreeMap<>();
        for (ChangedValues brought : ChangedValues.in(catalog, TELLING, before, after)) {
            String name = NameHeuristic.snake(brought.path());
            RIGHTS.forEach((place, right) -> {
                if (place.matcher(name).matches()) {
                    brought.more(right.asMatchPredicate())
                            .ifPresent(word -> found.put(FindingPhrases.place(brought.path()), word));
                }
            });
        }
        return found;
    }
}
