package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Names the resource types that get only generic checks. */
final class TypeUnknown implements Check {
    static final Rule RULE = new Rule(
            "type-unknown",
            Rule.Group.ATTENTION,
            "a resource whose type is not in the catalog is created or updated",
            "note; creating one needs at least tier normal",
            "Unknown resource types get only generic checks.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Set<String> types = new TreeSet<>();
        boolean listed = true;
        for (ClassifiedChange one : seen.classified()) {
            boolean made = one.judgedAs() == Effect.CREATE || one.judgedAs() == Effect.UPDATE;
            if (made && one.action().managed() && !one.facts().known()) {
                types.add(one.action().type());
                listed &= one.facts().awaitsEdition();
            }
        }
        return types.isEmpty()
                ? List.of()
                : List.of(RULE.note(Tier.NONE)
                        .saw(Finding.NOT_CHECKED + "risks specific to " + FindingPhrases.list(types)
                                + " (not in the catalog).")
                        .platform(
                                listed
                                        ? "Sign the latest `edition` in the policy, in which the catalog lists these types."
                                        : "Add the types to the policy's `catalog`, with what they store."));
    }
}
