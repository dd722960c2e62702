package dev.holdpoint.ports.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs as Kubernetes Jobs. Read uncached. */
public interface Runs extends RunLookup {
    /**
     * Starts a run. Its name is the digest of kind, asker, change UID, round and attempt, so starting it twice is
     * harmless.
     */
    void start(RunRequest order);

    /**
     * Adds a plan or render run to the warm pool for the next request like this one. Does nothing if the pool has one,
     * or is disabled.
     */
    void standBy(RunRequest like);

    /** For how many stacks the warm pool keeps runs. */
    int warmStacks();

    /** Ends the warm pool's unneeded runs, and those left by an earlier process of this role. */
    void standDown();

    /** Ends all runs in the warm pool. */
    void dismiss();

    /** The runs that this role may remove, of all changes, ended or not: for the operator apply runs too. */
    List<Left> left();

    /** Ends and removes all plan and render runs of a change; apply runs are never touched. */
    void discard(String changeUid);

    /**
     * Removes plan and render runs that have ended and that nobody needs any more: those that an earlier process of this
     * role started, and those of which this says that their product is kept. Changes wait for people for days, and the
     * quota of the namespaces must not wait with them.
     *
     * @param spent by the name of their Job
     */
    void discardSpent(Predicate<String> spent);

    /** Removes a change's apply runs that have ended or have not started. A run whose pod works stays. */
    default void discardEndedApply(String changeUid) {
        discardApply(
                changeUid, run -> run.ended().isPresent() || run.unstarted().isPresent());
    }

    /** Reads a change's apply runs again, and removes those that meet the condition. */
    void discardApply(String changeUid, Predicate<Observation> still);

    /** Removes a finished apply run's pod so that its token dies; returns true when the pod object is gone. */
    boolean removeFinishedPod(String changeUid, int round);

    /** Removes an apply run's pod of which nothing has run that could ask for the lock, however long it was given. */
    void removeUnstartedPod(String changeUid, int round);

    /**
     * A Job as it is now.
     *
     * @param job its name
     * @param attempt which attempt
     * @param podUid UID of its pod; empty while there is none
     * @param ended why it will deliver nothing more (finished, failed, evicted, over its time); empty while it works
     * @param made when its Job was made; for an apply, when its pod was created or got its node, if that is later
     * @param settings digest of the settings that it was made from, as its Job says; empty when it does not
     * @param uncopied how the container that brings the engine failed; empty when it did not, or not yet
     * @param unstarted present while nothing of it has run that could ask for the lock; for apply runs
     * @param unplaced present while its pod has no node that responds, or there is no pod yet
     * @param ours names of all attempts of this run that this process started; what an earlier one started is lost with
     *     it, by no fault of the run
     */
    record Observation(
            String job,
            int attempt,
            Optional<String> podUid,
            Optional<String> ended,
            Instant made,
            Optional<String> settings,
            Optional<String> uncopied,
            Optional<Unstarted> unstarted,
            Optional<Unstarted> unplaced,
            List<String> ours) {
        public Observation {
            ours = List.copyOf(ours);
        }

        /** The same, with the attempts of this process. */
        public Observation startedHere(List<String> attempts) {
            return new Observation(
                    job, attempt, podUid, ended, made, settings, uncopied, unstarted, unplaced, attempts);
        }
    }

    /**
     * A run of any change that has not ended.
     *
     * @param changeUid whose
     * @param made when its Job was made, to the second
     */
    record UnderWay(String changeUid, Instant made) {}

    /**
     * A run that is there.
     *
     * @param changeUid whose it is
     * @param change namespace/name of that change, as its Job says
     */
    record Left(RunKind kind, String changeUid, String change, String stack) {}

    /**
     * A run of which nothing has run yet that could do anything outside.
     *
     * @param why what it waits for, in the cluster's words; empty when nobody said
     * @param denied whether the API server refuses its pod, which waiting does not change
     */
    record Unstarted(String why, boolean denied) {
        public Unstarted(String why) {
            this(why, false);
        }

        /** Kubernetes has no field for this cause, only the words of its scheduler and of its quota admission. */
        public boolean lacksRoom() {
            return !denied
                    && Stream.of("Insufficient ", "Too many pods", "exceeded quota")
                            .anyMatch(why::contains);
        }
    }
}
