package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.reconcile.context.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.RoundJudge;
import dev.holdpoint.review.derive.Preview;
import java.util.Optional;

/** What one pass of the attestor saw: what is decided on, and the things themselves for the step that comes of it. */
record AttestorObservation(
        AttestSnapshot snapshot,
        InfrastructureChange change,
        Optional<ChangeContext> context,
        Optional<ChangeBranch.Standing> standing,
        Optional<InfrastructurePlan> plan,
        Optional<Preview> preview,
        Optional<RoundJudge.Counted> votes) {}
