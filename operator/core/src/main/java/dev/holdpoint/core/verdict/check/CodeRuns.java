package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Program;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.Edition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Flags programs that the plan would run. A program can do anything that its environment allows, and no plan shows
 * what.
 */
final class CodeRuns implements Check {
    static final Rule RULE = new Rule(
            "code-runs",
            Rule.Group.ATTENTION,
            "a resource with a provisioner changes, a data source such as `external` runs a program, or an action"
                    + " is invoked",
            "refuse; ask, high, if the stack's `permits` allows it; from edition 2, a note for a data source that is read"
                    + " during the plan while all capabilities are as in the baseline",
            "A plan does not show what a program does.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        Set<String> moving = new HashSet<>();
        seen.plan().actions().stream()
                .filter(action -> !action.effect().isIdle())
                .forEach(action -> moving.add(Address.configured(action.address())));
        List<Finding> found = new ArrayList<>();
        for (Program program : seen.plan().programs()) {
            switch (program.kind()) {
                case EXTERNAL -> found.add(isReviewedAndRead(seen, program) ? note(program) : finding(seen, program));
                case PROVISIONER -> {
                    if (moving.contains(program.address())) {
                        found.add(finding(seen, program));
                    }
                }
                case ACTION -> {} // judged where it is invoked
            }
        }
        for (PlannedAction action : seen.plan().actions()) {
            if (action.effect() == Effect.RUN) {
                found.add(finding(seen, new Program(action.address(), Program.Kind.ACTION, action.type())));
            }
        }
        return found;
    }

    /** A read that the plan defers runs during the apply, with the role that can write. */
    private static boolean isReviewedAndRead(CheckInput seen, Program program) {
        return seen.terms().edition().includes(Edition.SECOND)
                && seen.terms().permits().external()
                && seen.scan().contains(ScanFinding.BASELINE_UNCHANGED)
                && seen.plan().actions().stream()
                        .noneMatch(action -> action.effect() == Effect.READ
                                && Address.configured(action.address()).equals(program.address()));
    }

    private static Finding note(Program program) {
        return RULE.note(Tier.NONE)
                .at(program.address())
                .saw("the data source `" + program.name()
                        + "` runs a local program during the plan, with the same files and inputs as in the baseline.")
                .approvers("Check the values that the plan takes from it.");
    }

    private static Finding finding(CheckInput seen, Program program) {
        boolean permitted = program.kind() == Program.Kind.EXTERNAL
                ? seen.terms().permits().external()
                : seen.terms().permits().provisioners();
        String saw = switch (program.kind()) {
            case PROVISIONER ->
                "the provisioner " + FindingPhrases.quoted(program.name()) + " would run when it changes.";
            case EXTERNAL -> "the data source `" + program.name() + "` runs a local program whenever a plan is made.";
            case ACTION -> "the action " + FindingPhrases.quoted(program.name()) + " would be invoked.";
        };
        return permitted
                ? RULE.ask(Tier.HIGH)
                        .at(program.address())
                        .saw(saw)
                        .approvers("Read the program itself in the change; the plan does not show what it does.")
                : RULE.refuse(Tier.HIGH)
                        .at(program.address())
                        .saw(saw + " This stack does not permit it.")
                        .requester(
                                "Use a provider's resource or data source instead, or do the work in the image or pipeline that builds the resource.",
                                "If there is no other way, ask the platform team to set `permits` in the stack.");
    }
}
