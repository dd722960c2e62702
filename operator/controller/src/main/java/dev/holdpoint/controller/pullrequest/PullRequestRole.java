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
import dev.holdpoint.core.flow.pullrequest.Replies;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ForgePoller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Runs {@link PullRequestFlow} for each change whose pull request may need an update. */
public final class PullRequestRole implements Role {
    private static final int LOCKS = 16;

    private static final int MAX_PROBLEM = 1000;

    private final PullRequestDependencies parts;
    private final Ports ports;
    private final ForgePoller poller;
    private final PullRequestStatusWriter writer;

    private final IntakeQueue intake;
    private final StoppedNotices stopped;
    private final Revisions revisions;
    private final UnappliedChanges unapplied;
    private final List<Lock> locks =
            Stream.<Lock>generate(ReentrantLock::new).limit(LOCKS).toList();

    /** @param ports with the settings as the controller reads them */
    public PullRequestRole(
            RoleDependencies role,
            Ports ports,
            SshSigner operator,
            ForgePoller poller,
            UnappliedChanges unapplied,
            Revisions revisions,
            Changes changes) {
        this.revisions = revisions;
        this.parts = PullRequestDependencies.of(role, ports, operator, poller, changes);
        this.ports = ports;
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
    public PullRequestMerge merge() {
        return new PullRequestMerge(parts);
    }

    /** Differs whenever the change's pull request may need an update. */
    public String version(InfrastructureChange change) {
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

    /** Every update of the change's status wakes it, so there is nothing to poll for here. */
    @Override
    public Duration reconcile(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        if (status == null || status.phase == null) {
            return RequeueIntervals.IDLE;
        }

        if (status.phase == Phase.Pending && isQueued(change) && !PlanHeads.isOnSource(change)) {
            // It has no pull request before its turn.
            return RequeueIntervals.IDLE;
        }
        boolean ended = Phases.stage(status.phase).isEnd();
        boolean toUpdate = Optional.ofNullable(status.pullRequest)
                .map(pull -> pull.state)
                .map(PullRequestState.Open::equals)
                .orElse(PlanHeads.isOnSource(change));
        if (!namesForge(change) || (ended && !toUpdate)) {
            poller.forget(change);
            writer.resolved(change, it -> {});
            return ended ? RequeueIntervals.OVER : RequeueIntervals.IDLE;
        }
        if (!(new ChangeContextLoader(ports).of(change) instanceof ChangeContextLoader.Found.Set(var context))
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
        Duration again = sync(new PullRequestObserver(parts, revisions, context, forge));
        state.filter(any -> again.equals(RequeueIntervals.IDLE)).ifPresent(it -> poller.settle(change, it));
        return again;
    }

    /** Every change of a group shows the whole group, so they take turns, and read the group in their turn. */
    private Duration sync(PullRequestObserver seen) {
        Optional<Lock> turn = Optional.of(seen.context.change())
                .filter(ChangeGroup::isMember)
                .map(it -> locks.get(Math.floorMod(it.getSpec().source.pullRequest.number, LOCKS)));
        turn.ifPresent(Lock::lock);
        try {
            PullRequestSnapshot snapshot = seen.snapshot();
            PullRequestPerformer performer = new PullRequestPerformer(parts, seen, intake, unapplied);
            PullRequestStep last = Replies.run(
                    (Replies<PullRequestStep> steps) -> PullRequestFlow.decide(snapshot, steps),
                    performer::perform,
                    PullRequestStep.Last.class);
            return last instanceof PullRequestStep.Wait wait ? delay(wait) : RequeueIntervals.OVER;
        } finally {
            turn.ifPresent(Lock::unlock);
        }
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
    private boolean namesForge(InfrastructureChange change) {
        return ports.settings()
                .stack(change.getSpec().stacks.getFirst())
                .flatMap(stack -> ports.settings().repository(stack.getSpec().repository))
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
