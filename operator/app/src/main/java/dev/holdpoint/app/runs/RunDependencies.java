package dev.holdpoint.app.runs;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.runner.ApplyGate;

/**
 * The sidecar's connections to the world outside its pod. Their classes load only in the sidecar, and the gate's only
 * in apply runs.
 */
public interface RunDependencies {
    /** The line to the role that started the run. */
    RunClient line(RunPaths paths);

    /** Where an apply run stores its log. */
    RunLogs.LogSink applyLog();

    /** What an apply run must pass before its engine starts. */
    ApplyGate gate(RunPaths paths, Assignment assignment);
}
