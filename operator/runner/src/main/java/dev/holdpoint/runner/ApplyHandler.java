package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.runner.ApplyMarks.Mark;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The sidecar's handler for an apply run: it lets the engine start only after the gate has accepted the rendered plan.
 * A pod claims its order once and gives the go-ahead once. Each is first marked in the sidecar's own volume, so a
 * restarted sidecar finds the mark and refuses to repeat it.
 *
 * <p>A restarted sidecar takes over the lock that its pod holds, so that the running engine's states are stored and its
 * outcome is written. A run that it cannot vouch for is left to the attestor, which waits until the pod is gone.
 */
final class ApplyHandler implements RunHandler {
    private static final long LONG_POLL_SECONDS = 20;

    private final RunPaths paths;
    private final ApplyMarks marks;
    private final WrapperLock wrapper;
    private final ApplyGate gate;
    private final RetryingRunClient runClient;
    private final PrintStream log;
    private final EngineFiles files;
    private final ErroredState errored;
    private final ProgressReporter progress;
    private final Duration firstProgress;
    private final Runnable finishLog;
    private final CompletableFuture<ApplyGate.Opening> opening = new CompletableFuture<>();
    private StateEndpoint endpoint;
    private final boolean again;
    private boolean handedOver;
    private Optional<WrapperResult> reported = Optional.empty();

    ApplyHandler(
            Sidecar.Parts parts,
            Assignment assignment,
            ApplyGate gate,
            RetryingRunClient runClient,
            Runnable finishLog) {
        this.finishLog = finishLog;
        this.paths = parts.paths();
        this.marks = new ApplyMarks(paths);
        this.wrapper = new WrapperLock(paths);
        this.gate = gate;
        this.runClient = runClient;
        this.log = parts.log();
        this.files = new EngineFiles(paths, parts.engine(), assignment);
        this.errored = new ErroredState(files, assignment.stackPath(), gate, runClient, log);
        this.progress = new ProgressReporter(files, gate::report, log);
        this.firstProgress = parts.firstProgress();
        this.again = marks.has(Mark.ASKED);
        if (again) {
            opening.complete(new ApplyGate.Opening.Stop("this pod's sidecar was restarted"));
        }
        if (marks.has(Mark.SAID_GO)) {
            progress.start(firstProgress);
        }
    }

    /** The endpoint that serves this run's states. */
    void serveBy(StateEndpoint stateEndpoint) {
        this.endpoint = stateEndpoint;
        if (!again) {
            endpoint.keepRegistered();
        }
    }

    /** The state is being read under the lock for the first time: no change may have begun before. */
    void firstRead() {
        boolean early =
                files.report("apply").filter(r -> !r.started().isEmpty()).isPresent();
        if (early) {
            marks.leave(Mark.BEGAN_EARLY, "");
        }
    }

    /** The engine waits for a custody that is away: it tries itself for three seconds only, then leaves its state behind. */
    @Override
    public RunStateStore store() {
        return RunStateStore.of(gate, state -> runClient.stubbornly(() -> holds() && gate.store(state)));
    }

    /** What this pod claimed, its companion holds: a companion that was started again takes it up first. */
    private boolean holds() {
        return !again || takenUp();
    }

    private boolean takenUp() {
        return gate.resume(marks.firstSerial());
    }

    @Override
    public Reply rendered(WrapperResult ended) {
        if (!marks.leave(
                Mark.ASKED, Long.toString(gate.state().map(ApplyHandler::serial).orElse(0L)))) {
            return Reply.done();
        }
        Thread.ofVirtual().start(() -> open(ended));
        return Reply.done();
    }

    private void open(WrapperResult ended) {
        try {
            ApplyGate.Opening answer = switch (files.read(EngineFiles.output(paths, "show"), RunApi.MAX_PRODUCT)) {
                case UntrustedFiles.Observation.Found found when ended.well() -> gate.open(found.content());
                case UntrustedFiles.Observation.Found found -> new ApplyGate.Opening.Stop(ended.text());
                case UntrustedFiles.Observation.Missing missing -> new ApplyGate.Opening.Stop(ended.text());
                case UntrustedFiles.Observation.TooLarge tooLarge -> new ApplyGate.Opening.Stop(tooLarge.why());
                case UntrustedFiles.Observation.Refused refused -> new ApplyGate.Opening.Stop(refused.why());
            };
            log.println(PodLogText.of(answer));
            opening.complete(answer);
        } catch (Unavailable | Stalled e) {
            opening.complete(new ApplyGate.Opening.Stop(e.getMessage()));
        } finally {
            // a bug must not leave the wrapper waiting; complete() on a completed future does nothing
            opening.complete(new ApplyGate.Opening.Stop("the checks before the apply failed unexpectedly"));
        }
    }

    @Override
    public Reply go() {
        return switch (decision(LONG_POLL_SECONDS)) {
            case null -> Reply.wait("not decided yet");
            case ApplyGate.Opening.Stop stop -> Reply.no(stop.why());
            case ApplyGate.Opening.Go go -> sayGo();
        };
    }

    @Override
    public Reply stopRequest() {
        try {
            return new Reply(Reply.DONE, gate.stopRequest().name());
        } catch (Unavailable | Stalled e) {
            return Reply.wait("the change cannot be read");
        }
    }

    private Reply sayGo() {
        if (wrapper.state() == WrapperLock.State.HELD) {
            marks.leave(Mark.SAW_WRAPPER, "");
        }
        if (!marks.leave(Mark.SAID_GO, "")) {
            return Reply.no("the apply was already started");
        }
        progress.start(firstProgress);
        return Reply.done();
    }

    private ApplyGate.Opening decision(long seconds) {
        try {
            return opening.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return null;
        } catch (ExecutionException e) {
            return new ApplyGate.Opening.Stop("the checks before the apply failed unexpectedly");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public synchronized Reply ended(WrapperResult ended) {
        if (handedOver) {
            return Reply.done();
        }
        reported = Optional.of(ended);
        progress.stop();
        boolean started = marks.has(Mark.SAID_GO);
        // The state goes before the log. The outcome gives the lock back, and with it the right to store either.
        Optional<ApplyJudgement.LeftBehind> kept = started ? errored.keep(endpoint, wasUnsaved()) : Optional.empty();
        finishLog.run();
        Reply reply;
        if (started) {
            reply = kept.map(left -> finish(judge(ended, left), progress.last()))
                    .orElseGet(() -> Reply.wait("the engine's last state could not be stored"));
        } else if (mayHoldTheLock()) {
            reply = finish(new ApplyOutcome.NothingDone(ended.text()));
        } else {
            reply = runClient.deliver(new Delivery.Failed(whyNot(ended)))
                    ? Reply.done()
                    : Reply.wait("the run's result could not be reported");
        }
        handedOver = reply.code() == Reply.DONE;
        return reply;
    }

    private boolean wasUnsaved() {
        return files.report("apply").filter(EngineReport::unsaved).isPresent();
    }

    /** A companion killed while it opened the gate left no mark of what the gate did last: custody knows. */
    private boolean mayHoldTheLock() {
        if (!marks.has(Mark.ASKED)) {
            return false;
        }
        try {
            return runClient.stubbornly(this::takenUp);
        } catch (Unavailable | Stalled e) {
            log.println("Cannot tell whether this pod has the state lock: " + e.getMessage());
            return true;
        }
    }

    private String whyNot(WrapperResult ended) {
        return decision(0) instanceof ApplyGate.Opening.Stop stop ? stop.why() : ended.text();
    }

    /**
     * The pod ends without an outcome. The sidecar writes one if the engine never started, or if no process of it can be left.
     * Otherwise the engine may still run, and the lock stays until the attestor has seen that the pod is gone.
     */
    @Override
    public synchronized void lastChance() {
        progress.stop();
        if (handedOver) {
            return;
        }
        if (!again && marks.has(Mark.ASKED)) {
            // what the gate is about to do, it does first
            decision(LONG_POLL_SECONDS);
        }
        if (!marks.has(Mark.SAID_GO) && mayHoldTheLock()) {
            finish(new ApplyOutcome.NothingDone("the pod ended before the engine was started"));
        } else if (marks.has(Mark.SAID_GO) && engineIsGone()) {
            ended(reported.orElseGet(() -> WrapperResult.killed(applyBegan() ? "apply" : "init")));
        } else if (marks.has(Mark.SAID_GO)) {
            errored.keep(endpoint, wasUnsaved());
            log.println("The engine may still be running. The lock stays until this pod is gone.");
        }
    }

    private boolean engineIsGone() {
        return marks.has(Mark.SAW_WRAPPER) && wrapper.state() == WrapperLock.State.FREE;
    }

    /** The wrapper creates the file for the events before it starts the engine. */
    private boolean applyBegan() {
        return endpoint.wasRead() || !Files.notExists(EngineFiles.output(paths, "apply"), LinkOption.NOFOLLOW_LINKS);
    }

    private ApplyOutcome judge(WrapperResult ended, ApplyJudgement.LeftBehind left) {
        long before = marks.firstSerial();
        long after = endpoint.newest().map(ApplyHandler::serial).orElse(0L);
        ApplyJudgement.Seen seen = new ApplyJudgement.Seen(
                before, after, endpoint.wasRead(), marks.has(Mark.BEGAN_EARLY), left, files.managed(endpoint.newest()));
        return ApplyJudgement.judge(ended, files.report("apply"), seen);
    }

    private Reply finish(ApplyOutcome outcome) {
        return finish(outcome, Optional.empty());
    }

    private Reply finish(ApplyOutcome outcome, Optional<ApplyProgress> last) {
        log.println(PodLogText.of(outcome));
        try {
            boolean concluded = runClient.stubbornly(() -> {
                holds();
                return gate.finish(outcome, last);
            });
            if (concluded) {
                return Reply.done();
            }
            log.println("The result was not written, because this pod does not have the state lock.");
            return Reply.no("this pod does not have the state lock; the attestor reports the outcome");
        } catch (Unavailable | Stalled e) {
            log.println("Cannot write the result yet: " + e.getMessage());
            return Reply.wait("the outcome could not be written yet");
        }
    }

    private static long serial(byte[] state) {
        return StateHead.read(state).map(StateHead::serial).orElse(0L);
    }
}
