package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Flags the loss of resources that store nothing and can be created again. */
final class Destroy implements Check {
    static final Rule RULE = new Rule(
            "destroy",
            Rule.Group.LOST_RESOURCES,
            "any other resource of a known type is destroyed, replaced or removed from the state",
            "ask: high in production, otherwise normal; always normal for a resource that exists only in the"
                    + " state, such as a `null_resource`",
            "It can be created again, but anything that depends on it fails until then.");

    /** Of providers whose things are nowhere but in the state, or in a file of the run: nothing out there ends with them. */
    private static final Pattern STATE_ALONE = Pattern.compile("(terraform|null|time|random|archive)_.+|local_file");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        Tier tier = seen.terms().production() ? Tier.HIGH : Tier.NORMAL;
        for (ClassifiedChange one : seen.lost()) {
            TypeFacts facts = one.facts();
            if (facts.known() && !facts.holds().stateful() && facts.protects().isEmpty()) {
                FindingDraft draft = RULE.ask(
                                STATE_ALONE.matcher(one.action().type()).matches() ? Tier.NORMAL : tier)
                        .at(one.action());
                found.add(
                        one.action().effect() == Effect.FORGET
                                ? forgotten(draft.saw(FindingPhrases.fate(one.action())))
                                : destroyed(draft, one));
            }
        }
        return found;
    }

    private static Finding destroyed(FindingDraft draft, ClassifiedChange one) {
        String restore = one.facts().restore().isEmpty()
                ? ""
                : " Recovery: " + one.facts().restore() + ".";
        return draft.saw(FindingPhrases.fate(one.action()) + restore)
                .approvers(
                        "Ask what uses it, and what happens while it is gone.",
                        one.member().isPresent()
                                ? TemplateFindings.KEEP_ID
                                : "If it was only renamed, ask for a `moved` block instead.");
    }

    static Finding forgotten(FindingDraft draft) {
        return draft.because("Later plans no longer show or change it.")
                .approvers("Ask who will manage it, and who deletes it when it is no longer needed.");
    }
}
