package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.difference.Armed;
import dev.holdpoint.core.verdict.difference.Insiders;
import dev.holdpoint.core.verdict.difference.Losses;
import dev.holdpoint.core.verdict.difference.Stopped;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The thing stays, and what made it work goes. */
final class ContentRemoved implements Check {
    static final Rule RULE = new Rule(
            "content-removed",
            "an update takes keys, blocks or items out of something that works: environment variables, rules, targets, statements"
                    + " of a policy, parts of a template; or lets none of it run any more",
            "ask, high",
            "The plan calls it an update, and what used it stops as if the thing were gone.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.arriving()) {
            if (!one.lost()) {
                stopped(one).ifPresent(found::add);
                losses(seen.terms().catalog(), one)
                        .forEach((path, what) -> found.add(RULE.ask(Tier.HIGH)
                                .at(one.action())
                                .saw("`" + path + "` loses " + what + ".")
                                .approvers(
                                        "Ask what used them, and whether it was seen to work without.",
                                        "Read the old text beside the new one: an agent that rewrites a file forgets what it did not"
                                                + " see.")));
            }
        }
        return found;
    }

    private static Map<String, String> losses(Catalog catalog, Weighed one) {
        Traits traits = one.facts().traits();
        Value before = one.action().before();
        Value after = one.action().after();
        Map<String, String> lost =
                new TreeMap<>(Losses.between(catalog, Insiders.of(traits.doors(), before, after), after));
        if (!lost.containsValue(Losses.ALL)) {
            Stopped.bySettings(catalog, traits.settings(), before, after).forEach(path -> lost.put(path, Losses.ALL));
        }
        return lost;
    }

    /** The thing as a whole is switched off; where the switch protects something, the rules for protections tell of it. */
    private static Optional<Finding> stopped(Weighed one) {
        Value before = one.action().before().bare();
        if (before.isEmpty() || !Armed.resting(before).isEmpty()) {
            return Optional.empty();
        }
        return Armed.resting(one.action().after().bare()).entrySet().stream()
                .filter(word -> !one.facts().protections().containsKey(word.getKey()))
                .findFirst()
                .map(word -> RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw("`" + word.getKey() + "` becomes `" + word.getValue() + "`, so it does nothing any more.")
                        .approvers(
                                "Ask who notices when it does not run: a copy that is not made, a page that is not there.",
                                "Ask when it is switched on again."));
    }
}
