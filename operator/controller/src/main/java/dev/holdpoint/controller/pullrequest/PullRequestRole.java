package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.controller.pullrequest.CommentCommands.Discussion;
import dev.holdpoint.controller.unapplied.UnappliedChanges;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.ChangeOrigin;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.PlanScopes;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.review.text.PullRequestText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/** Opens a change's pull request, shows the change's status on it, and reports when a person closes or merges it. */
public final class PullRequestRole implements Role {
    /** A requester who may not ask at all gets no pull request. */
    private static final Set<String> NOT_A_REQUESTER = Set.of("requester-not-allowed", "requester-unanswered");

    private static final int MAX_PROBLEM = 1000;

    private final PullRequestDependencies parts;
    private final Ports ports;
    private final ForgePoller poller;
    private final PullRequestStatusWriter writer;
    private final PullRequestDisplay display;
    private final IntakeQueue intake;
    private final OwnCommands own;
    private final SourcePullRequests sources;
    private final SplitPullRequests splits;
    private final Revisions revisions;
    private final EndedPullRequests endings;
    private final LinkedSources links;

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
        this.display = parts.display();
        this.intake = new IntakeQueue(parts);
        this.own = new OwnCommands(parts.commands(), unapplied);
        this.sources = new SourcePullRequests(parts, intake);
        this.endings = new EndedPullRequests(parts, own, sources);
        this.links = new LinkedSources(parts, sources);
        this.splits = new SplitPullRequests(parts, new ChangeSplitter(parts));
    }

    /** Decides for the controller which changes are split. */
    public ChangeSplitter splitter() {
        return splits.splitter();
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
        Optional<PullRequestStatus> known =
                Optional.ofNullable(status.pullRequest).filter(pull -> pull.number != null);
        if (status.phase == Phase.Pending && isQueued(change) && !PlanHeads.isOnSource(change)) {
            // It has no pull request before its turn.
            return RequeueIntervals.IDLE;
        }
        boolean ended = Phases.stage(status.phase).isEnd();
        if (!namesForge(change)
                || (ended
                        && known.filter(pull -> pull.state == PullRequestState.Open)
                                .isEmpty())) {
            poller.forget(change);
            writer.resolved(change, it -> {});
            return ended ? RequeueIntervals.OVER : RequeueIntervals.IDLE;
        }
        if (!(new ChangeContextLoader(ports).of(change) instanceof ChangeContextLoader.Found.Set(var context))
                || !context.settings().hasForge()) {
            return RequeueIntervals.IDLE;
        }
        Forge forge = parts.forges().of(context.settings().repository());
        Optional<String> state = ShownState.of(change, parts.client().getKubernetesSerialization());
        if (state.filter(it -> poller.resume(change, forge, it)).isPresent()) {
            return RequeueIntervals.IDLE;
        }
        Duration again = sync(context, forge, known);
        state.filter(any -> again.equals(RequeueIntervals.IDLE)).ifPresent(it -> poller.settle(change, it));
        return again;
    }

    /** @param known the pull request, once it has a number */
    private Duration sync(ChangeContext context, Forge forge, Optional<PullRequestStatus> known) {
        InfrastructureChange change = context.change();
        boolean ended = Phases.stage(change.getStatus().phase).isEnd();
        if (PlanHeads.isOnSource(change)) {
            return sources.reconcile(context, forge);
        }
        if (known.isEmpty()) {
            return open(context, forge);
        }
        poller.watch(change, forge, known.get().number);
        Optional<Forge.PullRequest> pull = forge.get(known.get().number);
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest) {
            links.link(context, forge);
        }
        Optional<InfrastructureChange> heir = revisions.heir(change).filter(any -> !isRetried(context, change));
        if (heir.isPresent()
                && pull.filter(it -> it.state() == PullRequestState.Open).isPresent()) {
            return handOver(context, forge, heir.get());
        }
        if (ParentChanges.isSplit(change)
                && (!ended || parts.sources().last(context, known.get().number).isPresent())) {
            return ended
                    ? endings.finished(context, SplitPullRequests.close(forge, pull), Optional.empty())
                    : splits.update(context, forge, pull);
        }
        return ended ? endings.finish(context, forge, pull) : update(context, forge, pull);
    }

    private static boolean isQueued(InfrastructureChange change) {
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

    /** Whether the change was refused because its requester may not ask at all. */
    static boolean isUninvited(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return ChangeGroup.phase(change) == Phase.Refused
                && status.findings != null
                && status.findings.stream().anyMatch(it -> NOT_A_REQUESTER.contains(it.rule));
    }

    /** The change commit, if it may be on a branch. */
    private static Optional<String> edits(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus().branch)
                .map(branch -> branch.changeCommit)
                .filter(commit -> context.refs()
                        .at(context.branchRef())
                        .filter(head -> context.repository().contains(head, commit))
                        .isPresent());
    }

    /** Whether a comment has planned the pull request again after a partial apply, so that no revision can have it. */
    private boolean isRetried(ChangeContext context, InfrastructureChange change) {
        return PlanScopes.isAppliedInPart(change)
                && Revisions.number(change)
                        .flatMap(number -> parts.sources().last(context, number))
                        .isPresent();
    }

    /** The earlier comment stays, so that the discussion below it keeps its subject. */
    private Duration handOver(ChangeContext context, Forge forge, InfrastructureChange heir) {
        boolean taken = Revisions.number(heir).isPresent();
        if (!taken && !isQueued(heir)) {
            return RequeueIntervals.AGAIN;
        }
        // While the revision waits in the plan queue, the comment must not go on asking for approvals.
        if (!ParentChanges.isSplit(context.change())) {
            PullRequestDisplay.comment(context, forge, context.change().getStatus().pullRequest.number, "");
        }
        return taken ? endings.finished(context, PullRequestState.Detached, Optional.empty()) : RequeueIntervals.BEHIND;
    }

    private Duration open(ChangeContext context, Forge forge) {
        if (context.change().getStatus().phase == Phase.Pending || isUninvited(context.change())) {
            return RequeueIntervals.IDLE;
        }
        PullRequestText text = new PullRequestText(context.change());
        Optional<InfrastructureChange> older =
                revisions.toContinue(context.change()).filter(it -> !isRetried(context, it));
        if (older.filter(it -> !Revisions.handsOver(it)).isPresent()) {
            return RequeueIntervals.AGAIN;
        }
        Optional<Forge.PullRequest> inherited =
                older.flatMap(Revisions::number).flatMap(forge::get).filter(it -> it.state() == PullRequestState.Open);
        if (inherited.isPresent()) {
            forge.edit(
                    inherited.get().number(),
                    text.title(),
                    text.description(context.settings().roster()));
            return opened(context, inherited.get());
        }
        PullRequestBranch branch = PullRequestBranch.fresh(context, parts.operator());
        if (branch.update(edits(context)).isEmpty()) {
            return RequeueIntervals.AGAIN;
        }
        Forge.PullRequest pull = forge.open(
                branch.name(),
                context.settings().repository().getSpec().baseBranch,
                text.title(),
                text.description(context.settings().roster()));
        if (!pull.own() || !pull.body().startsWith(text.marker().strip())) {
            // Somebody else opened it from our branch, or it belongs to a deleted change of the same name.
            forge.close(pull.number());
            return RequeueIntervals.AGAIN;
        }
        return opened(context, pull);
    }

    private Duration opened(ChangeContext context, Forge.PullRequest pull) {
        writer.resolved(context.change(), it -> {
            it.number = pull.number();
            it.branch = pull.head();
            it.url = pull.url();
            it.state = PullRequestState.Open;
        });
        return RequeueIntervals.AT_ONCE;
    }

    private Duration update(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        Optional<Forge.PullRequest> open = found.filter(pull -> pull.state() == PullRequestState.Open);
        if (open.isEmpty()) {
            Optional<String> reason = parts.handMerges().withdrawal(context, found);
            writer.resolved(
                    context.change(),
                    it -> it.withdrawal = it.withdrawal != null ? it.withdrawal : reason.orElse(null));
            return RequeueIntervals.IDLE;
        }
        Forge.PullRequest pull = open.get();
        // The branch of a pull request from an earlier release is the change's own.
        String branch = context.change().getStatus().pullRequest.branch;
        Optional<String> head = branch == null
                ? context.refs().at(context.branchRef())
                : new PullRequestBranch(context, branch, parts.operator()).update(edits(context));
        PullRequestDisplay.Shown shown = display.show(context, forge, pull, "");
        Instant commented = ports.clock().instant();
        if (head.isPresent() && branch != null) {
            head = switch (parts.planCommits().show(context, shown.changes(), pull, head.get())) {
                case PlanCommits.Result.At(var commit) -> Optional.of(commit);
                case PlanCommits.Result.Moved moved -> Optional.empty();
                case PlanCommits.Result.Denied(var why) ->
                    throw new Stalled("the plan cannot be pushed to " + branch + ": " + why
                            + "; allow the operator's account to push there, or open a new change");
            };
        }
        head.ifPresent(commit -> display.status(context, forge, pull, commit, shown.status()));
        Optional<Integer> requested =
                head.flatMap(commit -> ReviewerRequests.request(context, forge, pull.number(), commit));
        Discussion discussion = new Discussion(context, forge, pull);
        own.answer(discussion);
        writer.commented(context.change(), commented, Feedback.read(discussion).andThen(it -> {
            it.comment = shown.comment();
            requested.ifPresent(round -> it.reviewersRound = round);
        }));
        return head.isPresent() ? RequeueIntervals.IDLE : RequeueIntervals.AGAIN;
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        writer.write(change, it -> {
            it.problem = Excerpt.marked(why, MAX_PROBLEM);
            it.nextActor = (administrator ? Actor.PLATFORM : Actor.HOLDPOINT).word();
        });
    }
}
