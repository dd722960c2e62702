package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Manifests;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.List;

/** Flags the loss of resources whose type is not in the catalog. */
final class DestroyOfUnknown implements Check {
    static final Rule RULE = new Rule(
            "destroy-of-unknown",
            "a resource whose type is not in the catalog is destroyed, replaced or removed from the state",
            "ask, high",
            "An unknown resource type may store data that cannot be recreated.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.lost()) {
            if (!one.facts().known() && one.action().effect() == Effect.FORGET) {
                found.add(Destroy.forgotten(RULE.ask(Tier.HIGH).at(one.action()).saw(saw(one))));
            } else if (!one.facts().known()) {
                found.add(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(saw(one))
                        .approvers(
                                "Find out what a " + type(one) + " stores before you decide.",
                                "Ask the platform team to add the type to the policy's `catalog`."));
            }
        }
        return found;
    }

    private static String saw(Weighed one) {
        return Sentences.fate(one.action()) + " The type " + type(one) + " is not in the catalog.";
    }

    /** Of a manifest the kind says what it is. */
    private static String type(Weighed one) {
        return Manifests.kind(one.action())
                .map(kind -> Sentences.quoted(kind) + " (" + one.action().type() + ")")
                .orElse(one.action().type());
    }
}
