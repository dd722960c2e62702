package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.review.derive.Preview;
import java.util.Optional;

/**
 * The data that one reconcile of the attestor read: the snapshot to decide on, and the objects needed to execute the
 * resulting step.
 */
record AttestorObservation(
        AttestSnapshot snapshot,
        InfrastructureChange change,
        Optional<ChangeContext> context,
        Optional<ChangeBranch.Standing> standing,
        Optional<InfrastructurePlan> plan,
        Optional<Preview> preview,
        Optional<RoundJudge.Counted> votes) {}
