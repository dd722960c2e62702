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
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.PlaceholderCommit;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.text.PullRequestText;
import java.time.Duration;
import java.util.List;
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

    /** @param ports with the settings as the controller reads them */
    public PullRequestRole(
            RoleDependencies role, Ports ports, SshSigner operator, ForgePoller poller, UnappliedChanges unapplied) {
        this.parts = PullRequestDependencies.of(role, ports, operator, poller);
        this.ports = ports;
        this.poller = poller;
        this.writer = parts.writer();
        this.display = parts.display();
        this.intake = new IntakeQueue(parts);
        this.own = new OwnCommands(parts.commands(), unapplied);
        this.sources = new SourcePullRequests(parts, intake);
        this.splits = new SplitPullRequests(parts, new ChangeSplitter(parts));
    }

    /** Decides for the controller which changes are split. */
    public ChangeSplitter splitter() {
        return splits.splitter();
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
        if (SourcePullRequests.showsPlan(change)) {
            return sources.reconcile(context, forge);
        }
        if (known.isEmpty()) {
            return open(context, forge);
        }
        poller.watch(change, forge, known.get().number);
        Optional<Forge.PullRequest> pull = forge.get(known.get().number);
        if (ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest) {
            sources.link(context, forge);
        }
        if (ParentChanges.isSplit(change)
                && (!ended || parts.sources().last(context, known.get().number).isPresent())) {
            return ended
                    ? finished(context, SplitPullRequests.close(forge, pull), Optional.empty())
                    : splits.update(context, forge, pull);
        }
        return ended ? finish(context, forge, pull) : update(context, forge, pull);
    }

    /** Spares installations without a forge the fetch of a full reconcile. */
    private boolean namesForge(InfrastructureChange change) {
        return ports.settings()
                .stack(change.getSpec().stacks.getFirst())
                .flatMap(stack -> ports.settings().repository(stack.getSpec().repository))
                .filter(repository -> repository.getSpec().forge != null)
                .isPresent();
    }

    private Duration open(ChangeContext context, Forge forge) {
        ChangeStatus status = context.change().getStatus();
        boolean refused = status.phase == Phase.Refused;
        if (status.phase == Phase.Pending
                || (refused
                        && status.findings != null
                        && status.findings.stream().anyMatch(it -> NOT_A_REQUESTER.contains(it.rule)))) {
            return RequeueIntervals.IDLE;
        }
        if (context.refs().at(context.branchRef()).isEmpty()) {
            return refused && moveBranch(context, PlaceholderCommit.write(context, parts.operator()))
                    ? RequeueIntervals.AT_ONCE
                    : RequeueIntervals.QUEUED;
        }
        PullRequestText text = new PullRequestText(context.change());
        Forge.PullRequest pull = forge.open(
                RoundDerivation.branch(context.change()),
                context.settings().repository().getSpec().baseBranch,
                text.title(),
                text.description(context.settings().roster()));
        if (!pull.own() || !pull.body().startsWith(text.marker().strip())) {
            // Somebody else opened it from our branch, or it belongs to a deleted change of the same name.
            forge.close(pull.number());
            return RequeueIntervals.AGAIN;
        }
        writer.resolved(context.change(), it -> {
            it.number = pull.number();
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
        long comment = display.show(context, forge, open.get(), "");
        Optional<Integer> requested =
                ReviewerRequests.request(context, forge, open.get().number(), Optional.empty());
        own.answer(new Discussion(context, forge, open.get()));
        writer.resolved(context.change(), it -> {
            it.comment = comment;
            requested.ifPresent(round -> it.reviewersRound = round);
        });
        return RequeueIntervals.IDLE;
    }

    /** The pull request of a failed change stays open. Once a comment has planned it again, the new change updates it. */
    private Duration awaitRetry(ChangeContext context, Forge forge, Forge.PullRequest pull, boolean retried) {
        if (pull.state() != PullRequestState.Open) {
            return finished(context, pull.state(), Optional.empty());
        }
        if (!retried) {
            long comment = display.show(context, forge, pull, "");
            writer.resolved(context.change(), it -> it.comment = comment);
        }
        return RequeueIntervals.IDLE;
    }

    private Duration finish(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        if (found.isEmpty()) {
            return finished(context, PullRequestState.Closed, Optional.empty());
        }
        Forge.PullRequest pull = found.get();
        ChangeStatus status = context.change().getStatus();
        if (FailedChanges.canContinue(context.change())) {
            boolean retried = parts.sources().last(context, pull.number()).isPresent();
            if (retried
                    || (pull.state() == PullRequestState.Open
                            && PullRequestAuthors.arePlanned(
                                    context.settings().stack().getSpec()))) {
                return awaitRetry(context, forge, pull, retried);
            }
        }
        if (status.phase == Phase.Failed
                && ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied
                && pull.state() == PullRequestState.Open
                && !own.answer(new Discussion(context, forge, pull))) {
            return awaitRetry(context, forge, pull, false);
        }
        parts.handMerges().check(context, pull);
        if (pull.state() != PullRequestState.Open) {
            return finished(context, pull.state(), Optional.of(display.show(context, forge, pull, "")));
        }
        String note = "";
        if (status.phase == Phase.Applied) {
            // The controller drops the preview before it merges. After a conflict, a person must merge without it too.
            String edits = status.branch.changeCommit;
            Optional<String> merge = OnBase.since(context, edits);
            if (context.refs()
                    .at(context.branchRef())
                    .filter(head -> !head.equals(edits))
                    .isPresent()) {
                display.show(context, forge, pull, "");
                return moveBranch(context, edits) ? RequeueIntervals.AT_ONCE : RequeueIntervals.AGAIN;
            }
            long comment = display.show(context, forge, pull, "");
            if (merge.isEmpty()) {
                return RequeueIntervals.IDLE;
            }
            Optional<String> refusal = forge.markMerged(pull.number(), merge.get());
            if (refusal.isEmpty()) {
                return finished(context, PullRequestState.Merged, Optional.of(comment));
            }
            note = "The edits are merged as " + merge.get() + ". " + refusal.get();
        }
        long comment = display.show(context, forge, pull, note);
        forge.close(pull.number());
        return finished(context, PullRequestState.Closed, Optional.of(comment));
    }

    private Duration finished(ChangeContext context, PullRequestState state, Optional<Long> comment) {
        poller.forget(context.change());
        writer.resolved(context.change(), it -> {
            it.state = state;
            comment.ifPresent(id -> it.comment = id);
        });
        sources.recheck(context);
        return RequeueIntervals.OVER;
    }

    /** Returns false if somebody else moved the branch first. */
    private static boolean moveBranch(ChangeContext context, String commit) {
        RefMove move = new RefMove(context.branchRef(), context.refs().at(context.branchRef()), Optional.of(commit));
        return switch (context.repository().push(List.of(move))) {
            case PushResult.Done done -> true;
            case PushResult.LeaseLost lost -> false;
            case PushResult.Denied denied ->
                throw new Stalled("the Git server does not let the operator move " + denied.ref() + ": " + denied.why()
                        + "; allow its account to force-push there");
        };
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        writer.write(change, it -> {
            it.problem = Excerpt.marked(why, MAX_PROBLEM);
            it.nextActor = (administrator ? Actor.PLATFORM : Actor.HOLDPOINT).word();
        });
    }
}
