package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import java.util.ArrayList;
import java.util.List;

/** Flags the loss of resources whose type is not in the catalog. */
final class DestroyOfUnknown implements Check {
    static final Rule RULE = new Rule(
            "destroy-of-unknown",
            Rule.Group.LOST_RESOURCES,
            "a resource whose type is not in the catalog is destroyed, replaced or removed from the state",
            "ask, high",
            "An unknown resource type may store data that cannot be recreated.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.lost()) {
            if (!one.facts().known() && one.action().effect() == Effect.FORGET) {
                found.add(Destroy.forgotten(RULE.ask(Tier.HIGH).at(one.action()).saw(saw(one))));
            } else if (!one.facts().known()) {
                found.add(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(saw(one))
                        .approvers(
                                "Find out what a " + type(one) + " stores before you decide.",
                                one.facts().awaitsEdition()
                                        ? "Ask the platform team to sign `edition: "
                                                + one.facts().edition()
                                                + "` in the policy, from which the catalog lists this type."
                                        : "Ask the platform team to add the type to the policy's `catalog`."));
            }
        }
        return found;
    }

    private static String saw(ClassifiedChange one) {
        return FindingPhrases.fate(one.action()) + " The type " + type(one) + " is not in the catalog.";
    }

    /** Of a manifest the kind says what it is. */
    private static String type(ClassifiedChange one) {
        return Manifests.kind(one.action())
                .map(kind -> FindingPhrases.quoted(kind) + " (" + one.action().type() + ")")
                .orElse(one.action().type());
    }
}
