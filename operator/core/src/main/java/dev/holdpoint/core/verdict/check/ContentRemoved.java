package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.dataloss.AutomationDiff;
import dev.holdpoint.core.verdict.dataloss.RemovedContent;
import dev.holdpoint.core.verdict.dataloss.ScaledToZero;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.network.RemovedIngress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Flags updates that remove parts of a resource or switch it off. */
final class ContentRemoved implements Check {
    static final Rule RULE = new Rule(
            "content-removed",
            Rule.Group.REMOVED_CONTENT,
            "an update removes keys, blocks or items, such as environment variables, rules, targets, policy"
                    + " statements or parts of a template; or it disables the resource or scales it to zero; or it rebuilds a DynamoDB index",
            "ask, high",
            "The plan shows an update, but anything that relies on the removed parts stops working.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            if (!one.lost()) {
                stopped(one).ifPresent(found::add);
                RebuiltIndexes.in(one).forEach(found::add);
                losses(seen.terms().catalog(), one)
                        .forEach(
                                (path, what) -> found.add(
                                        RULE.ask(Tier.HIGH)
                                                .at(one.action())
                                                .saw("`" + path + "` loses " + what + ".")
                                                .approvers(
                                                        "Ask what used the removed parts, and whether it was tested without them.",
                                                        "Compare the old and new values: an agent that rewrites a file may drop parts by accident.")));
            }
        }
        return found;
    }

    private static Map<String, String> losses(Catalog catalog, ClassifiedChange one) {
        Traits traits = one.facts().traits();
        Value before = one.action().before();
        Value after = one.action().after();
        Map<String, String> lost = new TreeMap<>(
                RemovedContent.between(catalog, RemovedIngress.of(traits.ingresses(), before, after), after));
        if (!lost.containsValue(RemovedContent.ALL)) {
            ScaledToZero.bySettings(catalog, traits.settings(), before, after)
                    .forEach(path -> lost.put(path, RemovedContent.ALL));
        }
        return lost;
    }

    /** The thing as a whole is switched off; where the switch protects something, the rules for protections tell of it. */
    private static Optional<Finding> stopped(ClassifiedChange one) {
        Value before = one.action().before().bare();
        if (before.isEmpty() || !AutomationDiff.resting(before).isEmpty()) {
            return Optional.empty();
        }
        return AutomationDiff.resting(one.action().after().bare()).entrySet().stream()
                .filter(word -> !one.facts().protections().containsKey(word.getKey()))
                .findFirst()
                .map(word -> RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw("`" + word.getKey() + "` becomes `" + word.getValue() + "`, which disables it.")
                        .approvers(
                                "Ask what depends on it, such as a backup or an alert.",
                                "Ask when it will be enabled again."));
    }
}
