package dev.holdpoint.runner;

import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunPaths;
import java.util.Optional;

/** The sidecar's handler for a render run: it delivers the plan as JSON, rendered from the plan file alone. */
final class RenderHandler implements RunHandler {
    private final RunPaths paths;
    private final RetryingRunClient runClient;
    private final EngineFiles files;
    private final int limitSeconds;
    private boolean handedOver;

    RenderHandler(RunPaths paths, Engine engine, int limitSeconds, RetryingRunClient runClient) {
        this.limitSeconds = limitSeconds;
        this.paths = paths;
        this.runClient = runClient;
        this.files = new EngineFiles(paths, engine);
    }

    @Override
    public RunStateStore store() {
        return RunStateStore.fixed(Optional.empty());
    }

    @Override
    public Reply rendered(WrapperResult ended) {
        return Reply.no("a render run has no apply");
    }

    @Override
    public Reply go() {
        return Reply.no("a render run needs no permission to start");
    }

    @Override
    public synchronized Reply ended(WrapperResult ended) {
        handedOver = handedOver || runClient.deliver(product(ended));
        return handedOver ? Reply.done() : Reply.wait("the plan's JSON could not be delivered");
    }

    @Override
    public synchronized void lastChance() {
        if (!handedOver) {
            handedOver = runClient.deliver(new Delivery.Failed("the engine's container exited without a result"));
        }
    }

    private Delivery product(WrapperResult ended) {
        if (ended.isTimeout()) {
            return new Delivery.TimedOut(limitSeconds);
        }
        if (!ended.well()) {
            return ended.stalled() ? new Delivery.Stalled(ended.text()) : new Delivery.Failed(ended.text());
        }
        return switch (files.read(EngineFiles.output(paths, "show"), RunApi.MAX_PRODUCT)) {
            case UntrustedFiles.Observation.Found found -> new Delivery.Rendered(found.content());
            case UntrustedFiles.Observation.Missing missing -> new Delivery.Failed("the engine rendered nothing");
            case UntrustedFiles.Observation.TooLarge tooLarge -> new Delivery.Failed(tooLarge.why());
            case UntrustedFiles.Observation.Refused refused -> new Delivery.Failed(refused.why());
        };
    }
}
