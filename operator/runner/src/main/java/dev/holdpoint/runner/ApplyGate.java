package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import java.util.List;
import java.util.Optional;

/**
 * The checks between a rendered plan and the engine in an apply pod. The sidecar calls it, and only it talks to the
 * cluster, Git and the ledger. No engine starts unless {@link #open} allowed it in the same process.
 */
public interface ApplyGate {
    /**
     * Reads what {@link #open} will read, so that it has little left to fetch and to prove when people wait for it. Nothing
     * is decided by it, and nothing that it found is believed later.
     */
    default void lookAhead() {}

    /**
     * Derives and compares, fetches the intent, claims the order, sets Applying, and reads votes and settings again.
     *
     * @param planJson what the pod's own render container made of the plan file
     */
    Opening open(byte[] planJson);

    /** The state as registered when the lock was taken, for the engine's GET; empty when there is none yet. */
    Optional<byte[]> state();

    /**
     * Stores what the engine posts.
     *
     * @return false when the lock is lost: the engine gets a refusal and stops
     */
    boolean store(byte[] state);

    /**
     * Keeps a state that cannot become the current one as a candidate, with the lock or without it. Safe to call twice.
     *
     * @param gzip compressed, since it may have been too large to be posted
     * @return names of what holds it
     */
    List<String> keepCandidate(byte[] gzip);

    /**
     * Takes up the lock that this pod took before its companion was started again: same holder, same change. It never
     * lets an engine start; what the engine that already runs posts can be stored again, and its outcome written.
     *
     * @param serialBefore of the registered state when the gate was asked; 0 when there was none
     * @return false when this pod holds nothing
     */
    boolean resume(long serialBefore);

    /**
     * Writes the outcome and the final progress to the change and gives the lock back. Safe to call twice.
     *
     * @return false when this pod holds nothing and no outcome of its order is written: nobody has concluded anything
     */
    boolean finish(ApplyOutcome outcome, Optional<ApplyProgress> progress);

    /** The same for an apply without progress to show. */
    default boolean finish(ApplyOutcome outcome) {
        return finish(outcome, Optional.empty());
    }

    /**
     * Writes the progress of the running apply to the change. Does nothing once the outcome is written, and blocks no other
     * method while it waits for the cluster.
     */
    void report(ApplyProgress progress);

    /** Reads from the change's status whether a person has stopped this apply. */
    StopRequest stopRequest();

    /** In rising order. */
    enum StopRequest {
        NONE,
        INTERRUPT,
        KILL
    }

    /** Whether the engine may start. */
    sealed interface Opening {
        /** The order is claimed by this pod under this fence. */
        record Go(long order, long fence) implements Opening {}

        /** It may not, and nothing was started; what was claimed was given back. */
        record Stop(String why) implements Opening {}
    }
}
