package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.reconcile.context.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import java.util.Optional;

/**
 * What one pass of the controller saw: the snapshot that is decided on, and the things themselves for the step that
 * comes of it.
 */
record ControllerObservation(
        ControllerSnapshot snapshot,
        Optional<ChangeContext> context,
        ChangeBranch.Found branch,
        Optional<InfrastructurePlan> plan,
        Optional<RoundSources> sources,
        Optional<Preview> preview) {}
