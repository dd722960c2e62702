package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.reconcile.context.RenderCache;
import java.util.function.Consumer;

/** What a role's desk keeps, and whom it wakes when something came in. */
public record RunApiDependencies(RenderCache renders, RunReports reports, Consumer<InfrastructureChange> wake) {}
