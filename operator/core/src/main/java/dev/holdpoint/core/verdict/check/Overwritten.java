package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.dataloss.Overwrite;
import dev.holdpoint.core.verdict.dataloss.Wipes;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;

/** Flags changes that keep a resource but overwrite its data. Providers call none of them a deletion, so they are found by name. */
final class Overwritten implements Check {
    static final Rule RULE = new Rule(
            "data-overwritten",
            Rule.Group.REMOVED_CONTENT,
            "a backup is restored over an existing resource; or a program that runs during the apply drops or"
                    + " empties tables, schemas or databases, or deletes folders, disks or objects; or an update deletes"
                    + " columns, volumes or a database; or a job, a link or a `Complete` deployment wipes another resource of the stack",
            "ask, critical",
            "The apply destroys data, although the plan shows only an update or a create.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            List<Wipes.Victim> victims = Wipes.inStack(seen, one);
            victims.forEach(it -> found.add(emptied(
                    one, "Affects " + it.resource().action().address() + ". The plan would " + it.harm() + ".")));
            Overwrite.in(seen, one).stream()
                    .filter(it -> victims.isEmpty() || !it.restores())
                    .forEach(it ->
                            found.add(it.restores() ? restored(one, it.sentence()) : emptied(one, it.sentence())));
            LoweredProtection.in(one).stream()
                    .filter(LoweredProtection::ofContents)
                    .forEach(lowered -> found.add(emptied(one, lowered.sentence())));
        }
        return found;
    }

    private static Finding restored(ClassifiedChange one, String saw) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .approvers(
                        "Ask what was written since that backup, and take a new backup first.",
                        "Prefer restoring into a new resource, comparing, and then switching over.");
    }

    private static Finding emptied(ClassifiedChange one, String saw) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .approvers(
                        "Ask what reads this data, and when it was last written to.",
                        "Take a backup first, and check that it can be restored.");
    }
}
