package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Names the effects that undo a failed or targeted apply, whose edits are in the cloud but not on the base branch. */
final class PartlyApplied implements Check {
    static final Rule RULE = new Rule(
            "partly-applied",
            Rule.Group.ATTENTION,
            "since the stack's last full apply, another change was applied in part, and this plan destroys resources that it created, creates those that it destroyed, or changes the same ones",
            "ask, high, with `maintenance`; otherwise note. Such a plan is never auto-approved",
            "The other change's edits were not merged, so any plan without them undoes its work.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (EarlierOrders.Unfinished earlier : seen.background().orders().unfinished()) {
            List<String> undone = undone(seen, earlier.effects(), earlier.continued());
            if (!undone.isEmpty()) {
                String pull = earlier.effects().of(OrderEffects.Kind.PULL_REQUEST).stream()
                        .map(number -> " (pull request " + number + ")")
                        .collect(Collectors.joining());
                found.add((seen.terms().maintenance() ? RULE.ask(Tier.HIGH) : RULE.note(Tier.NONE))
                        .saw("the change " + earlier.change() + pull
                                + " was applied in part, and not merged. These effects undo or overwrite its work: "
                                + FindingPhrases.list(undone) + ".")
                        .approvers(
                                "To keep that work, finish the other change first; this one is then planned again.",
                                "Approve only if that work should be undone."));
            }
        }
        return found;
    }

    /** Whether the action removes a resource that an unfinished apply created. */
    static boolean removesLeftover(CheckInput seen, PlannedAction action) {
        return action.effect().isLoss()
                && !action.effect().isReplace()
                && seen.background().orders().unfinished().stream()
                        .anyMatch(it -> it.effects()
                                .of(OrderEffects.Kind.CREATE)
                                .contains(Address.configured(action.address())));
    }

    /** The effects of the plan that undo or overwrite those of an earlier one. */
    static List<String> undone(CheckInput seen, OrderEffects earlier, boolean continued) {
        return seen.plan().effective().stream()
                .filter(action -> undoes(action, earlier, continued))
                .map(action -> action.address() + " (" + action.effect().word() + ")")
                .toList();
    }

    private static boolean undoes(PlannedAction action, OrderEffects earlier, boolean continued) {
        Predicate<OrderEffects.Kind> planned = kind -> earlier.has(kind, action.address());
        // A retry repeats the effects that are left.
        return switch (action.effect()) {
            case DELETE, FORGET ->
                planned.test(OrderEffects.Kind.CREATE) && !(continued && planned.test(OrderEffects.Kind.DELETE));
            case CREATE ->
                planned.test(OrderEffects.Kind.DELETE) && !(continued && planned.test(OrderEffects.Kind.CREATE));
            case UPDATE, REPLACE_DESTROY_FIRST, REPLACE_CREATE_FIRST ->
                planned.test(OrderEffects.Kind.UPDATE) && !continued;
            case DEPOSED_DELETE, IMPORT, MOVE, READ, OPEN, NOOP, RUN, UNKNOWN -> false;
        };
    }
}
