package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A restore or a command that replaces or deletes existing data during the apply.
 *
 * @param path the attribute that causes it; empty if the resource is itself a restore
 * @param known false if the attribute is known only after apply
 */
public record Overwrite(String path, boolean restores, boolean known) {
    /** Types, and kinds of Kubernetes. That a snapshot can be restored faster writes over nothing. */
    private static final Pattern RESTORES =
            Pattern.compile("(?i)(?!.*fast_snapshot_restore$).*restore(_?job|_?request|_?task)?$");

    /** Attributes that name the source of a restore, not a retention period. */
    private static final Pattern SOURCE = Pattern.compile(
            "(.+_)?restore_((to_|from_)?(point_in_time|backup|snapshot|time|date|source|latest)(_.+)?|context)|backupdr_backup");

    /** Runs once, as a job does. */
    private static final Pattern POD = Pattern.compile("Pod|kubernetes_pod(_v1)?");

    private static final Value OFF = new Value.Flag(false);

    public static List<Overwrite> in(CheckInput seen, ClassifiedChange one) {
        Effect effect = one.action().effect();
        if (effect != Effect.CREATE && effect != Effect.UPDATE && !effect.isReplace()) {
            return List.of();
        }
        // A replaced resource runs again, even if its text is the same.
        Value before = effect == Effect.UPDATE ? one.action().before().bare() : Value.nothing();
        Value after = one.action().after().bare();
        Optional<String> restore = effect == Effect.UPDATE
                ? source(before, after)
                : Optional.of("")
                        .filter(any -> RESTORES.matcher(Manifests.kind(one.action())
                                        .orElse(one.action().type()))
                                .matches())
                        .filter(any -> !Wipes.isRuledOut(seen, one));
        Optional<String> command =
                runsNow(one) ? DestructiveCommands.first(seen.terms().catalog(), before, after) : Optional.empty();
        return Stream.concat(
                        restore
                                .map(path -> new Overwrite(
                                        path, true, !after.at(path).contains(Value.unknown())))
                                .stream(),
                        command.map(path -> new Overwrite(path, false, true)).stream())
                .toList();
    }

    public String sentence() {
        if (!restores) {
            return "`" + FindingPhrases.place(path) + "` runs during the apply, and drops or empties a data store.";
        }
        if (!known) {
            return "`" + path + "` is known only after apply. If it is set, a backup overwrites the current data.";
        }
        return path.isEmpty()
                ? "restores a backup, overwriting the data at its target."
                : "`" + path + "` is set: a backup overwrites the current data.";
    }

    /** An update restores by an attribute that names the backup. An unknown value counts. */
    private static Optional<String> source(Value before, Value after) {
        return after instanceof Value.Fields(var now)
                ? now.keySet().stream()
                        .filter(name -> SOURCE.matcher(name).matches()
                                && !now.get(name).isEmpty()
                                && !now.get(name).equals(OFF)
                                && !now.get(name).equals(before.at(name).getFirst()))
                        .findFirst()
                : Optional.empty();
    }

    /** What acts by being made. Of a type that no catalog knows, nobody can say that it does not. */
    private static boolean runsNow(ClassifiedChange one) {
        TypeFacts facts = one.facts();
        return !facts.forGenericChecks().known()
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
