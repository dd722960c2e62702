package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Held;
import dev.holdpoint.core.plan.Outline;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.scan.StackSource;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.difference.ConfigurationDifference;
import dev.holdpoint.core.verdict.difference.StateDifference;
import dev.holdpoint.core.verdict.difference.VariableDifference;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Registered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A plan file comes from a pod in which code of the change ran, and it is what apply executes. So all of it that its
 * rendering does not show must be what Git and the registered state say.
 */
final class PlanForged implements Check {
    static final Rule RULE = new Rule(
            "plan-forged",
            "the plan file is not built as an engine builds it, or does something else than its rendering says, or holds another configuration or other variables than Git has, or another state than the registered one beyond what the"
                    + " refresh reports as changed outside; or a change names another thing than the state does",
            "refuse; ask, high, where a provider rewrote how it stores a thing, so that it cannot be compared",
            "Apply does what stands in the file, not what its rendering shows: this is how a harmless review destroys something"
                    + " else.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        if (seen.contents().isEmpty()) {
            return List.of();
        }
        PlanContents made = seen.contents().get();
        List<Finding> found = new ArrayList<>();
        made.outline()
                .contradictedBy(Outline.of(seen.plan()))
                .ifPresent(why -> found.add(forged("", "the plan file is not what was rendered: " + why + ".")));
        seen.source()
                .ifPresentOrElse(
                        source -> source(source, made, seen, found),
                        () -> found.add(RULE.note(Tier.NONE)
                                .saw(Finding.NOT_CHECKED
                                        + "whether the plan file matches the configuration (needs `--head`).")
                                .requester("Give the configuration as well (`--head DIR`).")));
        Map<String, Held> registered =
                seen.registered() instanceof Registered.At(var state, var established) ? state.held() : Map.of();
        boolean known = !(seen.registered() instanceof Registered.Unproven);
        StateDifference difference = new StateDifference(
                seen.plan(), seen.terms().catalog(), registered, made.held(), made.providers(), made.foreign());
        if (known && isMadeOn(seen.registered(), made.madeOn())) {
            difference.contradictions().forEach((address, why) -> found.add(forged(address, why)));
            List<String> rewritten = difference.rewritten();
            if (!rewritten.isEmpty()) {
                found.add(RULE.ask(Tier.HIGH)
                        .saw("another version of a provider stores " + Sentences.list(rewritten)
                                + " in another form, so it cannot be compared with the registered state.")
                        .approvers(
                                "Ask whether the provider was upgraded on purpose; the next apply stores the new form, and this"
                                        + " does not come again."));
            }
        }
        difference.others().forEach((address, why) -> found.add(forged(address, why)));
        return found;
    }

    /** Another state is StateForeign's to refuse; comparing each thing with it would call an accident an attack. */
    private static boolean isMadeOn(Registered registered, PriorState made) {
        return !(registered instanceof Registered.At(var state, var established))
                || (state.lineage().equals(made.lineage()) && state.serial() == made.serial());
    }

    private static void source(StackSource source, PlanContents made, Case seen, List<Finding> found) {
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
                        .saw("its value is calculated, or too long, so the plan file's cannot be compared with it.")
                        .requester("Write the value out."));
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
                        "Treat it as an attack until you know better: find out what ran while the plan was made (providers, modules,"
                                + " data sources of this change).",
                        "Do not plan this change again before that; withdraw it.");
    }
}
