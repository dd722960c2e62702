package dev.holdpoint.testing;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.runner.ApplyGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The lock of a stack in memory, and the gates of one apply pod to it: each companion has its own, which knows nothing. */
public final class MemoryGate {
    public ApplyGate.Opening answer = new ApplyGate.Opening.Go(1, 1);

    /** Whether custody lets the lock be taken and kept. */
    public boolean holds = true;

    /** How many states more are posted while custody does not answer. */
    public int awayFor;

    public final List<byte[]> asked = new ArrayList<>();
    public final List<byte[]> stored = new ArrayList<>();
    public final List<byte[]> candidates = new ArrayList<>();
    public final List<ApplyOutcome> outcomes = new ArrayList<>();
    public final List<ApplyProgress> progress = new CopyOnWriteArrayList<>();
    public volatile boolean refusesProgress;
    public volatile ApplyGate.StopRequest stop = ApplyGate.StopRequest.NONE;

    private boolean locked;

    public byte[] newest() {
        return stored.get(stored.size() - 1);
    }

    /** What a companion that has just started is given. */
    public ApplyGate fresh(Assignment assignment) {
        return new OfOneCompanion(assignment);
    }

    /** Whether the pod has the lock. */
    public synchronized boolean isHeld() {
        return locked && holds;
    }

    private final class OfOneCompanion implements ApplyGate {
        private final Assignment assignment;
        private boolean held;

        private OfOneCompanion(Assignment assignment) {
            this.assignment = assignment;
        }

        @Override
        public Opening open(byte[] planJson) {
            synchronized (MemoryGate.this) {
                asked.add(planJson);
                locked = answer instanceof Opening.Go;
                held = locked;
                return answer;
            }
        }

        @Override
        public Optional<byte[]> state() {
            return assignment.state();
        }

        @Override
        public boolean store(byte[] state) {
            answerOrNot();
            return held && isHeld() && stored.add(state);
        }

        @Override
        public List<String> keepCandidate(byte[] gzip) {
            answerOrNot();
            candidates.add(gzip);
            return List.of("candidate-" + Sha256.of(gzip).hex());
        }

        private void answerOrNot() {
            if (awayFor > 0) {
                awayFor--;
                throw new Unavailable("the API server is being restarted");
            }
        }

        @Override
        public boolean resume(long serialBefore) {
            held = held || isHeld();
            return held;
        }

        @Override
        public StopRequest stopRequest() {
            return stop;
        }

        @Override
        public void report(ApplyProgress running) {
            if (refusesProgress) {
                throw new Unavailable("the API server is being restarted");
            }
            progress.add(running);
        }

        @Override
        public boolean finish(ApplyOutcome outcome, Optional<ApplyProgress> last) {
            synchronized (MemoryGate.this) {
                if (held) {
                    outcomes.add(outcome);
                    last.ifPresent(progress::add);
                    locked = false;
                    held = false;
                    return true;
                }
                return !outcomes.isEmpty();
            }
        }
    }
}
