package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.controller.unapplied.UnappliedChanges;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.pullrequest.PullRequestFlow;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.ChangeBatches;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.Lookups;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.StepFailures;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.reconcile.watch.SkipUnchanged;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Runs {@link PullRequestFlow} for each change whose pull request may need an update. The stacks of a group share one worker. */
public final class PullRequestRole implements Role {

    private static final int MAX_PROBLEM = 1000;

    private final PullRequestDependencies parts;

    private final ForgePoller poller;
    private final PullRequestStatusWriter writer;

    private final IntakeQueue intake;
    private final StoppedNotices stopped;
    private final Revisions revisions;
    private final UnappliedChanges unapplied;
    private final SkipUnchanged unchanged;
    private final ProgressPause pause;
    private final StepFailures failures;
    private final ChangeBatches groups;

    public PullRequestRole(
            RoleDependencies role,
            SshSigner operator,
            ForgePoller poller,
            UnappliedChanges unapplied,
            Revisions revisions,
            Changes changes,
            Consumer<InfrastructureChange> wake) {
        this.unchanged = new SkipUnchanged(poller, this::version);
        this.pause = new ProgressPause(role.ports().steady());
        this.failures = new StepFailures(this);
        this.groups = new ChangeBatches(
                role.batches(), wake, (label, outlines) -> Changes.listingOnce(() -> together(label, outlines)));
        this.revisions = revisions;
        this.parts = PullRequestDependencies.of(role, operator, poller, changes);

        this.poller = poller;
        this.writer = parts.writer();
        this.unapplied = unapplied;
        this.intake = new IntakeQueue(parts);
        this.stopped = new StoppedNotices(parts);
    }

    /** Decides for the controller which changes are split. */
    public ChangeSplitter splitter() {
        return new ChangeSplitter(parts);
    }

    /** Merges applied changes for the controller. */
    public PullRequestMerge merge(Consumer<InfrastructureChange> wake) {
        return new PullRequestMerge(parts, wake);
    }

    /** Differs whenever the change's pull request may need an update. */
    private String version(InfrastructureChange change) {
        return ShownState.version(change, parts.client().getKubernetesSerialization());
    }

    /** Turns updated pull requests into changes. To be called after each poll, by one thread. */
    public void takeIn(Executor executor) {
        stopped.update(intake::restart);
        intake.run(executor);
    }

    @Override
    public String name() {
        return "pull-requests";
    }

    /** A batch reads its changes from the API server. */
    @Override
    public Look look(InfrastructureChange change) {
        if (unchanged.isUnchanged(change)) {
            return Look.waits(RequeueIntervals.IDLE);
        }
        Optional<Duration> paused = pause.remaining(change).filter(any -> poller.isQuiet(change));
        if (paused.isPresent() || isInBatch(change)) {
            return Look.waits(paused.orElseGet(() -> reconcile(change)));
        }
        return isEarly(change) ? Look.waits(RequeueIntervals.IDLE) : Look.AFRESH;
    }

    /** Every update of the change's status wakes it, so there is nothing to poll for here. */
    @Override
    public Duration reconcile(InfrastructureChange change) {
        if (!isInBatch(change)) {
            return unchanged.unless(
                    change,
                    () -> update(
                            change, new PullRequestTurn(poller), parts.lookups().fresh()));
        }
        return groups.defers(change) || unchanged.isUnchanged(change)
                ? RequeueIntervals.IDLE
                : groups.submit(change.getMetadata().getLabels().get(ChangeGroup.LABEL), change, true);
    }

    /** A change has no pull request before its turn in the plan queue. A revision may have a retry to end. */
    private static boolean isEarly(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status == null
                || status.phase == null
                || (status.phase == Phase.Pending
                        && isQueued(change)
                        && !PlanHeads.isOnSource(change)
                        && change.getSpec().supersedes == null);
    }

    private static boolean isInBatch(InfrastructureChange change) {
        return change.getMetadata().getLabels().containsKey(ChangeGroup.LABEL)
                && ChangeGroup.isMember(change)
                && change.getStatus() != null
                && !isConcluded(change);
    }

    private Map<String, Duration> together(String label, List<InfrastructureChange> outlines) {
        Map<String, Duration> delays = new HashMap<>();
        outlines.forEach(it -> delays.put(it.getMetadata().getUid(), RequeueIntervals.IDLE));
        PullRequestTurn turn = new PullRequestTurn(poller);
        Lookups lookups = parts.lookups().fresh();

        for (InfrastructureChange change : parts.changes().labelled(ChangeGroup.NAMESPACE, ChangeGroup.LABEL, label)) {
            String uid = change.getMetadata().getUid();
            // Or each paused change would ask for a batch of its own. Its timer remains.
            boolean joins = isInBatch(change)
                    && ProgressPause.isProgress(change)
                    && !ChangeProgress.of(change).hasEnded();
            if (delays.containsKey(uid) || joins) {
                delays.replace(
                        uid,
                        failures.isolate(change, () -> unchanged.unless(change, () -> update(change, turn, lookups))));
            }
        }
        return delays;
    }

    private static boolean isConcluded(InfrastructureChange change) {
        return Phases.stage(change.getStatus().phase).isEnd()
                && !Optional.ofNullable(change.getStatus().pullRequest)
                        .map(pull -> pull.state)
                        .map(PullRequestState.Open::equals)
                        .orElse(PlanHeads.isOnSource(change));
    }

    private Duration update(InfrastructureChange change, PullRequestTurn turn, Lookups lookups) {
        if (isEarly(change)) {
            return RequeueIntervals.IDLE;
        }
        boolean ended = Phases.stage(change.getStatus().phase).isEnd();
        if (isConcluded(change) || !namesForge(change, lookups)) {
            poller.forget(change);
            writer.resolved(change, it -> {});
            return ended ? RequeueIntervals.OVER : RequeueIntervals.IDLE;
        }
        if (!(new ChangeContextLoader(lookups).of(change) instanceof ChangeContextLoader.Found.Set(var context))
                || !context.settings().hasForge()) {
            return RequeueIntervals.IDLE;
        }
        Revisions.number(change)
                .filter(any -> !PlanHeads.isOnSource(change))
                .ifPresent(number -> intake.noteOwn(context, number, ended));
        Forge forge = parts.forges().of(context.settings().repository());
        Optional<String> state = ShownState.of(change, parts.client().getKubernetesSerialization());
        if (state.filter(it -> poller.resume(change, forge, it)).isPresent()) {
            return RequeueIntervals.IDLE;
        }
        Duration again = sync(new PullRequestObserver(parts, revisions, context, turn.observed(forge)), turn);
        pause.updated(change);
        state.filter(any -> again.equals(RequeueIntervals.IDLE)).ifPresent(it -> poller.settle(change, it));
        return again;
    }

    private Duration sync(PullRequestObserver seen, PullRequestTurn turn) {
        PullRequestSnapshot snapshot = seen.snapshot();
        if (snapshot.pull().state() == PullState.MERGED
                && !snapshot.change().phase().isEnd()
                && seen.hasMovedOn()) {
            // Holdpoint's own merge must not pass for one before the apply.
            return RequeueIntervals.AT_ONCE;
        }
        PullRequestPerformer performer = new PullRequestPerformer(parts, seen, intake, unapplied, turn);
        PullRequestStep last = Replies.run(
                (Replies<PullRequestStep> steps) -> PullRequestFlow.decide(snapshot, steps),
                performer::perform,
                PullRequestStep.Last.class);
        if (last == PullRequestStep.Wait.IDLE && performer.isThrottled()) {
            return ProgressThrottle.STEP;
        }
        return last instanceof PullRequestStep.Wait wait ? delay(wait) : RequeueIntervals.OVER;
    }

    private static Duration delay(PullRequestStep.Wait wait) {
        return switch (wait) {
            case AT_ONCE -> RequeueIntervals.AT_ONCE;
            case SOON -> RequeueIntervals.AGAIN;
            case LATER -> RequeueIntervals.BEHIND;
            case IDLE -> RequeueIntervals.IDLE;
        };
    }

    static boolean isQueued(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus())
                .map(status -> status.queue)
                .map(queue -> queue.position)
                .isPresent();
    }

    /** Spares installations without a forge the fetch of a full reconcile. */
    private static boolean namesForge(InfrastructureChange change, Lookups lookups) {
        return lookups.settings()
                .stack(change.getSpec().stacks.getFirst())
                .flatMap(stack -> lookups.settings().repository(stack.getSpec().repository))
                .filter(repository -> repository.getSpec().forge != null)
                .isPresent();
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        writer.write(change, it -> {
            it.problem = Excerpt.marked(why, MAX_PROBLEM);
            it.nextActor = (administrator ? Actor.PLATFORM : Actor.HOLDPOINT).word();
        });
    }
}
