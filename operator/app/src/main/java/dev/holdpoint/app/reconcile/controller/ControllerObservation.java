package dev.holdpoint.app.reconcile.controller;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.app.derive.Preview;
import dev.holdpoint.app.derive.RoundSources;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.ChangeContext;
import dev.holdpoint.core.flow.ControllerSnapshot;
import java.util.Optional;

/**
 * What one pass of the controller saw: the snapshot that is decided on, and the things themselves for the step that
 * comes of it.
 */
record ControllerObservation(
        ControllerSnapshot snapshot,
        Optional<ChangeContext> scene,
        ChangeBranch.Found branch,
        Optional<InfrastructurePlan> plan,
        Optional<RoundSources> sources,
        Optional<Preview> preview) {}
