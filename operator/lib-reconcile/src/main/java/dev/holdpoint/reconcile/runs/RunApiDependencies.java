package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.round.RenderCache;
import java.util.function.Consumer;

/** The stores that a role's {@code RunApi} writes to, and the callback that triggers a reconcile after a delivery. */
public record RunApiDependencies(RenderCache renders, RunReports reports, Consumer<InfrastructureChange> wake) {}
