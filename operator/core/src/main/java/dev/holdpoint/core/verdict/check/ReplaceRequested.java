package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.Optional;

/** Compares {@code spec.replace} with the plan. The engine accepts an address that matches nothing, at most with a warning. */
final class ReplaceRequested implements Check {
    static final Rule RULE = new Rule(
            "replace-requested",
            Rule.Group.ATTENTION,
            "the change names a resource in `spec.replace`",
            "note if the plan replaces or creates it; otherwise refuse. All other rules judge the replacement as usual",
            "A requested replacement shows in no edit of the configuration.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.intent().map(Intent::replace).orElse(List.of()).stream()
                .map(address -> finding(address, seen.plan().actions()))
                .toList();
    }

    private static Finding finding(String address, List<PlannedAction> actions) {
        Optional<PlannedAction> planned = actions.stream()
                .filter(action -> action.address().equals(address) && action.effect() != Effect.DEPOSED_DELETE)
                .findFirst();
        if (planned.isEmpty()) {
            return unmatched(address, actions);
        }
        PlannedAction action = planned.get();
        if (action.effect().isReplace()) {
            return RULE.note(Tier.NONE)
                    .at(action)
                    .saw("the change requests this replacement.")
                    .approvers("Check that the requester's reasoning explains it.");
        }
        if (action.effect() == Effect.CREATE) {
            // A failed apply may have destroyed it; the same request must then be able to finish the work.
            return RULE.note(Tier.NONE)
                    .at(action)
                    .saw("the change requests its replacement, but it does not exist and will be created.")
                    .approvers("Check that it is expected to be missing, as after a failed apply.");
        }
        return RULE.refuse(Tier.NORMAL)
                .at(action)
                .saw("the change requests its replacement, but the plan does not replace it. "
                        + FindingPhrases.fate(action))
                .because("The plan does not do what was requested.")
                .requester("Plan again without this address, or keep the resource in the configuration.");
    }

    private static Finding unmatched(String address, List<PlannedAction> actions) {
        String resource = Address.configured(address);
        List<String> instances = actions.stream()
                .filter(action -> Address.configured(action.address()).equals(resource)
                        || action.previousAddress().filter(address::equals).isPresent())
                .map(PlannedAction::address)
                .distinct()
                .toList();
        return RULE.refuse(Tier.NORMAL)
                .at(address)
                .saw("the change requests its replacement, but the plan has no resource instance at this address."
                        + (instances.isEmpty() ? "" : " Similar addresses: " + FindingPhrases.list(instances) + "."))
                .because("The plan does not do what was requested.")
                .requester("Request it again with the full address, including modules and the count or for_each key.");
    }
}
