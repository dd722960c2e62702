package dev.holdpoint.devtools.cluster;

import java.nio.file.Path;

/** Whether a cluster can run pods. A test that needs them is skipped by name, with the reason, where they do not run. */
public sealed interface Pods {
    /** There is a node, and pods run in containers. */
    record Run() implements Pods {}

    /**
     * There is a process node, and pods run without isolation.
     *
     * @param logs has {@code NAMESPACE/POD/CONTAINER.log}
     */
    record AsProcesses(ProcessImages images, Path logs) implements Pods {}

    /** There is an API server only. {@code reason} names the condition that failed. */
    record DoNotRun(String reason) implements Pods {}
}
