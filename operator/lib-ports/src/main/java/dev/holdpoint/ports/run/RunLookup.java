package dev.holdpoint.ports.run;

import java.util.List;
import java.util.Optional;

/** The reads of {@link Runs} that informers can answer too. */
public interface RunLookup {
    /** The newest attempt of a run; empty when no Job of it exists. */
    Optional<Runs.Observation> find(RunKind kind, String asker, String changeUid, int round);

    /** The unfinished runs of this kind and asker, for all changes, including those that another process started. */
    List<Runs.UnderWay> underWay(RunKind kind, String asker);

    /** Whether a pod of this UID exists in the namespace of apply runs. Only the API server may say that it does not. */
    boolean podExists(String podUid);
}
