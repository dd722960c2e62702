package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import java.util.Optional;

/**
 * The data that one reconcile of the controller read: the snapshot to decide on, and the objects needed to execute the
 * resulting step.
 */
record ControllerObservation(
        ControllerSnapshot snapshot,
        Optional<ChangeContext> context,
        ChangeBranch.Found branch,
        Optional<InfrastructurePlan> plan,
        Optional<RoundSources> sources,
        Optional<Preview> preview,
        Optional<String> previewCommit,
        ChangeSplitter.Observation split,
        LazyFact<Optional<CapabilityGate>> gate) {}
