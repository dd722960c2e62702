package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunVariables;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link RunClient} that accepts an assignment only if the pod has the tools image that it names. Tools run with the
 * cloud role and have no hash of their own. Admission ties the pod's annotation to its container, this class ties the
 * annotation to the assignment, and the apply gate ties the assignment to the signed stack.
 */
public final class ToolsCheck implements RunClient {
    private final RunClient line;
    private final String inPod;

    /** @param environment the sidecar's own */
    public ToolsCheck(RunClient line, Map<String, String> environment) {
        this.line = line;
        this.inPod = environment.getOrDefault(RunVariables.TOOLS, "none");
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        Optional<RunApi.Assignment> assignment = line.assignment();
        String named =
                assignment.map(it -> it.environment().get(RunVariables.TOOLS)).orElse("none");
        if (assignment.isPresent() && !named.equals(inPod)) {
            line.deliver(new RunApi.Delivery.Failed(
                    "the pod's tools image (" + inPod + ") is not the one that the stack names (" + named + ")"));
            return Optional.empty();
        }
        return assignment;
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        return line.deliver(delivery);
    }
}
