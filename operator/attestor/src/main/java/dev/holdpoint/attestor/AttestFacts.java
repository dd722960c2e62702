package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.BallotView;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.core.flow.StopView;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.Optional;

/** The fields of a snapshot while they are being gathered; what is not set is the earlier stage. */
final class AttestFacts {
    final FlowPhase stage;
    final int round;
    final SettingsStanding settings;
    Run render = new Run.NotStarted(1);
    PreviewCheck derived = new PreviewCheck.None();
    Basis basis = Basis.STANDS;
    int unrecorded;
    BallotView ballot = new BallotView.Pending(0, 1);
    Optional<Hold> heldBack = Optional.empty();
    Optional<Long> order = Optional.empty();
    boolean granted;
    boolean withdrawn;
    ApplyRun apply = new ApplyRun.NotStarted();
    Optional<String> intent = Optional.empty();
    boolean endRecorded;
    boolean unrecordedRefusal;
    boolean mergedSeen;
    boolean unmerged;
    LazyFact<Optional<Hold>> groupHold = new LazyFact<>(Optional::empty);
    RoundView others = RoundView.alone();
    StopView stop = StopView.none();
    StackMode mode = StackMode.ENFORCE;

    AttestFacts(FlowPhase stage, int round, SettingsStanding settings) {
        this.stage = stage;
        this.round = round;
        this.settings = settings;
    }

    AttestorObservation withoutPlan(InfrastructureChange change, Optional<ChangeContext> context) {
        return new AttestorObservation(
                snapshot(), change, context, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    AttestSnapshot snapshot() {
        return new AttestSnapshot(
                stage,
                round,
                withdrawn,
                settings,
                render,
                derived,
                basis,
                unrecorded,
                ballot,
                heldBack,
                order,
                granted,
                apply,
                intent,
                endRecorded,
                unrecordedRefusal,
                mergedSeen,
                unmerged,
                groupHold,
                stop,
                mode,
                others);
    }
}
