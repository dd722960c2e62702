package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.AutomationDiff;
import dev.holdpoint.core.verdict.dataloss.Harms;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.UnknownNames;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Flags automation that acts after the apply, such as schedules and expiry rules. */
final class ActsLater implements Check {
    static final Rule RULE = new Rule(
            "acts-later",
            Rule.Group.ATTENTION,
            "a schedule, expiry, automatic deletion or other automation is created, enabled, retargeted, or acts"
                    + " sooner or more widely; or a template or program runs whose effects no plan shows. Automation for a"
                    + " resource that the same plan creates is exempt",
            "ask, high",
            "The plan shows only the setting, and not the resources or data that it changes or deletes.");

    private static final String AIM = "arn";

    /** Any other attribute of a thing may hold the name of a shell. */
    private static final Set<String> OWN = Set.of(AIM, "qualified_arn");

    /** Where no catalog knows a type, its name may still say that it does its work by being made. */
    private static final Pattern RUNS = Pattern.compile(".+_(execute|exec|sql|run|run_command|command|invocation)");

    /** Kind → where a manifest of what runs once names the volumes that it gets. The catalog has one entry for all kinds. */
    private static final Map<String, String> CLAIMS = Map.of(
            "Job", "manifest.spec.template.spec.volumes.persistentVolumeClaim.claimName",
            "Pod", "manifest.spec.volumes.persistentVolumeClaim.claimName");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>(TemplateFindings.in(seen));
        ComparisonBudget effort = new ComparisonBudget(seen.classified().size());
        for (ClassifiedChange one : seen.arriving()) {
            if (!isForNewResource(seen, one)
                    && one.stack().filter(TemplateRole.Stack::expanded).isEmpty()) {
                saw(seen, effort, one)
                        .ifPresent(saw -> found.add(RULE.ask(Tier.HIGH)
                                .at(one.action())
                                .saw(saw)
                                .approvers(
                                        "Check what it will do, to which resources, and when.",
                                        "If it deletes, list what it would delete today before it is enabled.")));
            }
            if (runs(one)) {
                found.add(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(
                                "its type name suggests that it runs a command during the apply, and the type is not in the catalog.")
                        .approvers("Read the provider's documentation, and the command that it runs."));
            }
        }
        return found;
    }

    /** One sentence for each effect, with the attributes that cause it. */
    private static Optional<String> saw(CheckInput seen, ComparisonBudget effort, ClassifiedChange one) {
        Value after = seen.chosen(one);
        Map<String, String> armed =
                new LinkedHashMap<>(AutomationDiff.of(seen.terms().catalog(), effort, one.facts(), before(one), after));
        List<String> sentences = new ArrayList<>();
        if (armed.isEmpty() && one.member().isEmpty()) {
            Map<String, String> expiring = new LinkedHashMap<>();
            new Harms(seen, one).expiry().forEach(it -> expiring.putIfAbsent(it.attribute(), it.detail()));
            expiring.forEach((path, rule) ->
                    sentences.add("`" + path + "` changes, so more data is deleted when it expires, or sooner"
                            + (rule.isEmpty() ? "" : " (" + FindingPhrases.quoted(rule) + ")") + "."));
        }
        Manifests.kind(one.action())
                .map(CLAIMS::get)
                .ifPresent(path -> armed.putAll(Exposed.of(Map.of(path, Set.of("?*")), before(one), after)));
        if (Exposed.UNKNOWN.equals(armed.get(AIM)) && isTool(seen, one)) {
            armed.remove(AIM);
        }
        // Overwritten reports these.
        LoweredProtection.in(one).stream().filter(LoweredProtection::ofContents).forEach(it -> armed.remove(it.path()));
        armed.keySet().stream()
                .collect(Collectors.groupingBy(
                        path -> effect(one.facts(), path), LinkedHashMap::new, Collectors.toList()))
                .forEach((effect, paths) -> sentences.add(FindingPhrases.first(paths.stream()
                                .map(path -> "`" + path + "` " + becomes(seen, one, path, armed.get(path)))
                                .toList())
                        + effect.map(it -> (paths.stream().map(armed::get).allMatch(Exposed.UNKNOWN::equals)
                                                ? ". Depending on the value, "
                                                : ", so ")
                                        + it + ".")
                                .orElse(", and no plan shows what it creates, changes or deletes.")));
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static boolean runs(ClassifiedChange one) {
        Effect effect = one.action().effect();
        return !one.facts().known()
                && (effect == Effect.CREATE || effect == Effect.UPDATE || effect.isReplace())
                && RUNS.matcher(one.action().type()).matches();
    }

    /**
     * Empty for a program or template, whose effects the catalog cannot know.
     *
     * @param path an attribute, or a block that is unknown as a whole
     */
    private static Optional<String> effect(TypeFacts facts, String path) {
        if (CLAIMS.containsValue(path)) {
            return Optional.of("the pod can change or delete the data on that volume");
        }
        return facts.traits().acts().keySet().stream()
                .filter(it -> it.equals(path) || it.startsWith(path + "."))
                .findFirst()
                .map(facts.traits().effects().later()::get);
    }

    /** What runs by being made runs again when it is replaced, whatever changed. */
    private static Value before(ClassifiedChange one) {
        boolean again = one.facts().traits().beyond() && one.action().effect().isReplace();
        return again ? Value.nothing() : one.stood();
    }

    /** Aimed at something of this plan that does what it was written for, as each new version of a function is. */
    private static boolean isTool(CheckInput seen, ClassifiedChange one) {
        return UnknownNames.only(seen, one, AIM, name -> {
            TypeFacts facts = seen.terms().catalog().facts(Address.type(name.resource()), name.resource());
            return facts.known()
                    && facts.holds() != Holds.ACTOR
                    && OWN.contains(name.attribute())
                    && UnknownNames.isGiven(seen, name);
        });
    }

    /** What a schedule hands over may be secret as a whole. */
    private static String becomes(CheckInput seen, ClassifiedChange one, String path, String value) {
        boolean hidden = seen.traced().hides(one.action(), path);
        Value before = one.stood();
        boolean stays = !before.isEmpty()
                && path.indexOf('.') >= 0
                && Exposed.words(before.at(path)).contains(value);
        return hidden
                ? "changes"
                : stays ? "stays " + FindingPhrases.quoted(value) + " in a rule that changes" : Exposed.becomes(value);
    }

    /** Made with the thing that it acts on, or that thing itself. */
    private static boolean isForNewResource(CheckInput seen, ClassifiedChange one) {
        return one.action().effect() == Effect.CREATE
                && !one.facts().traits().beyond()
                && (one.facts().holds().stateful() || ReferenceTarget.isOfNew(seen, one));
    }
}
