package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.OnBase;
import dev.holdpoint.reconcile.context.PlaceholderCommit;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.text.PullRequestText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Opens a change's pull request, shows the change's status on it, and reports when a person closes or merges it. */
public final class PullRequestRole implements Role {
    /** A requester who may not ask at all gets no pull request. */
    private static final Set<String> NOT_A_REQUESTER = Set.of("requester-not-allowed", "requester-unanswered");

    private static final String REQUIRE_STATUS =
            ". To prevent this, require the status check " + Forge.STATUS_NAME + " on that branch.";
    private static final int MAX_PROBLEM = 1000;

    private final Ports ports;
    private final Forges forges;
    private final SshSigner operator;
    private final ForgePoller poller;
    private final PullRequestStatusWriter writer;
    private final PullRequestDisplay display = new PullRequestDisplay();
    private final Alarms alarms;

    /** @param ports with the settings as the controller reads them */
    public PullRequestRole(RoleDependencies parts, Ports ports, SshSigner operator, ForgePoller poller) {
        this.ports = ports;
        this.forges = parts.forges();
        this.operator = operator;
        this.poller = poller;
        this.writer = new PullRequestStatusWriter(parts.client());
        this.alarms = new Alarms(parts.client(), ports.clock());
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
            writer.write(change, PullRequestRole::resolved);
            return ended ? RequeueIntervals.OVER : RequeueIntervals.IDLE;
        }
        if (!(new ChangeContextLoader(ports).of(change) instanceof ChangeContextLoader.Found.Set(var context))
                || !context.settings().hasForge()) {
            return RequeueIntervals.IDLE;
        }
        Forge forge = forges.of(context.settings().repository());
        if (known.isEmpty()) {
            return open(context, forge);
        }
        poller.watch(change, forge, known.get().number);
        Optional<Forge.PullRequest> pull = forge.get(known.get().number);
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
            return refused && moveBranch(context, PlaceholderCommit.write(context, operator))
                    ? RequeueIntervals.AT_ONCE
                    : RequeueIntervals.QUEUED;
        }
        PullRequestText text = new PullRequestText(context.change());
        Forge.PullRequest pull = forge.open(
                RoundDerivation.branch(context.change()),
                context.settings().repository().getSpec().baseBranch,
                text.title(),
                text.description());
        if (!pull.own() || !pull.body().startsWith(text.marker().strip())) {
            // Somebody else opened it from our branch, or it belongs to a deleted change of the same name.
            forge.close(pull.number());
            return RequeueIntervals.AGAIN;
        }
        writer.write(context.change(), it -> {
            resolved(it);
            it.number = pull.number();
            it.url = pull.url();
            it.state = PullRequestState.Open;
        });
        return RequeueIntervals.AT_ONCE;
    }

    private Duration update(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        Optional<Forge.PullRequest> open = found.filter(pull -> pull.state() == PullRequestState.Open);
        if (open.isEmpty()) {
            String reason = found.flatMap(pull -> mergedByHand(context, pull)).orElse("the pull request was closed");
            // The apply pod checks for a withdrawal once more under the lock; a merge at that point is no reason to
            // stop it.
            boolean goesOn = context.change().getStatus().phase == Phase.Applying
                    && found.filter(pull -> pull.state() == PullRequestState.Merged)
                            .isPresent();
            writer.write(context.change(), it -> {
                resolved(it);
                it.withdrawal = it.withdrawal != null || goesOn ? it.withdrawal : reason;
            });
            return RequeueIntervals.IDLE;
        }
        long comment = display.show(context, forge, open.get(), "");
        Optional<Integer> requested =
                ReviewerRequests.request(context, forge, open.get().number());
        writer.write(context.change(), it -> {
            resolved(it);
            it.comment = comment;
            requested.ifPresent(round -> it.reviewersRound = round);
        });
        return RequeueIntervals.IDLE;
    }

    /** Raises the alarm, and returns the reason to withdraw, if the pull request was merged while its plan was not applied. */
    private Optional<String> mergedByHand(ChangeContext context, Forge.PullRequest pull) {
        if (pull.state() != PullRequestState.Merged) {
            return Optional.empty();
        }
        Phase phase = context.change().getStatus().phase;
        String base = context.settings().repository().getSpec().baseBranch;
        String folder = RoundDerivation.folder(context.change());
        String merged = "pull request " + pull.number() + " was merged by hand";
        if (phase == Phase.Applying || phase == Phase.Applied) {
            if (context.refs()
                    .at(context.baseRef())
                    .flatMap(head -> context.repository().file(head, folder + "REVIEW.md"))
                    .isPresent()) {
                alarms.raise(
                        context.change(),
                        merged + " during the apply. Delete " + folder + " from " + base + REQUIRE_STATUS);
            }
            return Optional.empty();
        }
        String reason = merged + " before the apply, so " + base + " has edits that are not applied. Revert "
                + pull.mergeCommit().map(commit -> "commit " + commit).orElse("the merge") + " and open a new change"
                + REQUIRE_STATUS;
        alarms.raise(context.change(), reason);
        return Optional.of(reason);
    }

    private Duration finish(ChangeContext context, Forge forge, Optional<Forge.PullRequest> found) {
        if (found.isEmpty()) {
            return finished(context, PullRequestState.Closed, Optional.empty());
        }
        Forge.PullRequest pull = found.get();
        ChangeStatus status = context.change().getStatus();
        mergedByHand(context, pull);
        if (pull.state() != PullRequestState.Open) {
            return finished(context, pull.state(), Optional.of(display.show(context, forge, pull, "")));
        }
        String note = "";
        if (status.phase == Phase.Applied) {
            // The controller drops the preview when it merges. After a conflict, a person must merge without it too.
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
        writer.write(context.change(), it -> {
            resolved(it);
            it.state = state;
            comment.ifPresent(id -> it.comment = id);
        });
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

    private static void resolved(PullRequestStatus pull) {
        pull.problem = null;
        pull.nextActor = null;
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        writer.write(change, it -> {
            it.problem = Excerpt.marked(why, MAX_PROBLEM);
            it.nextActor = (administrator ? Actor.PLATFORM : Actor.HOLDPOINT).word();
        });
    }
}
