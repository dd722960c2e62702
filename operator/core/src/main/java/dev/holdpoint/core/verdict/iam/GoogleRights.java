package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rights in Google Cloud that are grave by who gets them. Source: Google Cloud, "Principal identifiers". */
public final class GoogleRights {
    /** Anybody can make a project, and programs in it. */
    private static final String ACCOUNTS = ".gserviceaccount.com";

    /** Those of a cluster or of another cloud: this is how they get any right at all, so they count only where a project is named. */
    private static final Pattern POOLS = Pattern.compile("^principal(set)?:|\\.svc\\.id\\.goog\\[");

    private static final List<String> MEMBERS = List.of("member", "members", "user_by_email", "access.user_by_email");
    private static final Set<String> OWNS = Set.of("OWNER", "roles/bigquery.dataOwner", "roles/bigquery.admin");

    private GoogleRights() {}

    /**
     * For people, one part of a sentence each.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static List<String> more(String type, Value before, Value after) {
        if (!type.startsWith("google_")) {
            return List.of();
        }
        Optional<String> project = after.at("project").getFirst().plain();
        Set<String> members = Frozen.set(members(before).toList());
        Set<String> owners = Frozen.set(owners(before).toList());
        return Stream.concat(
                        members(after)
                                .filter(member -> !members.contains(member) && isStranger(member, project))
                                .map(member -> FindingPhrases.quoted(member)
                                        + " gets a permission, and may not be an account of this project"),
                        // Whoever makes a dataset has to name an owner, and it is empty then.
                        owners(before.isEmpty() ? before : after)
                                .filter(owner -> !owners.contains(owner))
                                .map(owner -> FindingPhrases.quoted(owner) + " becomes an owner"))
                .toList();
    }

    private static Stream<String> members(Value resource) {
        return MEMBERS.stream().flatMap(path -> Exposed.words(resource.at(path)).stream());
    }

    private static boolean isStranger(String member, Optional<String> project) {
        String name = member.toLowerCase(Locale.ROOT);
        return (name.endsWith(ACCOUNTS)
                        || (project.isPresent() && POOLS.matcher(name).find()))
                && project.filter(own -> isOf(own, name)).isEmpty();
    }

    /** Many accounts are called after the number of their project, which no plan has. */
    private static boolean isOf(String project, String member) {
        return member.endsWith("@" + project + ".iam.gserviceaccount.com")
                || member.equals("serviceaccount:" + project + "@appspot.gserviceaccount.com")
                || member.startsWith("serviceaccount:" + project + ".svc.id.goog[");
    }

    private static Stream<String> owners(Value dataset) {
        return dataset.at("access").stream()
                .flatMap(rules -> rules instanceof Value.Many(var items) ? items.stream() : Stream.empty())
                .filter(rule -> rule.at("role")
                        .getFirst()
                        .plain()
                        .filter(OWNS::contains)
                        .isPresent())
                .flatMap(rule -> Stream.of("user_by_email", "group_by_email", "iam_member", "special_group")
                        .flatMap(name -> Exposed.words(rule.at(name)).stream()))
                .filter(owner -> !owner.equals(Traits.ABSENT));
    }
}
