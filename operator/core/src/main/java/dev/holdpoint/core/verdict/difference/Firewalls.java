package dev.holdpoint.core.verdict.difference;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Security groups that a thing joins. Their rules add up, and those of a group that exists need not stand in the plan: any stack
 * may have given it one. So joining opens a door without any change of a firewall.
 */
public final class Firewalls {
    private static final List<String> TELLING = List.of("security_group");
    private static final Predicate<String> MEMBERSHIP =
            Pattern.compile("security_group(s|_ids?|_names)$").asPredicate();

    private Firewalls() {}

    /**
     * Whether data from elsewhere can be reached through a thing. A source that is known only after apply can be any.
     *
     * @param after without marks of what is sensitive, and without what the provider alone fills in
     */
    public static boolean serves(Traits traits, Value after) {
        return traits.serves().stream().flatMap(path -> after.at(path).stream()).anyMatch(source -> !source.isEmpty());
    }

    /**
     * Paths of the attributes that name a group which they did not name before, or may: one that is known only after apply can be
     * any.
     *
     * @param before without marks of what is sensitive
     * @param after likewise, and without what the provider alone fills in
     * @param planned whether what is unknown at a path is the id of a group that this plan makes, whose rules are judged there
     */
    public static List<String> joined(Catalog catalog, Value before, Value after, Predicate<String> planned) {
        return Brought.in(catalog, TELLING, before, after).stream()
                .filter(brought -> MEMBERSHIP.test(brought.path()))
                .filter(brought -> brought.more(group -> !group.isEmpty()).isPresent()
                        || (brought.after().stream().anyMatch(Value.Unknown.class::isInstance)
                                && !planned.test(brought.path())))
                .map(Brought::path)
                .toList();
    }
}
