package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.UpdateEffects.Disruption;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;
import java.util.Optional;

/** Flags updates in place that cause an outage or cannot be undone, such as a new machine size for a node pool. */
final class DisruptiveUpdate implements Check {
    static final Rule RULE = new Rule(
            "disruptive-update",
            Rule.Group.ATTENTION,
            "an update changes an attribute that the catalog lists as causing an outage, or as impossible to undo",
            "ask, high",
            "The plan shows an update in place, but reverting the edit does not take its effects back.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.arriving().stream()
                .filter(one -> one.action().effect() == Effect.UPDATE)
                .flatMap(one -> one.facts().traits().effects().disruptions().stream()
                        .flatMap(disruption -> finding(seen, one, disruption).stream()))
                .toList();
    }

    private static Optional<Finding> finding(CheckInput seen, ClassifiedChange one, Disruption disruption) {
        Value before = Canonical.of(one.action().before());
        Value after = Canonical.of(one.action().after());
        List<String> changed = disruption.changes().stream()
                .filter(path -> !before.at(path).equals(after.at(path)) && !seen.isComputed(one, path))
                .filter(path -> !(isOff(before, path) && isOff(after, path)))
                .filter(path -> disruption.from().isEmpty()
                        || Exposed.words(before.at(path)).stream()
                                .anyMatch(word -> Exposed.warns(disruption.from(), word)))
                .toList();
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        List<String> known = changed.stream()
                .filter(path -> !after.at(path).contains(Value.unknown()))
                .toList();
        String cause = known.isEmpty()
                ? FindingPhrases.quotedList(changed) + " will be known only after apply. With another value, "
                : FindingPhrases.quotedList(known) + (known.size() == 1 ? " changes, so " : " change, so ");
        return Optional.of(RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(cause + disruption.effect() + ".")
                .approvers("Ask whether the requester expects this effect, and who is affected by it."));
    }

    /** Providers write a switch that is off as false or not at all. */
    private static boolean isOff(Value resource, String path) {
        return resource.at(path).stream().allMatch(it -> it.isEmpty() || it.equals(new Value.Flag(false)));
    }
}
