package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Raises the tier of plans that are too large to review with care. */
final class Large implements Check {
    static final Rule RULE = new Rule(
            "large",
            Rule.Group.ATTENTION,
            "more than 60 resources change; resources that only get the same new labels count as one",
            "ask, one tier up",
            "A dangerous line is easy to miss in a plan this large.");

    private static final int SITTING = 60;

    private static final Pattern LABEL =
            Pattern.compile("(tags|tags_all|labels|effective_labels|terraform_labels)[.].*");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        int many = seen.classified().size();
        return many <= SITTING || differing(seen) <= SITTING
                ? List.of()
                : List.of(RULE.ask(Ordinary.above(Ordinary.tier(seen)))
                        .saw(many + " resources change at once.")
                        .approvers(
                                "Ask for several smaller changes: they are faster to review and can be reverted separately.",
                                "If it must be one change, divide the resources among the reviewers."));
    }

    /** A default label that reaches three hundred things is read once. */
    private static long differing(CheckInput seen) {
        Set<Value> labelled = new HashSet<>();
        long others = 0;
        for (ClassifiedChange one : seen.classified()) {
            PlannedAction action = one.action();
            List<Difference> changes =
                    action.effect() == Effect.UPDATE ? Difference.between(action.before(), action.after()) : List.of();
            if (!changes.isEmpty() && changes.stream().allMatch(Large::isLabel)) {
                labelled.add(new Value.Many(changes.stream()
                        .flatMap(change -> Stream.of(new Value.Text(change.path()), change.after()))
                        .toList()));
            } else {
                others++;
            }
        }
        return others + labelled.size();
    }

    /** A label that goes or changes may be the one by which backups, firewalls and permissions find the thing. */
    private static boolean isLabel(Difference change) {
        return LABEL.matcher(change.path()).matches()
                && change.before() instanceof Value.Null
                && change.after().plain().isPresent();
    }
}
