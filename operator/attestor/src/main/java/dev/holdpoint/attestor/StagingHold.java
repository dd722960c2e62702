package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.attestor.AttestorObservation.Planned;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.StagingGate;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.StackApply;
import dev.holdpoint.core.ledger.StagingRecord;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.branch.PinnedVersions;
import dev.holdpoint.reconcile.branch.StagingInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.StagingSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Holds an approved plan until its staging stack has applied the shared inputs, and records in the ledger why it may go. */
record StagingHold(Changes changes, Clock clock) implements ApplyHold {

    private static final String HELD = "approved, and waiting for staging: ";

    /** Staging's merge wakes the change earlier. */
    private static final Duration RECHECK = Duration.ofMinutes(1);

    /** Further destroys of a staging plan are reported as missing there. */
    private static final int MAX_DESTROYS = 500;

    @Override
    public Optional<Outcome> check(Rendered seen) {
        return gated(seen).flatMap(check -> held(seen, check));
    }

    private Optional<StagingCheck> gated(Rendered seen) {
        // Whole seconds, as in the ledger, so that an audit finds the same end of the soak.
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return StagingInputs.areGated(seen.context())
                ? Optional.of(StagingCheck.of(seen, changes, now))
                : Optional.empty();
    }

    private Optional<Outcome> held(Rendered seen, StagingCheck check) {
        if (check.state() == StagingState.Skipped) {
            return Optional.empty();
        }
        String why = HELD + new StagingReport(seen, check).message();
        Instant now = clock.instant();
        if (check.gate().isEmpty()) {
            return Optional.of(Outcome.awaits(WaitReason.STAGING, Actor.PLATFORM, why, now.plus(RECHECK)));
        }
        return switch (check.gate().get()) {
            case StagingGate.NotNeeded none -> Optional.empty();
            case StagingGate.Passed passed -> Optional.empty();
            case StagingGate.Soaking soaking ->
                Optional.of(
                        Outcome.waits(WaitReason.STAGING, why, soaking.until().orElse(now)));
            case StagingGate.Waiting(var last, var missing) ->
                Optional.of(
                        missing.isEmpty() && last.orElseThrow().result() == StackApply.Result.RUNNING
                                ? Outcome.waits(WaitReason.STAGING, why, now)
                                : Outcome.awaits(
                                        WaitReason.STAGING,
                                        Actor.REQUESTER,
                                        why
                                                + ". Apply the same inputs there, or have two people run holdpoint skip-staging",
                                        now.plus(RECHECK)));
        };
    }

    @Override
    public PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        ChangeContext context = seen.context();
        if (context.settings().stack().getSpec().staging == null
                && !new StagingSettings(context.history().proven()).isStaging(context.stack())) {
            return approved;
        }
        Optional<StagingCheck> check = gated(seen);
        if (check.flatMap(it -> held(seen, it)).isPresent()) {
            throw new Unavailable("the staging stack changed while the order was being numbered");
        }
        boolean stateOnly = ChangeOperation.of(context.change()).storesState();
        return approved.with(new StagingRecord(
                stateOnly,
                PinnedVersions.of(context, seen.standing(), seen.plan()),
                stateOnly
                        ? List.of()
                        : StagingReport.destroys(seen).stream()
                                .limit(MAX_DESTROYS)
                                .toList(),
                check.filter(it -> it.state() == StagingState.Passed)
                        .flatMap(StagingCheck::gate)
                        .flatMap(StagingGate::applied)
                        .map(apply -> apply.approved().place()),
                check.filter(it -> it.state() == StagingState.Skipped)
                        .map(it -> new StagingRecord.Skip(
                                seen.votes().poll().origin(),
                                it.skips().values().stream()
                                        .limit(StagingSkip.PEOPLE)
                                        .toList()))));
    }

    /** Numbering an order writes no status, so the steps after it report that staging has passed. The status then keeps that report. */
    @Override
    public void report(Planned observed, ChangeStatus status) {
        if (observed instanceof Rendered seen) {
            gated(seen)
                    .filter(check -> seen.snapshot().order().isEmpty()
                            || held(seen, check).isEmpty())
                    .ifPresent(check -> status.staging = new StagingReport(seen, check).status(changes));
        }
    }
}
