package dev.holdpoint.runner;

import dev.holdpoint.ports.Engine;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunApi.Delivery;
import dev.holdpoint.ports.RunPaths;
import java.util.Optional;

/** Hands over the plan as JSON, made from the plan file alone. */
final class RenderHandler implements RunHandler {
    private final RunPaths paths;
    private final RetryingRunClient courier;
    private final EngineFiles files;
    private boolean handedOver;

    RenderHandler(RunPaths paths, Engine engine, RetryingRunClient courier) {
        this.paths = paths;
        this.courier = courier;
        this.files = new EngineFiles(paths, engine);
    }

    @Override
    public RunStateStore shelf() {
        return RunStateStore.fixed(Optional.empty());
    }

    @Override
    public Reply rendered(WrapperResult ended) {
        return Reply.no("a render run has no apply");
    }

    @Override
    public Reply go() {
        return Reply.no("a render run needs no leave");
    }

    @Override
    public synchronized Reply ended(WrapperResult ended) {
        handedOver = handedOver || courier.deliver(product(ended));
        return handedOver ? Reply.done() : Reply.wait("nobody took the JSON");
    }

    @Override
    public synchronized void lastChance() {
        if (!handedOver) {
            handedOver = courier.deliver(new Delivery.Failed("the engine's container exited without a result"));
        }
    }

    private Delivery product(WrapperResult ended) {
        if (!ended.well()) {
            return ended.stalled() ? new Delivery.Stalled(ended.text()) : new Delivery.Failed(ended.text());
        }
        return switch (files.read(EngineFiles.output(paths, "show"), RunApi.MAX_PRODUCT)) {
            case UntrustedFiles.Sight.Found found -> new Delivery.Rendered(found.content());
            case UntrustedFiles.Sight.Missing missing -> new Delivery.Failed("the engine rendered nothing");
            case UntrustedFiles.Sight.TooLarge tooLarge -> new Delivery.Failed(tooLarge.why());
            case UntrustedFiles.Sight.Refused refused -> new Delivery.Failed(refused.why());
        };
    }
}
