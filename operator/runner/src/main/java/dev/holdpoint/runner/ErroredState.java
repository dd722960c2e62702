package dev.holdpoint.runner;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.state.StateStore;
import java.io.PrintStream;
import java.util.Optional;

/** Rescues the state that an engine could not upload and left in {@code errored.tfstate}, which is the only copy. */
final class ErroredState {
    private static final String FILE = "errored.tfstate";

    private final EngineFiles files;
    private final String stackPath;
    private final ApplyGate gate;
    private final RetryingRunClient runClient;
    private final PrintStream log;

    ErroredState(EngineFiles files, String stackPath, ApplyGate gate, RetryingRunClient runClient, PrintStream log) {
        this.files = files;
        this.stackPath = stackPath;
        this.gate = gate;
        this.runClient = runClient;
        this.log = log;
    }

    /**
     * Makes it the state while this pod holds the lock, else a candidate. One that is larger than a state may be is a
     * candidate at once, and so is one that the engine did not speak of: any {@code local_file} can have that name.
     *
     * @param announced whether the engine said that it could not save its last state
     * @return what became of it; empty when custody does not answer
     */
    Optional<ApplyJudgement.LeftBehind> keep(StateEndpoint endpoint, boolean announced) {
        return switch (files.inStack(stackPath, FILE, StateStore.MAX_STATE)) {
            case UntrustedFiles.Observation.Missing missing -> Optional.of(ApplyJudgement.LeftBehind.NOTHING);
            case UntrustedFiles.Observation.Refused refused -> Optional.of(unreadable(refused.why()));
            case UntrustedFiles.Observation.TooLarge tooLarge -> candidate(ApplyJudgement.LeftBehind.TOO_LARGE);
            case UntrustedFiles.Observation.Found found
            when !announced -> candidate(ApplyJudgement.LeftBehind.UNANNOUNCED);
            case UntrustedFiles.Observation.Found found ->
                take(endpoint, found.content())
                        ? Optional.of(ApplyJudgement.LeftBehind.STORED)
                        : candidate(ApplyJudgement.LeftBehind.NOT_STORED);
        };
    }

    private boolean take(StateEndpoint endpoint, byte[] state) {
        try {
            boolean taken = endpoint.takeLeftBehind(state);
            log.println("The engine could not save its last state. The sidecar "
                    + (taken ? "has stored it." : "cannot make it current."));
            return taken;
        } catch (Unavailable | Stalled e) {
            log.println("Cannot store " + FILE + ": " + e.getMessage());
            return false;
        }
    }

    private Optional<ApplyJudgement.LeftBehind> candidate(ApplyJudgement.LeftBehind when) {
        return switch (files.compressed(stackPath, FILE, StateStore.MAX_CANDIDATE)) {
            case UntrustedFiles.Observation.Missing missing -> Optional.of(unreadable(FILE + " is gone"));
            case UntrustedFiles.Observation.Refused refused -> Optional.of(unreadable(refused.why()));
            case UntrustedFiles.Observation.TooLarge tooLarge -> {
                log.println("The engine's last state is lost: " + tooLarge.why());
                yield Optional.of(ApplyJudgement.LeftBehind.LOST);
            }
            case UntrustedFiles.Observation.Found gzip -> {
                log.println("Storing " + FILE + " as a candidate (" + gzip.content().length + " bytes compressed).");
                yield keepCandidate(gzip.content()) ? Optional.of(when) : Optional.empty();
            }
        };
    }

    /** Not by way of the operator: one that was started again during the apply knows this pod no more. */
    private boolean keepCandidate(byte[] gzip) {
        try {
            log.println("Stored the candidate, which `holdpoint state list` shows, in the Secrets "
                    + runClient.stubbornly(() -> gate.keepCandidate(gzip)));
            return true;
        } catch (Unavailable e) {
            log.println("Cannot store the candidate yet: " + e.getMessage());
            return false;
        }
    }

    /** It may be the only copy of a state: that it is there must not be passed over. */
    private ApplyJudgement.LeftBehind unreadable(String why) {
        log.println("Cannot read the engine's last state: " + why);
        return ApplyJudgement.LeftBehind.UNREADABLE;
    }
}
