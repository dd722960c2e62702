package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Phrase;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.difference.Leaves;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Manifests;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The thing stays, and what was in it is gone. By names, since each provider calls it otherwise and none calls it a deletion. */
final class Overwritten implements Check {
    static final Rule RULE = new Rule(
            "data-overwritten",
            "a backup is restored over something that is there: an update says from what, or a thing is made whose only work is"
                    + " to restore; or a program that runs with the apply drops or empties tables, schemas or databases",
            "ask, critical",
            "What was written since is gone as soon as this is applied, and the plan calls it an update or something new.");

    /** Types, and kinds of Kubernetes. That a snapshot can be restored faster writes over nothing. */
    private static final Pattern RESTORES =
            Pattern.compile("(?i)(?!.*fast_snapshot_restore$).*restore(_?job|_?request|_?task)?$");

    /** From what a thing is restored; not for how long it could be. */
    private static final Pattern SOURCE = Pattern.compile(
            "(.+_)?restore_((to_|from_)?(point_in_time|backup|snapshot|time|date|source|latest)(_.+)?|context)|backupdr_backup");

    /** Attributes whose text is run; not the one that is for taking it back. */
    private static final Pattern RUN =
            Pattern.compile("(?i)(^|\\.)((create_)?sql|execute|query(_list)?|queries|statements?|ddl|commands?"
                    + "|args|arguments|(sql_)?script(_content)?|input)(\\.\\d+)*$");

    private static final Value OFF = new Value.Flag(false);

    private static final List<String> ENDS =
            List.of("*drop table *", "*drop schema *", "*drop database *", "*drop keyspace *", "*truncate table *");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.arriving()) {
            Effect effect = one.action().effect();
            boolean made = effect == Effect.CREATE || effect.isReplace();
            if (made || effect == Effect.UPDATE) {
                (made ? restoring(one) : source(one))
                        .map(saw -> restored(one, saw))
                        .ifPresent(found::add);
                ended(seen, one).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Finding restored(Weighed one, String saw) {
        return RULE.ask(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .approvers(
                        "Ask what was written since that copy was made, and have a backup of today made first.",
                        "Have it restored into a new thing beside this one, compare, and only then switch over.");
    }

    private static Optional<String> restoring(Weighed one) {
        String type = Manifests.kind(one.action()).orElse(one.action().type());
        return RESTORES.matcher(type).matches()
                ? Optional.of("it is made to restore a copy, over whatever stands where it is restored to.")
                : Optional.empty();
    }

    /** An update restores by an attribute that says from what; one that is not known yet counts. */
    private static Optional<String> source(Weighed one) {
        Value before = one.action().before().bare();
        return one.action().after().bare() instanceof Value.Fields(var now)
                ? now.keySet().stream()
                        .filter(name -> SOURCE.matcher(name).matches()
                                && !now.get(name).isEmpty()
                                && !now.get(name).equals(OFF)
                                && !now.get(name).equals(before.at(name).getFirst()))
                        .findFirst()
                        .map(name -> "`" + name + "` is set: a copy is written over what is there.")
                : Optional.empty();
    }

    private static Optional<Finding> ended(Case seen, Weighed one) {
        if (!runsNow(one)) {
            return Optional.empty();
        }
        Catalog catalog = seen.terms().catalog();
        // What is replaced runs again, whatever it says.
        Set<Value> old = new HashSet<>(
                one.action().effect() == Effect.UPDATE
                        ? Leaves.of(one.action().before().bare(), catalog).values()
                        : List.of());
        return Leaves.of(one.action().after().bare(), catalog).entrySet().stream()
                .filter(leaf -> RUN.matcher(leaf.getKey()).find() && !old.contains(leaf.getValue()))
                .filter(leaf ->
                        leaf.getValue().plain().filter(Overwritten::ends).isPresent())
                .findFirst()
                .map(leaf -> RULE.ask(Tier.CRITICAL)
                        .at(one.action())
                        .saw("`" + Sentences.place(leaf.getKey())
                                + "` runs with the apply, and drops or empties what holds data.")
                        .approvers(
                                "Ask what reads these tables, and when they were last written to.",
                                "Have a backup made first, and ask how it is brought back."));
    }

    private static boolean ends(String text) {
        Phrase words = Phrase.of(text + " ");
        return ENDS.stream().anyMatch(words::matches)
                || (words.matches("*delete from *") && !words.matches("* where *"));
    }

    /** What acts by being made. Of a type that no catalog knows, nobody can say that it does not. */
    private static boolean runsNow(Weighed one) {
        TypeFacts facts = one.facts();
        return !facts.known()
                || facts.traits().beyond()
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
