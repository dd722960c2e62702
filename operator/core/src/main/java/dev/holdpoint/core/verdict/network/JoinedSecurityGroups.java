package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.ChangedValues;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the security groups that a resource joins. Their rules add up, and an existing group's rules need not be in the
 * plan, because any stack may have added one. Joining a group can therefore allow ingress without any firewall change.
 */
public final class JoinedSecurityGroups {
    private static final List<String> TELLING = List.of("security_group");
    private static final Predicate<String> MEMBERSHIP =
            Pattern.compile("security_group(s|_ids?|_names)$").asPredicate();

    private JoinedSecurityGroups() {}

    /**
     * Whether data from elsewhere can be reached through a thing. A source that is known only after apply can be any.
     *
     * @param after without marks of what is sensitive, and without what the provider alone fills in
     */
    public static boolean serves(Traits traits, Value after) {
        return traits.serves().stream().flatMap(path -> after.at(path).stream()).anyMatch(source -> !source.isEmpty());
    }

    /**
     * An attribute that names a group which it did not name before, or may.
     *
     * @param surely whether that group is known; one that is known only after apply can be any
     * @param before the groups that it named
     */
    public record Joined(String path, boolean surely, Set<String> before) {}

    /**
     * Where a thing joins groups.
     *
     * @param before without marks of what is sensitive
     * @param after likewise, and without what the provider alone fills in
     */
    public static List<Joined> joined(Catalog catalog, Value before, Value after) {
        List<Joined> found = new ArrayList<>();
        for (ChangedValues brought : ChangedValues.in(catalog, TELLING, before, after)) {
            if (MEMBERSHIP.test(brought.path())) {
                boolean surely = brought.more(group -> !group.isEmpty()).isPresent();
                if (surely || brought.after().stream().anyMatch(Value.Unknown.class::isInstance)) {
                    found.add(new Joined(brought.path(), surely, ids(brought.before())));
                }
            }
        }
        return found;
    }

    private static Set<String> ids(List<Value> groups) {
        return groups.stream().flatMap(group -> group.plain().stream()).collect(Collectors.toSet());
    }
}
