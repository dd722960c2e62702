package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Names the stacks that an output's new value reaches. Only this stack's signed settings are read, so that all roles agree. */
final class OutputChanged implements Check {
    static final Rule RULE = new Rule(
            "output-changed",
            Rule.Group.ATTENTION,
            "an output changes or is removed, and the stack lists other stacks in `outputConsumers`",
            "note",
            "This plan does not show what the new outputs do to the stacks that read them.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Set<String> consumers = new TreeSet<>(seen.terms().outputConsumers());
        List<String> changed = names(seen, Effect.UPDATE);
        List<String> removed = names(seen, Effect.DELETE);
        if (consumers.isEmpty() || (changed.isEmpty() && removed.isEmpty())) {
            return List.of();
        }
        boolean one = consumers.size() == 1;
        return List.of(RULE.note(Tier.NONE)
                .saw(sentence(changed, "changes", "change") + sentence(removed, "is removed", "are removed")
                        + (one ? "The stack " : "The stacks ") + FindingPhrases.quotedList(consumers)
                        + (one ? " reads" : " read") + " this stack's outputs"
                        + (removed.isEmpty()
                                ? ", and will plan with the new values."
                                : ", and cannot be planned while " + (one ? "it uses" : "they use")
                                        + " a removed one."))
                .approvers("Check whether those stacks use these outputs, and plan them after the apply."));
    }

    private static List<String> names(CheckInput seen, Effect effect) {
        return seen.plan().outputs().stream()
                .filter(it -> it.effect() == effect)
                .map(OutputChange::name)
                .toList();
    }

    private static String sentence(List<String> names, String one, String many) {
        return names.isEmpty()
                ? ""
                : (names.size() == 1 ? "The output " : "The outputs ") + FindingPhrases.quotedList(names) + " "
                        + (names.size() == 1 ? one : many) + ". ";
    }
}
