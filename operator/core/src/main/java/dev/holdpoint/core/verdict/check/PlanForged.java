package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanOutline;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.core.verdict.planfile.ConfigurationDifference;
import dev.holdpoint.core.verdict.planfile.StateDifference;
import dev.holdpoint.core.verdict.planfile.VariableDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Refuses a plan file whose hidden contents differ from Git and the stored state. The file comes from a pod that ran
 * the change's code, and it is what the apply executes.
 */
final class PlanForged implements Check {
    static final Rule RULE = new Rule(
            "plan-forged",
            Rule.Group.ATTENTION,
            "the plan file is malformed or differs from its JSON rendering; or its configuration or variables"
                    + " differ from Git; or its targets or mode differ from the change; or its state differs from the registered state beyond reported drift; or a change"
                    + " starts from other values than the state has",
            "refuse; ask, high, if a provider upgrade changed how a resource is stored, so that it cannot be"
                    + " compared",
            "The apply executes the plan file, not its rendering, so a harmless review could hide a destructive"
                    + " plan.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        if (seen.contents().isEmpty()) {
            return List.of();
        }
        PlanContents made = seen.contents().get();
        List<Finding> found = new ArrayList<>();
        RepairFindings.forgery(seen, made).ifPresent(why -> found.add(forged("", why)));
        made.outline()
                .contradictedBy(PlanOutline.of(seen.plan()))
                .ifPresent(why -> found.add(forged("", "the plan file is not what was rendered: " + why + ".")));
        seen.source()
                .ifPresentOrElse(
                        source -> source(source, made, seen, found),
                        () -> found.add(RULE.note(Tier.NONE)
                                .saw(Finding.NOT_CHECKED
                                        + "whether the plan file matches the configuration (needs `--head`).")
                                .requester("Give the configuration as well (`--head DIR`).")));
        Map<String, StateResource> registered =
                seen.registered() instanceof StateFacts.At(var state, var established) ? state.held() : Map.of();
        boolean known = !(seen.registered() instanceof StateFacts.Unproven);
        StateDifference difference = new StateDifference(
                seen.plan(), seen.terms().catalog(), registered, made.held(), made.providers(), made.foreign());
        if (known && !RepairFindings.movesUnlisted(seen) && isMadeOn(seen.registered(), made.madeOn())) {
            difference.contradictions().forEach((address, why) -> found.add(forged(address, why)));
            List<String> rewritten = difference.rewritten();
            if (!rewritten.isEmpty()) {
                found.add(
                        RULE.ask(Tier.HIGH)
                                .saw("another version of a provider stores " + FindingPhrases.list(rewritten)
                                        + " in another format, so it cannot be compared with the registered state.")
                                .approvers(
                                        "Ask whether the provider was upgraded on purpose; the next apply stores the new format, which clears this finding."));
            }
        }
        difference.others().forEach((address, why) -> found.add(forged(address, why)));
        return found;
    }

    /** Another state is StateForeign's to refuse; comparing each thing with it would call an accident an attack. */
    private static boolean isMadeOn(StateFacts registered, PriorState made) {
        return !(registered instanceof StateFacts.At(var state, var established))
                || (state.lineage().equals(made.lineage()) && state.serial() == made.serial());
    }

    private static void source(StackSource source, PlanContents made, CheckInput seen, List<Finding> found) {
        if (!source.files().equals(made.configuration())) {
            found.add(forged(
                    "",
                    "the configuration in the plan file is not the one in Git: "
                            + ConfigurationDifference.of(source.files(), made.configuration()) + "."));
        }
        VariableDifference.of(source.variables(), seen.plan().variables()).forEach((name, fit) -> {
            if (fit == VariableDifference.Fit.OTHER) {
                found.add(forged("var." + name, "its value in the plan file is not the one in Git."));
            } else {
                found.add(RULE.ask(Tier.HIGH)
                        .at("var." + name)
                        .saw("its value is computed or too long, so it cannot be compared with the plan file.")
                        .requester("Write the value as a literal."));
            }
        });
    }

    /** Two entries of one name, or another backend, are how a file shows one thing and does another. */
    static Finding unopenable(String reason) {
        return forged("", "the plan file cannot be opened: " + reason + ".");
    }

    private static Finding forged(String address, String saw) {
        return RULE.refuse(Tier.CRITICAL)
                .at(address)
                .saw(saw)
                .platform(
                        "Treat this as an attack until shown otherwise: find out which providers, modules and data sources ran during planning.",
                        "Withdraw the change, and do not plan it again before that.");
    }
}
