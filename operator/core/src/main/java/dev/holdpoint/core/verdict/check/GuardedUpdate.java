package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.UnlistedUpdates;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.dataloss.CloudTarget;
import dev.holdpoint.core.verdict.dataloss.GuardMatches;
import dev.holdpoint.core.verdict.dataloss.Harm;
import dev.holdpoint.core.verdict.dataloss.Harms;
import dev.holdpoint.core.verdict.dataloss.WeakenedAttributes;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a guard fail closed: no list of harms is complete, so an update that the catalog does not know is not routine. */
final class GuardedUpdate implements Check {
    static final Rule RULE = new Rule(
            "guarded-update",
            Rule.Group.ATTENTION,
            "an update changes an attribute of a guarded resource, or of one of its settings, and neither the catalog"
                    + " nor a policy lists that attribute. Tags, labels, descriptions, computed values and listed hardening are exempt",
            "ask, high",
            "Some updates in place delete data, and the plan does not say which.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        if (seen.terms().guards().isEmpty()) {
            return List.of();
        }
        GuardMatches guards = new GuardMatches(seen);
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            // TemplateFindings asks about each property of a template's resource that is not routine.
            if (one.action().effect() != Effect.UPDATE
                    || one.member().isPresent()
                    || (one.action().importing() && Adopts.changesNothing(one))) {
                continue;
            }
            Set<String> paths = unlisted(seen, one);
            if (!paths.isEmpty()) {
                guards.reaching(one)
                        .findFirst()
                        .ifPresent(lien -> found.add(finding(one, shown(seen, one, paths), lien)));
            }
        }
        return found;
    }

    /** Without the attributes whose harm another finding states. */
    private static Set<String> unlisted(CheckInput seen, ClassifiedChange one) {
        Set<String> harmful = Stream.concat(
                        new Harms(seen, one).own().stream().map(Harm::attribute),
                        WeakenedAttributes.in(seen, one).stream()
                                .filter(WeakenedAttributes::backup)
                                .map(WeakenedAttributes::path))
                .filter(path -> !path.isEmpty())
                .collect(Collectors.toSet());
        return UnlistedUpdates.between(
                seen.terms().catalog(),
                one.action().before(),
                seen.chosen(one),
                path -> one.facts().traits().effects().understands(path)
                        || one.facts().protections().get(path) instanceof SafeSide.Only
                        || one.facts()
                                .traits()
                                .effects()
                                .hardens(
                                        path,
                                        one.action().before().bare(),
                                        one.action().after().bare())
                        || harmful.contains(path)
                        || seen.isComputed(one, path),
                one.facts().traits().effects()::listsBelow);
    }

    /** The keys inside a sensitive attribute may be the secret. */
    private static List<String> shown(CheckInput seen, ClassifiedChange one, Set<String> paths) {
        Map<String, Boolean> sensitive = new HashMap<>();
        return paths.stream()
                .map(path -> {
                    String attribute = path.split("\\.", 2)[0];
                    return sensitive.computeIfAbsent(attribute, name -> isSensitive(seen, one, name))
                            ? attribute
                            : path;
                })
                .distinct()
                .toList();
    }

    private static boolean isSensitive(CheckInput seen, ClassifiedChange one, String attribute) {
        return Stream.concat(Stream.of(one.action()), seen.traced().shown(one.action()))
                .flatMap(it -> Stream.of(it.before(), it.after()))
                .flatMap(side -> side.at(attribute).stream())
                .anyMatch(value -> !value.equals(value.bare()));
    }

    private static Finding finding(ClassifiedChange one, List<String> paths, GuardMatches.Lien lien) {
        String covered = lien.target()
                .map(target -> lien.address()
                        + (target instanceof CloudTarget.Linked linked
                                ? ", which it " + (linked.name().isPresent() ? "configures" : "may configure")
                                : ", which " + (lien.sure() ? "is" : "may be") + " the same resource"))
                .orElse("this resource");
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("Holdpoint does not know the effect of updating " + FindingPhrases.quotedList(paths)
                        + ". The guard '" + lien.guard().name() + "' covers " + covered + ".")
                .approvers(
                        "Check in the provider's documentation that this update keeps the data.",
                        "If such updates are routine, a settings signer can list the attributes as `routine` in the policy's `catalog`.");
    }
}
