package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import java.util.List;
import java.util.stream.Stream;

/** Flags a plan that acts on a block which a take-in touched. A configuration with all outside edits leaves those blocks alone. */
final class EmergencyUndone implements Check {
    static final Rule RULE = new Rule(
            "emergency-undone",
            Rule.Group.UNDONE_WORK,
            "since the stack's last full apply, a take-in added, changed or removed a resource or an output, and this plan acts on its block",
            "ask, high, on any pull request and after `holdpoint resume` too",
            "Somebody applied edits outside Holdpoint, and a plan that lacks them undoes them.");

    static final String DO_NOT_DECLARE =
            "Do not declare these effects or work around them: the plan undoes an emergency change. Follow the steps of `emergency-undone`.";

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return undone(seen).stream()
                .map(
                        takeIn -> RULE.ask(Tier.HIGH)
                                .saw("this plan " + (takeIn.listsChangedBlocks() ? "undoes or overwrites" : "may undo")
                                        + " the emergency change from " + takeIn.words() + ": "
                                        + FindingPhrases.list(effects(seen, takeIn)) + ".")
                                .requester(
                                        keep(seen),
                                        "Only people can decide to undo an emergency change. Approvers should first ask the person who made it."))
                .toList();
    }

    /** The take-ins on whose blocks the plan acts. */
    static List<OutsideWrite> undone(CheckInput seen) {
        return takeIns(seen).stream().filter(it -> !effects(seen, it).isEmpty()).toList();
    }

    static List<OutsideWrite> takeIns(CheckInput seen) {
        return seen.background().orders().outside().stream()
                .filter(it -> it.status() == OutsideWrite.Status.TAKEN_IN)
                .toList();
    }

    private static List<String> effects(CheckInput seen, OutsideWrite takeIn) {
        return Stream.concat(
                        seen.plan().effective().stream()
                                .filter(action -> actsOn(action, takeIn))
                                .map(action -> action.address() + " ("
                                        + action.effect().word() + ")"),
                        seen.plan().outputs().stream()
                                .filter(output -> takeIn.touched("output." + output.name()))
                                .map(output -> "output." + output.name() + " ("
                                        + output.effect().word() + ")"))
                .toList();
    }

    private static boolean actsOn(PlannedAction action, OutsideWrite takeIn) {
        return takeIn.touched(action.address())
                || takeIn.touched(action.stateAddress())
                || (!takeIn.listsChangedBlocks()
                        && (action.effect() == Effect.UPDATE || action.effect().isReplace()));
    }

    private static String keep(CheckInput seen) {
        List<OutsideWrite> takeIns = takeIns(seen);
        List<String> pulls = takeIns.stream()
                .flatMap(it -> it.pullRequest().stream())
                .distinct()
                .map(number -> "pull request " + number)
                .toList();
        if (pulls.isEmpty()) {
            return "To keep it, add the edits that were applied outside Holdpoint to this change. The person who requested the take-in has them.";
        }
        return takeIns.size() == 1
                ? "To keep it, " + pulls.getFirst()
                        + " must have every commit of the emergency, and must be applied first."
                        + " If this is that pull request, add the missing edits to it. Otherwise wait until it is merged."
                : "Several emergencies are open, and a plan that lacks one undoes it. To keep them, put the edits of all of them into "
                        + String.join(" or ", pulls) + ", and have that applied first.";
    }
}
