package dev.holdpoint.app.reconcile.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.app.derive.Preview;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.ChangeContext;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import dev.holdpoint.core.flow.AttestSnapshot;
import java.util.Optional;

/** What one pass of the attestor saw: what is decided on, and the things themselves for the step that comes of it. */
record AttestorObservation(
        AttestSnapshot snapshot,
        InfrastructureChange change,
        Optional<ChangeContext> scene,
        Optional<ChangeBranch.Standing> standing,
        Optional<InfrastructurePlan> plan,
        Optional<Preview> preview,
        Optional<RoundJudge.Counted> votes) {}
