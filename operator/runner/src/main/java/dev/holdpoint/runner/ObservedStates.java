package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Adds the states that {@link BackendReader} has read to a plan run's assignment, in the sidecar. */
final class ObservedStates {
    private final RunPaths paths;
    private final Assignment given;
    private Optional<Assignment> complete;

    ObservedStates(RunPaths paths, Assignment given) {
        this.paths = paths;
        this.given = given;
        this.complete = Optional.of(given).filter(any -> !areNeededIn(given.environment()));
    }

    static boolean areNeededIn(Map<String, String> environment) {
        return environment.containsKey(RunVariables.BACKEND) || environment.containsKey(RunVariables.UPSTREAM_BACKENDS);
    }

    static boolean includeOwnState(Assignment assignment) {
        return assignment.environment().containsKey(RunVariables.BACKEND);
    }

    static Map<String, StateBackend> backends(Map<String, String> environment, String variable) {
        return environment.containsKey(variable) ? StateBackend.decode(environment.get(variable)) : Map.of();
    }

    /** The stack's state; an empty file if its backend has none, or if the stack enforces. */
    static Path own(RunPaths paths) {
        return paths.run().resolve("observed").resolve("state");
    }

    static Path outputs(RunPaths paths, String upstream) {
        return own(paths).resolveSibling(upstream + ".outputs");
    }

    /**
     * Empty until the states are read. The first complete answer stays, and the engine asks for it before it starts a provider.
     */
    synchronized Optional<Assignment> assignment() {
        if (complete.isEmpty()) {
            complete = read(own(paths), StateStore.MAX_STATE)
                    .map(state ->
                            includeOwnState(given) ? given.on(Optional.of(state).filter(it -> it.length > 0)) : given)
                    .map(run -> run.with(given.inputs().withUpstreams(upstreams())));
        }
        return complete;
    }

    private UpstreamStates upstreams() {
        Map<String, String> outputs = new HashMap<>(given.inputs().upstreams().outputs());
        for (String name :
                backends(given.environment(), RunVariables.UPSTREAM_BACKENDS).keySet()) {
            read(outputs(paths, name), StateStore.MAX_STATE)
                    .ifPresent(json -> outputs.put(name, new String(json, StandardCharsets.UTF_8)));
        }
        return new UpstreamStates(outputs);
    }

    private Optional<byte[]> read(Path file, int maxBytes) {
        try {
            return new UntrustedFiles(paths.work()).read(file, maxBytes)
                            instanceof UntrustedFiles.Observation.Found(var content)
                    ? Optional.of(content)
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file.getFileName(), e);
        }
    }
}
