package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.DraftState;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.GroupFlow;
import dev.holdpoint.core.flow.ImportStatus;
import dev.holdpoint.core.flow.Judgement;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.ReplanTurn;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Collects the fields of a {@link ControllerObservation}. An unset field means that its step has not happened yet. */
final class SnapshotBuilder {
    private final FlowPhase stage;
    private final SettingsStanding settings;
    SourceStatus source = new SourceStatus.Unbuilt();
    Basis basis = Basis.STANDS;
    Run plan = new Run.NotStarted(1);
    Run render = new Run.NotStarted(1);
    /** Not asked for is as if there were many. */
    int rendersBefore = Integer.MAX_VALUE;

    Judgement judgement = new Judgement.None();
    boolean previewed;
    QueuePosition lane = new QueuePosition.Clear();
    ImportStatus stateImport = new ImportStatus.NotNeeded();
    ApplyRun apply = new ApplyRun.NotStarted();
    Optional<String> said = Optional.empty();
    boolean merged;
    boolean cleaned;
    boolean recorded;
    boolean rejected;
    boolean unrecordedRefusal;
    ChangeSplitter.Observation split = ChangeSplitter.Observation.NONE;
    LazyFact<GroupFlow> group = new LazyFact<>(() -> new GroupFlow(List.of()));
    LazyFact<Optional<Instant>> groupQueuedUntil = new LazyFact<>(Optional::empty);
    LazyFact<Optional<CapabilityGate>> gate = new LazyFact<>(Optional::empty);
    LazyFact<List<String>> unplannedMembers = new LazyFact<>(List::of);
    ReplanTurn replan = ReplanTurn.atOnce();
    QueueTurn turn = new QueueTurn.Granted();
    Optional<ChangeContext> context = Optional.empty();

    SnapshotBuilder(FlowPhase stage, SettingsStanding settings) {
        this.stage = stage;
        this.settings = settings;
    }

    int round(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null || status.round == null ? 1 : status.round;
    }

    /** The observation of a change that has no round in progress. */
    ControllerObservation withoutRound(InfrastructureChange change, Successions successions) {
        return new ControllerObservation(
                snapshot(change, successions),
                context,
                ChangeBranch.Found.only(source),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                split,
                gate);
    }

    ControllerSnapshot snapshot(InfrastructureChange change, Successions successions) {
        ChangeStatus status = change.getStatus();
        boolean forge = context.filter(it -> it.settings().hasForge()).isPresent();
        PullRequestStatus pull = forge && status != null ? status.pullRequest : null;
        return new ControllerSnapshot(
                stage,
                round(change),
                Withdrawals.reason(change),
                stage == FlowPhase.NEW ? Optional.empty() : successions.supersededBy(change),
                Optional.ofNullable(status).flatMap(s -> WhyFailed.of(s, said)),
                ChangeDeadline.of(change, context),
                settings,
                source,
                ChangeOperation.of(change).requested(ChangeOrigin.of(change)),
                change.getSpec().appliesInPart(),
                basis,
                plan,
                render,
                rendersBefore,
                judgement,
                previewed,
                isReported(change),
                lane,
                stateImport,
                apply,
                merged || Withdrawals.isMergedByTeam(change),
                cleaned,
                recorded,
                rejected,
                unrecordedRefusal,
                forge && (pull == null || pull.number == null || pull.problem != null),
                pull != null && pull.state == PullRequestState.Open,
                split.facts(),
                group,
                new LazyFact<>(() -> gate.get().filter(CapabilityGate::isClosed).map(CapabilityGate::waiting)),
                unplannedMembers,
                turn,
                mode(status),
                draft(change),
                context.filter(ChangeContext::predatesGap).isPresent(),
                replan,
                groupQueuedUntil);
    }

    /** Whether the status has this round's plan, with the review that the change needs now. */
    static boolean isReported(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status != null
                && status.plan != null
                && status.plan.round.equals(status.round)
                && draft(change) != DraftState.MARKED_READY;
    }

    static DraftState draft(InfrastructureChange change) {
        if (change.getSpec().stillDraft()) {
            return DraftState.DRAFT;
        }
        return change.getStatus() != null && Boolean.TRUE.equals(change.getStatus().draft)
                ? DraftState.MARKED_READY
                : DraftState.NONE;
    }

    /** Without settings, a change can only wait or end. */
    private StackMode mode(ChangeStatus status) {
        return context.map(it -> it.settings().mode())
                .orElse(status != null && Boolean.TRUE.equals(status.observed) ? StackMode.OBSERVE : StackMode.ENFORCE);
    }
}
