package dev.holdpoint.ports.run;

import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Unavailable;
import java.util.Optional;

/** Authenticates a run's pod by its token. Nothing is cached, so a token counts only while it is valid. */
public interface PodProof {
    /**
     * The run whose sidecar has this token; empty if it is not a run that this process started.
     *
     * @throws Unavailable if that cannot be found out now
     * @throws NotYet if the run is in the warm pool and no change needed it before the long poll ended
     */
    Optional<RunApi.RunPod> prove(String token);
}
