package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An Azure template deployment in {@code Complete} mode, which deletes the resources of its group that its template
 * does not list. All names are in lower case, because Azure ignores case.
 *
 * @param subscription empty if the plan does not say
 * @param group empty if it is known only after apply
 * @param listed the template's resources, as {@code TYPE/NAME}
 * @param undecidedTypes the types of which the template may list any resource, by an expression or a condition
 * @param certain whether the mode, the group and the template are all known
 */
record CompleteDeployment(
        Optional<String> subscription,
        Optional<String> group,
        Set<String> listed,
        Set<String> undecidedTypes,
        boolean certain) {
    private static final String TYPE = "azurerm_resource_group_template_deployment";
    private static final String MODE = "deployment_mode";
    private static final String GROUP = "resource_group_name";

    /** Subscription, group, type, name, and the path of a child. Deployments, locks and roles are not deleted. */
    private static final Pattern ID = Pattern.compile("/subscriptions/([^/]+)/resourcegroups/([^/]+)/providers/"
            + "(?!microsoft\\.(?:resources|authorization)/)([^/]+/[^/]+)/([^/]+)(/.+)?");

    /** A nested deployment may list anything. */
    private static final String NESTED = "microsoft.resources/deployments";

    enum Fate {
        KEPT,
        UNDECIDED,
        DELETED
    }

    /** The resources that the action deletes, and those that it may delete. */
    static Stream<Harms.Aimed> of(CheckInput seen, ClassifiedChange one) {
        Value after = one.action().after().bare();
        if (!one.action().type().equals(TYPE)
                || !Exposed.warns(
                        Set.of("Complete"), Exposed.words(after.at(MODE)).getFirst())
                || (text(after, GROUP).isEmpty() && ReferenceTarget.isNew(seen, one, GROUP))) {
            return Stream.empty();
        }
        CompleteDeployment deployment = read(seen, one, after);
        return Stream.of(
                deployment.aim(
                        Fate.DELETED,
                        "delete it, because a `Complete` deployment deletes the resources of its group that its template does not list"),
                deployment.aim(
                        Fate.UNDECIDED,
                        "possibly delete it: a `Complete` deployment deletes the resources of its group that its template does not list, and the plan does not show whether this is one"));
    }

    private Harms.Aimed aim(Fate fate, String words) {
        return new Harms.Aimed(
                new CloudTarget.InGroup(this, fate),
                List.of(new Harm(LiftScope.Kind.DELETE_DATA, MODE, "", words, Harm.Backup.REQUIRED).through(TYPE)));
    }

    private static CompleteDeployment read(CheckInput seen, ClassifiedChange one, Value after) {
        Value resources = text(after, "template_content")
                .filter(any -> after.at("template_spec_version_id").getFirst().isEmpty())
                .flatMap(seen.terms().catalog()::document)
                .map(template -> template.at("resources").getFirst())
                .orElse(Value.unknown());
        // Templates of language version 2.0 have a map of symbolic names.
        List<Value> entries = resources instanceof Value.Fields(var fields)
                ? List.copyOf(fields.values())
                : resources instanceof Value.Many(var items) ? items : List.of(resources);
        Set<String> listed = new HashSet<>();
        Set<String> undecided = new HashSet<>();
        boolean readable = true;
        for (Value entry : entries) {
            Optional<String> type = literal(entry, "type").filter(it -> !it.equals(NESTED));
            Optional<String> name = literal(entry, "name")
                    .filter(any -> Stream.of("condition", "existing", "resourcegroup", "scope")
                            .allMatch(key -> entry.at(key).getFirst().isEmpty()));
            readable &= type.isPresent();
            type.ifPresent(it -> name.ifPresentOrElse(own -> listed.add(it + "/" + own), () -> undecided.add(it)));
        }
        Optional<String> group = text(after, GROUP);
        return new CompleteDeployment(
                subscription(seen, one),
                group,
                listed,
                undecided,
                readable && group.isPresent() && text(after, MODE).isPresent());
    }

    private static Optional<String> subscription(CheckInput seen, ClassifiedChange one) {
        return seen.plan()
                .provider(Address.configured(one.action().address()))
                .map(seen.plan().surroundings().providers()::get)
                .flatMap(provider -> text(provider.bare(), "subscription_id.constant_value"));
    }

    private static Optional<String> text(Value value, String path) {
        return value.at(path).getFirst().plain().map(it -> it.toLowerCase(Locale.ROOT));
    }

    /** Azure evaluates a text in brackets. */
    private static Optional<String> literal(Value entry, String key) {
        return text(entry, key).filter(it -> !it.startsWith("["));
    }

    Fate fateOf(CloudResource resource) {
        return resource.globalNames().stream()
                .map(ID::matcher)
                .filter(Matcher::matches)
                .map(this::fateOf)
                .findFirst()
                .orElse(Fate.KEPT);
    }

    private Fate fateOf(Matcher id) {
        if (!subscription.orElse(id.group(1)).equals(id.group(1))
                || !group.orElse(id.group(2)).equals(id.group(2))) {
            return Fate.KEPT;
        }
        if (listed.contains(id.group(3) + "/" + id.group(4))) {
            // Azure deletes the unlisted children of some types, such as the databases of a server.
            return id.group(5) == null ? Fate.KEPT : Fate.UNDECIDED;
        }
        return certain && !undecidedTypes.contains(id.group(3)) ? Fate.DELETED : Fate.UNDECIDED;
    }
}
