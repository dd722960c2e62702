package dev.holdpoint.core.apply;

import java.util.List;
import java.util.Optional;

/**
 * How far an apply has come with each resource, as the engine reports it. For display only: no decision depends on it.
 *
 * @param resources in the order of the plan; addresses and errors may still contain secrets
 * @param ended whether the engine has exited
 */
public record ApplyProgress(List<Resource> resources, boolean ended) {
    public ApplyProgress {
        resources = List.copyOf(resources);
    }

    /**
     * @param completedStep the finished half of an unfinished replacement
     * @param elapsedSeconds as the engine last reported it, which it does every ten seconds
     * @param error the engine's first error about this resource; the engine prints errors when the whole apply ends
     */
    public record Resource(
            String address,
            Action action,
            State state,
            Optional<Action> completedStep,
            long elapsedSeconds,
            Optional<String> error) {}

    public enum Action {
        CREATE,
        UPDATE,
        REPLACE,
        DELETE
    }

    public enum State {
        FAILED,
        /** Started, but the engine exited before it was done or had failed. */
        INCOMPLETE,
        IN_PROGRESS,
        DONE,
        /** Not started, while the engine runs. */
        PENDING,
        /** Not started, after the engine has exited. */
        NOT_STARTED
    }
}
