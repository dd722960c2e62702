package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * An {@link ApplyGate} that is constructed in the background while the pod's other containers start and render the
 * plan. Construction takes seconds of CPU time, during which people are waiting. Calls block until it is ready.
 */
final class GateAhead implements ApplyGate {
    private final Optional<byte[]> state;
    private final CompletableFuture<ApplyGate> gate = new CompletableFuture<>();

    /**
     * @param state that came with the assignment, which is served before there is a gate
     * @param maker what it throws is thrown at whoever asks the gate
     */
    GateAhead(Optional<byte[]> state, Supplier<ApplyGate> maker) {
        this.state = state;
        Thread.ofPlatform().daemon().name("gate").start(() -> make(maker));
    }

    private void make(Supplier<ApplyGate> maker) {
        try {
            ApplyGate made = maker.get();
            gate.complete(made);
            made.lookAhead();
        } catch (RuntimeException | Error e) {
            // Does nothing when the gate is there: it looks again when it is asked, and says then what is wrong.
            gate.completeExceptionally(e);
        }
    }

    private ApplyGate gate() {
        try {
            return gate.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case RuntimeException why -> throw why;
                case Error why -> throw why;
                case null, default -> throw e;
            }
        }
    }

    @Override
    public Opening open(byte[] planJson) {
        return gate().open(planJson);
    }

    @Override
    public Optional<byte[]> state() {
        return state;
    }

    @Override
    public boolean store(byte[] posted) {
        return gate().store(posted);
    }

    @Override
    public List<String> keepCandidate(byte[] gzip) {
        return gate().keepCandidate(gzip);
    }

    @Override
    public boolean resume(long serialBefore) {
        return gate().resume(serialBefore);
    }

    @Override
    public boolean finish(ApplyOutcome outcome, Optional<ApplyProgress> progress) {
        return gate().finish(outcome, progress);
    }

    @Override
    public StopRequest stopRequest() {
        return gate().stopRequest();
    }

    @Override
    public void report(ApplyProgress progress) {
        gate().report(progress);
    }
}
