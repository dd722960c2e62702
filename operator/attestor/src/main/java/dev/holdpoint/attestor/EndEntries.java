package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeSummary;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** Builds the ledger entry for a change that has ended. */
final class EndEntries {
    private EndEntries() {}

    static ChangeEnded fact(ChangeContext context, AttestSnapshot.Ended seen) {
        ChangeStatus status = context.change().getStatus();
        ChangeEnded.End end = ChangeEnded.End.ofPhase(status.phase.name())
                .orElseThrow(() -> new IllegalStateException(status.phase + " is no end"));
        Optional<OutcomeStatus> outcome = Optional.ofNullable(status.outcome);
        return new ChangeEnded(
                end,
                new ChangeEnded.Subject(context.id().toString(), context.uid(), seen.round()),
                seen.order()
                        .map(order -> new ChangeEnded.Order(
                                new PlanApproved.Place(context.stack(), order), Sha256.parse(status.plan.digest))),
                seen.order().flatMap(order -> move(context, order, outcome)),
                seen.mergedSeen() ? merge(context, seen.round()) : Optional.empty(),
                outcome.map(o -> o.message).orElse(ChangeProgress.of(status).message()),
                StateRestores.of(context.change())
                        .filter(restore -> end == ChangeEnded.End.APPLIED)
                        .map(RestoreSource::label),
                Optional.of(summary(context, status)),
                outside(context).filter(any -> end == ChangeEnded.End.APPLIED));
    }

    private static Optional<OutsideState> outside(ChangeContext context) {
        return switch (ChangeOperation.of(context.change())) {
            case ChangeOperation.Apply() -> Optional.empty();
            case ChangeOperation.Import(var state) -> Optional.of(OutsideState.imported(Sha256.parse(state.digest)));
            case ChangeOperation.Restore(var state, var from) ->
                Optional.of(from)
                        .filter(RestoreSource::takesIn)
                        .map(it -> new OutsideState(
                                Sha256.tryParse(it.object), it.discards(), Optional.ofNullable(it.pullRequest)));
        };
    }

    private static ChangeSummary summary(ChangeContext context, ChangeStatus status) {
        return new ChangeSummary(
                context.stack(),
                Boolean.TRUE.equals(status.observed),
                Instant.parse(context.change().getMetadata().getCreationTimestamp()),
                Optional.ofNullable(status.plan)
                        .map(plan -> plan.tier)
                        .map(tier -> Tier.valueOf(tier.name().toUpperCase(Locale.ROOT))),
                Optional.ofNullable(status.permission)
                        .flatMap(it -> time(it.askedAt)
                                .map(asked -> new ChangeSummary.Permission(asked, time(it.allowedAt)))));
    }

    /** A time that cannot be read must not keep the end out of the ledger. */
    private static Optional<Instant> time(String text) {
        try {
            return Optional.ofNullable(text).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> merge(ChangeContext context, int round) {
        return OnBase.approved(context, round)
                .flatMap(commit -> OnBase.since(context, commit).stream())
                .findFirst();
    }

    /**
     * What the run said is bounded by what is there. A run that vanished said nothing; when no later order was claimed,
     * what is there is what it left.
     */
    private static Optional<ChangeEnded.StateMove> move(
            ChangeContext context, long order, Optional<OutcomeStatus> outcome) {
        StateView state = new StateView(context.state());
        if (state.current().isEmpty() || state.lastOrder() < order) {
            return Optional.empty();
        }
        StateVersion now = state.current().get();
        Optional<Long> said = outcome.map(it -> it.serialAfter);
        if (said.isEmpty() && state.lastOrder() != order) {
            return Optional.empty();
        }
        long after = Math.min(said.orElse(now.serial), now.serial);
        long before = outcome.map(it -> it.serialBefore).orElseGet(() -> planned(context, order));
        return Optional.of(new ChangeEnded.StateMove(now.lineage, Math.min(before, after), after));
    }

    private static long planned(ChangeContext context, long order) {
        return context.history()
                .approval(new PlanApproved.Place(context.stack(), order))
                .map(approved -> switch (approved.template().state()) {
                    case ApprovalStatement.State.At(var lineage, var serial) -> serial;
                    case ApprovalStatement.State.None none -> 0L;
                })
                .orElse(0L);
    }
}
