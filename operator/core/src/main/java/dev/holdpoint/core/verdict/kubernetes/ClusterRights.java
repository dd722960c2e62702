package dev.holdpoint.core.verdict.kubernetes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Exposed;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Rules of Kubernetes roles in which neither the verb nor the resource is grave by itself, and both together are. Source:
 * Kubernetes, "Role Based Access Control Good Practices".
 */
public final class ClusterRights {
    private static final List<String> DELETE = List.of("delete", "deletecollection");
    private static final List<String> WRITE = List.of("create", "update", "patch", "delete", "deletecollection");

    /** Resource → verbs by which data is lost, a node is taken over, or the cluster's own checks end. */
    private static final Map<String, List<String>> GRAVE = Map.ofEntries(
            // By its labels a namespace says what its pods may do.
            Map.entry("namespaces", List.of("update", "patch", "delete")),
            Map.entry("persistentvolumeclaims", DELETE),
            // Fewer replicas may take their volumes with them.
            Map.entry("statefulsets", List.of("update", "patch", "delete", "deletecollection")),
            Map.entry("volumesnapshots", DELETE),
            Map.entry("volumesnapshotcontents", DELETE),
            Map.entry("customresourcedefinitions", DELETE),
            Map.entry("nodes", DELETE),
            // A volume may be any folder of a node.
            Map.entry("persistentvolumes", WRITE),
            Map.entry("mutatingwebhookconfigurations", WRITE),
            Map.entry("validatingwebhookconfigurations", WRITE),
            Map.entry("validatingadmissionpolicies", WRITE),
            Map.entry("validatingadmissionpolicybindings", WRITE),
            Map.entry("certificatesigningrequests/approval", WRITE),
            Map.entry("pods/attach", List.of("get", "create")),
            Map.entry("pods/ephemeralcontainers", WRITE));

    /** Where the provider has the rules, and where a manifest has. */
    private static final List<String> RULES = List.of("rule", "manifest.rules");

    private ClusterRights() {}

    /**
     * Such rights that a role gives and did not give before, as {@code delete namespaces}.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static SortedSet<String> more(Value before, Value after) {
        SortedSet<String> more = of(after);
        more.removeAll(of(before));
        return more;
    }

    private static SortedSet<String> of(Value role) {
        SortedSet<String> rights = new TreeSet<>();
        RULES.stream()
                .flatMap(path -> role.at(path).stream())
                .flatMap(rules -> rules instanceof Value.Many(var items) ? items.stream() : Stream.empty())
                .forEach(rule -> {
                    Set<String> verbs = new HashSet<>(Exposed.words(rule.at("verbs")));
                    Set<String> resources = new HashSet<>(Exposed.words(rule.at("resources")));
                    GRAVE.forEach((resource, grave) -> grave.stream()
                            .filter(verb -> isAmong(resource, resources) && isAmong(verb, verbs))
                            .forEach(verb -> rights.add(verb + " " + resource)));
                });
        return rights;
    }

    private static boolean isAmong(String word, Set<String> words) {
        return words.contains(word) || words.contains("*");
    }
}
