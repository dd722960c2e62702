package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Refuses plans made on another state than the stack's registered one. */
final class StateForeign implements Check {
    static final Rule RULE = new Rule(
            "state-foreign",
            Rule.Group.ATTENTION,
            "the plan was made on a state with another lineage or serial than the registered one, or on a state"
                    + " although none is registered; without the plan file this is not checked",
            "refuse",
            "A foreign or outdated state points at resources that others run, and its plan would destroy or"
                    + " overwrite them.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return switch (seen.registered()) {
            case StateFacts.Unproven u -> List.of();
            case StateFacts.None none -> {
                boolean made = seen.madeOn()
                        .filter(state -> !state.lineage().isEmpty())
                        .isPresent();
                // The engines put imported resources into the prior state, even in a new stack's first plan.
                Set<String> imported = seen.plan().actions().stream()
                        .filter(action -> action.importing() && !none.established())
                        .map(PlannedAction::address)
                        .collect(Collectors.toSet());
                yield imported.containsAll(seen.plan().prior()) && !made ? List.of() : List.of(unregistered(seen));
            }
            case StateFacts.At at ->
                seen.madeOn().map(made -> compare(at, made)).orElseGet(() -> List.of(unproven()));
        };
    }

    private static List<Finding> compare(StateFacts.At at, PriorState made) {
        if (!made.lineage().equals(at.state().lineage())) {
            return List.of(refuse(
                    made.lineage().isEmpty()
                            ? "the plan was made on no state; serial "
                                    + at.state().serial() + " is registered."
                            : "the plan's state has another lineage than the registered one."));
        }
        if (made.serial() != at.state().serial()) {
            return List.of(refuse("the plan was made on serial " + made.serial() + "; registered is serial "
                    + at.state().serial() + "."));
        }
        return List.of();
    }

    private static Finding unregistered(CheckInput seen) {
        return refuse("the plan was made on a state with " + seen.plan().prior().size()
                + " resources, but no state is registered for this stack.");
    }

    private static Finding refuse(String saw) {
        return RULE.refuse(Tier.CRITICAL)
                .saw(saw)
                .requester(
                        "Do not use state files from archives, other machines or other checkouts.",
                        "Plan through Holdpoint: it serves the registered state to the run.",
                        "If the other state is the right one, ask the platform team to import or restore it; that is a"
                                + " change of its own.");
    }

    private static Finding unproven() {
        return RULE.note(Tier.NONE)
                .saw(Finding.NOT_CHECKED + "the lineage and serial of the plan's state (needs `--plan-file`).")
                .requester("Give the plan file as well (`--plan-file FILE`). In the cluster this is always checked.");
    }
}
