package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.dataloss.DestructiveCommands;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Flags changes that keep a resource but overwrite its data. Providers call none of them a deletion, so they are found by name. */
final class Overwritten implements Check {
    static final Rule RULE = new Rule(
            "data-overwritten",
            "a backup is restored over an existing resource; or a program that runs during the apply drops or"
                    + " empties tables, schemas or databases, or deletes folders, disks or objects; or an update deletes"
                    + " columns or volumes",
            "ask, critical",
            "The apply destroys data, although the plan shows only an update or a create.");

    /** Types, and kinds of Kubernetes. That a snapshot can be restored faster writes over nothing. */
    private static final Pattern RESTORES =
            Pattern.compile("(?i)(?!.*fast_snapshot_restore$).*restore(_?job|_?request|_?task)?$");

    /** From what a thing is restored; not for how long it could be. */
    private static final Pattern SOURCE = Pattern.compile(
            "(.+_)?restore_((to_|from_)?(point_in_time|backup|snapshot|time|date|source|latest)(_.+)?|context)|backupdr_backup");

    /** Runs once, as a job does. */
    private static final Pattern POD = Pattern.compile("Pod|kubernetes_pod(_v1)?");

    private static final Value OFF = new Value.Flag(false);

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            Effect effect = one.action().effect();
            boolean made = effect == Effect.CREATE || effect.isReplace();
            if (made || effect == Effect.UPDATE) {
                (made ? restoring(one) : source(one))
                        .map(saw -> restored(one, saw))
                        .ifPresent(found::add);
                ended(seen, one).ifPresent(found::add);
                LoweredProtection.in(one).stream()
                        .filter(LoweredProtection::ofContents)
                        .forEach(lowered -> found.add(emptied(one, lowered.sentence())));
            }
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

    private static Optional<String> restoring(ClassifiedChange one) {
        String type = Manifests.kind(one.action()).orElse(one.action().type());
        return RESTORES.matcher(type).matches()
                ? Optional.of("restores a backup, overwriting the data at its target.")
                : Optional.empty();
    }

    /** An update restores by an attribute that says from what; one that is not known yet counts. */
    private static Optional<String> source(ClassifiedChange one) {
        Value before = one.action().before().bare();
        return one.action().after().bare() instanceof Value.Fields(var now)
                ? now.keySet().stream()
                        .filter(name -> SOURCE.matcher(name).matches()
                                && !now.get(name).isEmpty()
                                && !now.get(name).equals(OFF)
                                && !now.get(name).equals(before.at(name).getFirst()))
                        .findFirst()
                        .map(name -> "`" + name + "` is set: a backup overwrites the current data.")
                : Optional.empty();
    }

    private static Optional<Finding> ended(CheckInput seen, ClassifiedChange one) {
        if (!runsNow(one)) {
            return Optional.empty();
        }
        // What is replaced runs again, whatever it says.
        Value before =
                one.action().effect() == Effect.UPDATE ? one.action().before().bare() : Value.nothing();
        return DestructiveCommands.first(
                        seen.terms().catalog(), before, one.action().after().bare())
                .map(path -> emptied(
                        one,
                        "`" + FindingPhrases.place(path)
                                + "` runs during the apply, and drops or empties a data store."));
    }

    private static Finding emptied(ClassifiedChange one, String saw) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .approvers(
                        "Ask what reads this data, and when it was last written to.",
                        "Take a backup first, and check that it can be restored.");
    }

    /** What acts by being made. Of a type that no catalog knows, nobody can say that it does not. */
    private static boolean runsNow(ClassifiedChange one) {
        TypeFacts facts = one.facts();
        return !facts.known()
                || one.member().isPresent()
                || facts.traits().beyond()
                || POD.matcher(Manifests.kind(one.action()).orElse(one.action().type()))
                        .matches()
                // A database that is there runs what is added to its statements.
                || (one.action().effect() == Effect.UPDATE
                        && facts.traits().acts().containsKey("ddl"))
                || (facts.holds() == Holds.ACTOR
                        && (facts.newVersion()
                                || Manifests.kind(one.action())
                                        .filter("Job"::equals)
                                        .isPresent()));
    }
}
