package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.round.RenderCache;
import java.util.function.Consumer;

/** The stores that a role's {@code RunApi} writes to, and the callback that triggers a reconcile after a delivery. */
public record RunApiDependencies(RenderCache renders, RunReports reports, Consumer<InfrastructureChange> wake) {
    /** Stores the product of a render run. */
    public void keepRender(RunApi.RunPod pod, String planDigest, byte[] json) {
        renders.keep(pod.changeUid(), pod.round(), planDigest, json);
        reports.delivered(
                pod,
                () -> renders.length(pod.changeUid(), pod.round(), planDigest).isPresent());
    }
}
