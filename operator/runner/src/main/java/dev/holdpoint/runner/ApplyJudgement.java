package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.state.StateStore;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Determines an apply's outcome from the event stream, the state's serial and the requests to the state backend. The
 * exit code is not enough: 1 can mean nothing done, half done, or all done with a failed unlock.
 */
final class ApplyJudgement {
    /** The same words in both engines; every change was made and every state stored before it is said. */
    private static final String UNLOCK_FAILED = "Error releasing the state lock";

    private ApplyJudgement() {}

    /** What became of a state in a file. */
    enum LeftBehind {
        /** There is no such file. */
        NOTHING,
        /** It is the stack's current state now. */
        STORED,
        /** Custody does not have it as the current one, but as a candidate. */
        NOT_STORED,
        /** The same, because the engine did not say that it left one: a resource in the configuration may have written it. */
        UNANNOUNCED,
        /** The same, because it is larger than a state may be. */
        TOO_LARGE,
        /** Nobody has it: it is too large even for a candidate. */
        LOST,
        /** Nobody has it, and nobody knows what it says: its file is there and cannot be read. */
        UNREADABLE;

        private boolean isInItsPlace() {
            return this == NOTHING || this == STORED;
        }

        /** What a person must know of it. */
        private String words() {
            return switch (this) {
                case NOTHING, STORED -> "";
                case NOT_STORED -> "; its last state could not be stored as the current one; it is kept as a candidate";
                case UNANNOUNCED ->
                    "; errored.tfstate contains a state, but the engine reported no failure to save one: it is"
                            + " kept as a candidate and was not used";
                case TOO_LARGE ->
                    "; its last state has more than the " + StateStore.MAX_STATE
                            + " bytes that a state may have; it is kept as a candidate, and the previous state"
                            + " stays the current one: split the stack";
                case LOST ->
                    "; its last state is too large to be kept even as a candidate (a state may have "
                            + StateStore.MAX_STATE + " bytes, a candidate " + StateStore.MAX_CANDIDATE
                            + " compressed) and is lost: resources created since the current state are in no state";
                case UNREADABLE ->
                    "; it left a last state in errored.tfstate, which could not be read and is lost: resources created"
                            + " since the current state may be in no state";
            };
        }
    }

    /**
     * What was seen beside the events.
     *
     * @param serialBefore of the registered state; 0 when there was none
     * @param serialAfter of the newest state that was stored
     * @param wasRead the state was read here under the lock
     * @param beganEarly a change began before that
     * @param left what became of a state that the engine could not post and left in a file
     * @param stored addresses in the newest state that was stored
     */
    record Seen(
            long serialBefore,
            long serialAfter,
            boolean wasRead,
            boolean beganEarly,
            LeftBehind left,
            Set<String> stored) {}

    static ApplyOutcome judge(WrapperResult ended, Optional<EngineReport> events, Seen seen) {
        if (!ended.phase().equals("apply")) {
            return new ApplyOutcome.NothingDone(ended.text());
        }
        if (events.isEmpty()) {
            return new ApplyOutcome.Unknown("the engine's events cannot be read; " + ended.text()
                    + seen.left().words());
        }
        EngineReport report = events.get();
        boolean elsewhere = seen.beganEarly() || (!report.started().isEmpty() && !seen.wasRead());
        if (elsewhere) {
            return new ApplyOutcome.PartlyDone(
                    "the engine changed resources before it had locked and read the state of this stack"
                            + seen.left().words(),
                    seen.serialBefore(),
                    seen.serialAfter(),
                    List.copyOf(report.created()));
        }
        boolean moved = seen.serialAfter() > seen.serialBefore();
        if (complete(ended, report, seen) && (moved || report.started().isEmpty())) {
            return new ApplyOutcome.Applied(seen.serialBefore(), seen.serialAfter());
        }
        if (report.started().isEmpty() && !moved && seen.left().isInItsPlace() && report.whole()) {
            return new ApplyOutcome.NothingDone(why(ended, report));
        }
        return new ApplyOutcome.PartlyDone(
                why(ended, report) + seen.left().words(),
                seen.serialBefore(),
                seen.serialAfter(),
                unknownToTheState(ended, report, seen));
    }

    /**
     * What may exist while no state says so: whoever plans again builds it a second time. An engine that ends by itself
     * stores its state last; of one that was killed, or whose last state nobody took, also what it had completed since
     * the state before is missing.
     */
    private static List<String> unknownToTheState(WrapperResult ended, EngineReport report, Seen seen) {
        // What was being updated or deleted stands in the state, whatever became of it.
        Set<String> all = new LinkedHashSet<>(report.unended());
        all.retainAll(report.created());
        if (!savedLast(ended, report, seen.left())) {
            report.created().stream()
                    .filter(made ->
                            !seen.stored().contains(made) || report.replaced().contains(made))
                    .forEach(all::add);
        }
        return List.copyOf(all);
    }

    private static boolean savedLast(WrapperResult ended, EngineReport report, LeftBehind left) {
        boolean endedByItself = ended.code() == 0 || ended.code() == 1;
        boolean saveFailed =
                report.errors().stream().map(Diagnostic::summary).anyMatch(EngineReport.SAVE_FAILED::contains);
        return endedByItself && left.isInItsPlace() && (left == LeftBehind.STORED || !saveFailed);
    }

    private static boolean complete(WrapperResult ended, EngineReport report, Seen seen) {
        boolean allDone = report.undone().isEmpty()
                && report.failed().isEmpty()
                && report.unended().isEmpty()
                && report.whole();
        return allDone && seen.left().isInItsPlace() && (ended.well() || onlyKeepingFailed(ended, report, seen.left()));
    }

    private static boolean onlyKeepingFailed(WrapperResult ended, EngineReport report, LeftBehind left) {
        return ended.code() == 1
                && !report.errors().isEmpty()
                && report.errors().stream()
                        .map(Diagnostic::summary)
                        .allMatch(said -> said.equals(UNLOCK_FAILED)
                                || (left == LeftBehind.STORED && EngineReport.SAVE_FAILED.contains(said)));
    }

    private static String why(WrapperResult ended, EngineReport report) {
        return report.errors().stream()
                .findFirst()
                .filter(any -> !ended.wasKilled())
                .map(Diagnostic::text)
                .orElse(ended.text());
    }
}
