package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a resource's backup that outlives it: people signed for it when they lifted the guard, and this plan does not
 * touch it.
 */
final class KeptCopy {

    private KeptCopy() {}

    /** The newest, where several guards cover the thing; empty where there is none that counts. */
    static Optional<TestedBackup> of(CheckInput seen, ClassifiedChange one) {
        return among(new LiftMatches(seen, one).all(), seen, one);
    }

    static Optional<TestedBackup> among(Stream<GuardExemption> lifts, CheckInput seen, ClassifiedChange one) {
        return lifts.flatMap(lifted -> lifted.backup().stream())
                .filter(backup -> !TestedBackup.isAutomatic(backup.copy()))
                .filter(backup -> Stream.concat(Stream.of(one), seen.classified().stream())
                        .noneMatch(other -> touches(other, one, backup.copy())))
                .max(Comparator.comparing(TestedBackup::taken).thenComparing(TestedBackup::copy));
    }

    /**
     * A copy that lies in the thing goes with it. One that this plan changes in any way, or whose place it changes or writes
     * to, may be another one afterwards. A snapshot may be called after its database, and a subnet group as well.
     */
    private static boolean touches(ClassifiedChange other, ClassifiedChange one, String copy) {
        boolean itself = other.action().address().equals(one.action().address());
        boolean holds = !other.facts().known() || other.facts().holds().stateful();
        return Stream.of(other.action().before(), other.action().after())
                .flatMap(values -> ReferenceTarget.names(other.facts())
                        .flatMap(name -> values.bare().at(name).getFirst().plain().stream()))
                .filter(name -> !name.isEmpty())
                .anyMatch(name -> copy.equals(name)
                        || TestedBackup.isIn(copy, name)
                        || (!itself && holds && (copy.endsWith(":" + name) || copy.endsWith("/" + name))));
    }

    static String sentence(TestedBackup copy) {
        return "A backup was taken at " + copy.taken() + " (`" + copy.copy() + "`), and its restore test is signed.";
    }
}
