package dev.holdpoint.runner;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passes a person's request to stop an apply on to the running engine or hook. Both engines treat one SIGTERM as one Ctrl-C: they
 * start nothing new, cancel or finish the current operations, and store the state. A second one would make them exit at once.
 */
final class EngineStop {
    private static final Duration POLL = Duration.ofSeconds(1);

    private Optional<Process> running = Optional.empty();
    private ApplyGate.StopRequest requested = ApplyGate.StopRequest.NONE;

    /** Asks the sidecar for requests until the returned thread is interrupted. */
    Thread watch(LoopbackClient sidecar) {
        return Thread.ofPlatform().daemon().name("stop").start(() -> {
            try {
                while (true) {
                    Thread.sleep(POLL);
                    ask(sidecar).ifPresent(this::request);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Empty while the sidecar restarts, or cannot read the change. */
    private static Optional<ApplyGate.StopRequest> ask(LoopbackClient sidecar) {
        try {
            RunHandler.Reply reply = sidecar.say(LoopbackServer.STOP, "");
            return Stream.of(ApplyGate.StopRequest.values())
                    .filter(it -> it.name().equals(reply.text()))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    synchronized void request(ApplyGate.StopRequest request) {
        if (request.compareTo(requested) > 0) {
            requested = request;
            running.ifPresent(this::signal);
        }
    }

    synchronized boolean isRequested() {
        return requested != ApplyGate.StopRequest.NONE;
    }

    /** Waits for a process that was just started, and returns its exit code. */
    int await(Process process) throws InterruptedException {
        synchronized (this) {
            running = Optional.of(process);
            signal(process);
        }
        return process.waitFor();
    }

    private void signal(Process process) {
        switch (requested) {
            case NONE -> {}
            case INTERRUPT -> process.toHandle().destroy();
            case KILL -> EngineProcess.kill(process);
        }
    }
}
