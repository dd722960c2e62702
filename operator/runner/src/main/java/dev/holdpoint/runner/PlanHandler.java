package dev.holdpoint.runner;

import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.StackCheck;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The sidecar's handler for a plan run: it delivers the plan, or the reason for failure. The engine's diagnostics are
 * untrusted and are redacted.
 */
final class PlanHandler implements RunHandler {
    private static final int MAX_LOCK = 1 << 20;

    private final RunPaths paths;
    private final ProviderLock given;
    private final Engine engine;
    private final ObservedStates observed;
    private final RetryingRunClient runClient;
    private Assignment assignment;
    private EngineFiles files;
    private final Runnable finishLog;
    private boolean handedOver;

    PlanHandler(RunPaths paths, Engine engine, Assignment assignment, RetryingRunClient runClient, Runnable finishLog) {
        this.finishLog = finishLog;
        this.paths = paths;
        // one that cannot be read was refused before anything started, and nothing may be left of it
        this.given = ProviderLock.read(assignment.lockFile()) instanceof ProviderLock.Reading.Sound(var lock)
                ? lock
                : ProviderLock.NONE;
        this.assignment = assignment;
        this.engine = engine;
        this.observed = new ObservedStates(paths, assignment);
        this.runClient = runClient;
    }

    @Override
    public RunStateStore store() {
        return RunStateStore.readOnly(() -> observed.assignment()
                .orElseThrow(() -> new Unavailable("the state was not read from its backend"))
                .state());
    }

    @Override
    public Reply rendered(WrapperResult ended) {
        return Reply.no("a plan run renders nothing");
    }

    @Override
    public Reply go() {
        return Reply.no("a plan run needs no permission to start");
    }

    @Override
    public synchronized Reply ended(WrapperResult ended) {
        assignment = observed.assignment().orElse(assignment);
        files = new EngineFiles(paths, engine, assignment);
        // People wait for a plan, so its log follows it. After a failure, the Job may be deleted at once.
        if (!ended.well()) {
            finishLog.run();
        }
        handedOver = handedOver || runClient.deliver(product(ended));
        finishLog.run();
        return handedOver ? Reply.done() : Reply.wait("the plan could not be delivered");
    }

    @Override
    public synchronized void lastChance() {
        if (!handedOver) {
            handedOver = runClient.deliver(new Delivery.Failed(
                    "the engine's container exited without a result (out of memory, or the pod was terminated)"));
        }
    }

    private Delivery product(WrapperResult ended) {
        if (StackCheck.isAsked(assignment.environment())) {
            return files.read(EngineFiles.output(paths, "check"), StackCheck.MAX_REPORT)
                            instanceof UntrustedFiles.Observation.Found(var report)
                    ? new Delivery.Checked(report)
                    : new Delivery.Failed("the check wrote no report");
        }
        if (ended.stalled()) {
            return new Delivery.Stalled(ended.text());
        }
        if (ended.isTimeout()) {
            return new Delivery.TimedOut(assignment.limitSeconds());
        }
        if (!ended.trouble().isEmpty()) {
            return new Delivery.Failed(ended.text());
        }
        if (!ended.well()) {
            return files.report(ended.phase())
                    .filter(report -> !report.errors().isEmpty())
                    .map(report -> refused(ended.phase(), report))
                    .orElseGet(() -> failed(ended));
        }
        String text;
        switch (files.inStack(assignment.stackPath(), WorkDir.LOCK, MAX_LOCK)) {
            case UntrustedFiles.Observation.Found found -> text = new String(found.content(), StandardCharsets.UTF_8);
            case UntrustedFiles.Observation.Missing missing -> text = "";
            case UntrustedFiles.Observation.TooLarge tooLarge -> {
                return new Delivery.Failed(tooLarge.why());
            }
            case UntrustedFiles.Observation.Refused refused -> {
                return new Delivery.Failed(refused.why());
            }
        }
        return switch (ProviderLock.read(text)) {
            case ProviderLock.Reading.Unreadable(var why) -> new Delivery.Failed(why);
            case ProviderLock.Reading.Sound(var lock) -> product(lock);
        };
    }

    /** Older engines print the errors of {@code init} as text. */
    private Delivery failed(WrapperResult ended) {
        List<Diagnostic> printed =
                ended.phase().equals("init") && ended.code() == 1 ? files.printedErrors("init") : List.of();
        return printed.isEmpty() ? new Delivery.Failed(ended.text()) : new Delivery.Rejected(printed);
    }

    private Delivery bundled(byte[] planFile, ProviderLock lock) {
        return switch (WrittenFiles.collect(paths, assignment, files)) {
            case WrittenFiles.Result.Refused(var why) -> new Delivery.Rejected(List.of(why));
            case WrittenFiles.Result.Collected(var written) -> {
                byte[] bundle = new PlanBundle(
                                planFile,
                                written,
                                assignment.inputs().secrets(),
                                assignment.inputs().upstreams())
                        .pack();
                yield bundle.length > RunApi.MAX_PRODUCT
                        ? new Delivery.Failed("the plan and the files that it wrote exceed " + RunApi.MAX_PRODUCT
                                + " bytes; split the stack")
                        : new Delivery.Plan(bundle, lock.text());
            }
        };
    }

    /** Only planning asks anybody outside; setting up knows nothing but the tree and the packages beside it. */
    private static Delivery refused(String phase, EngineReport report) {
        return phase.equals(EngineCommands.PLAN) && !report.misconfigured()
                ? new Delivery.Unplanned(report.diagnostics())
                : new Delivery.Rejected(report.diagnostics());
    }

    /** Pruned by the engine, and nothing but pruned: what it left must stand in the stack's lock as it is. */
    private Delivery product(ProviderLock lock) {
        Optional<ProviderLock.Entry> stray = lock.beyond(given);
        if (stray.isPresent()) {
            return new Delivery.Failed(
                    "the plan's dependency lock has a provider version that the stack does not allow:  "
                            + stray.get().address() + " " + stray.get().version());
        }
        return switch (files.read(paths.plan(), RunApi.MAX_PRODUCT)) {
            case UntrustedFiles.Observation.Found found -> bundled(found.content(), lock);
            case UntrustedFiles.Observation.Missing missing -> new Delivery.Failed("the engine wrote no plan file");
            case UntrustedFiles.Observation.TooLarge tooLarge -> new Delivery.Failed(tooLarge.why());
            case UntrustedFiles.Observation.Refused refused -> new Delivery.Failed(refused.why());
        };
    }
}
