package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.ProcFs;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One container of a pod: its process, and the status that a kubelet would report. Only the pod's worker calls it. */
final class ContainerProcess {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(5);
    private static final int PROBE_MILLIS = 1000;

    private final Container spec;
    private final Path log;
    private final int probePort;
    private ContainerState state;
    private Optional<Process> process = Optional.empty();
    private Instant notBefore = Instant.EPOCH;
    private int starts;
    private boolean ready;
    private boolean signalled;

    ContainerProcess(Container spec, Path log, int probePort) {
        this.spec = spec;
        this.log = log;
        this.probePort = probePort;
        this.state = waiting("ContainerCreating", null);
    }

    Container spec() {
        return spec;
    }

    /** An init container that runs beside the others. */
    boolean isSidecar() {
        return "Always".equals(spec.getRestartPolicy());
    }

    boolean isRunning() {
        return process.isPresent();
    }

    boolean hasEnded() {
        return state.getTerminated() != null;
    }

    boolean hasSucceeded() {
        return hasEnded() && state.getTerminated().getExitCode() == 0;
    }

    boolean mayStart() {
        return !isRunning() && Instant.now().isAfter(notBefore);
    }

    /** Reports why it cannot start. */
    void cannotStart(String reason, String message) {
        state = waiting(reason, message);
        notBefore = Instant.now().plus(RESTART_DELAY);
    }

    /** @param onExit called from another thread */
    void start(ProcessBuilder builder, Runnable onExit) throws IOException {
        Files.createDirectories(log.getParent());
        Process started = builder.redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        var unused = started.onExit().thenRunAsync(onExit, Thread::startVirtualThread);
        process = Optional.of(started);
        starts++;
        ready = spec.getReadinessProbe() == null;
        state = new ContainerStateBuilder().withNewRunning(PodReport.now()).build();
    }

    /** Notices that the process has ended, or has become ready. */
    void observe() {
        process.ifPresent(running -> {
            if (running.isAlive()) {
                ready = ready || answersProbe();
            } else {
                ended(running);
            }
        });
    }

    /** A container's other processes end with its first. */
    private void ended(Process first) {
        ProcFs.killAll(() -> ProcFs.inSession(first.pid()));
        state = new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(first.exitValue())
                .withReason(first.exitValue() == 0 ? "Completed" : "Error")
                .withStartedAt(state.getRunning().getStartedAt())
                .withFinishedAt(PodReport.now())
                .endTerminated()
                .build();
        process = Optional.empty();
        ready = false;
        notBefore = Instant.now().plus(RESTART_DELAY);
    }

    /** Sends SIGTERM once, and SIGKILL after the deadline. */
    void stop(Instant deadline) {
        if (Instant.now().isAfter(deadline)) {
            process.ifPresent(Process::destroyForcibly);
        } else if (!signalled) {
            signalled = true;
            process.ifPresent(Process::destroy);
        }
    }

    private boolean answersProbe() {
        URI uri = URI.create("http://" + PodFields.ADDRESS + ":" + probePort
                + spec.getReadinessProbe().getHttpGet().getPath());
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(PROBE_MILLIS);
            connection.setReadTimeout(PROBE_MILLIS);
            try {
                return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }

    ContainerStatus status() {
        return new ContainerStatusBuilder()
                .withName(spec.getName())
                .withImage(spec.getImage())
                .withImageID(starts == 0 ? "" : spec.getImage())
                .withState(state)
                .withStarted(isRunning())
                .withReady(ready)
                .withRestartCount(Math.max(0, starts - 1))
                .build();
    }

    private static ContainerState waiting(String reason, String message) {
        return new ContainerStateBuilder().withNewWaiting(message, reason).build();
    }
}
