package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ResourceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Detects a renamed block, the most common reason that an agent's plan destroys something. */
final class LooksRenamed implements Check {
    static final Rule RULE = new Rule(
            "looks-renamed",
            Rule.Group.ATTENTION,
            "a resource is destroyed, and one of the same type with the same identity is created",
            "note, with the `moved` block to write",
            "Renaming a block without a `moved` block destroys the resource and creates an empty one.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Map<Value, ClassifiedChange> created = new HashMap<>();
        for (ClassifiedChange one : seen.classified()) {
            if (one.action().effect() == Effect.CREATE && one.member().isEmpty()) {
                ResourceName.of(one, one.action().after()).ifPresent(name -> created.putIfAbsent(name, one));
            }
        }
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange gone : seen.lost()) {
            if (gone.action().effect() == Effect.DELETE && gone.member().isEmpty()) {
                ResourceName.of(gone, gone.action().before())
                        .map(created::get)
                        .ifPresent(made -> found.add(finding(gone, made)));
            }
        }
        return found;
    }

    private static Finding finding(ClassifiedChange gone, ClassifiedChange made) {
        return RULE.note(Tier.NONE)
                .at(gone.action())
                .saw("the same " + gone.action().type() + " is created at "
                        + made.action().address() + "; it looks renamed.")
                .requester("Add `moved { from = " + gone.action().address() + " to = "
                        + made.action().address()
                        + " }`, with each argument on its own line. Then nothing is destroyed.");
    }
}
