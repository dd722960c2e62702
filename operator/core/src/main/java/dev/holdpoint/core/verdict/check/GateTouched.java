package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.Guard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Flags changes to the infrastructure that Holdpoint itself depends on. */
final class GateTouched implements Check {
    static final Rule RULE = new Rule(
            "gate-touched",
            Rule.Group.ATTENTION,
            "a resource changes that the stack lists in `spec.gate` (Holdpoint's own state storage, backups, keys"
                    + " and roles), or one that belongs to such a resource, such as a bucket's policy",
            "ask, critical",
            "Anyone who can change Holdpoint's state storage, keys or roles can bypass it afterwards.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        Map<String, Set<Value>> names = names(seen);
        for (ClassifiedChange one : seen.classified()) {
            Effect effect = one.action().effect();
            if (one.action().managed() && !effect.isIdle() && (isNamed(seen, one.action()) || belongs(one, names))) {
                found.add(RULE.ask(Tier.CRITICAL)
                        .at(one.action())
                        .saw(FindingPhrases.fate(one.action()) + " Holdpoint itself depends on it.")
                        .approvers(
                                "Check that Holdpoint, and only Holdpoint, can still read states, backups and keys.",
                                "Ask for this to be a change of its own, so that it gets full attention."));
            }
        }
        return found;
    }

    /** Under its new address or the one it had. */
    private static boolean isNamed(CheckInput seen, PlannedAction action) {
        return seen.terms().gate().stream()
                .anyMatch(pattern -> Guard.fitsAddress(pattern, action.address())
                        || action.previousAddress()
                                .filter(old -> Guard.fitsAddress(pattern, old))
                                .isPresent());
    }

    /** Type of what the gate lives on → all that others may call such a thing by. */
    private static Map<String, Set<Value>> names(CheckInput seen) {
        Map<String, Set<Value>> names = new HashMap<>();
        for (PlannedAction action : seen.terms().gate().isEmpty()
                ? List.<PlannedAction>of()
                : seen.plan().actions()) {
            if (action.managed() && isNamed(seen, action)) {
                Set<Value> called = names.computeIfAbsent(action.type(), type -> new HashSet<>());
                for (String name : List.of("id", "arn", "name", "self_link")) {
                    action.before().bare().at(name).stream()
                            .filter(value -> value.plain().isPresent())
                            .forEach(called::add);
                }
            }
        }
        return names;
    }

    /** Providers name the parts of a thing after its type: {@code aws_s3_bucket_policy}. */
    private static boolean belongs(ClassifiedChange one, Map<String, Set<Value>> names) {
        PlannedAction action = one.action();
        return names.entrySet().stream()
                .filter(resource -> action.type().startsWith(resource.getKey() + "_"))
                .anyMatch(resource -> List.of(action.before(), action.after()).stream()
                        .filter(Value.Fields.class::isInstance)
                        .flatMap(side -> ((Value.Fields) side).entries().values().stream())
                        .anyMatch(value -> resource.getValue().contains(value.bare())));
    }
}
