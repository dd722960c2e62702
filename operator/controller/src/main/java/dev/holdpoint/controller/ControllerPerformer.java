package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RequeueState;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.controller.pullrequest.PullRequestBranch;
import dev.holdpoint.controller.pullrequest.PullRequestMerge;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.flow.Step;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.modules.ModuleStore;
import dev.holdpoint.reconcile.runs.RunReports;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes one step of the controller. Every step is safe to repeat. */
final class ControllerPerformer {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerPerformer.class);

    /** Bytes that must be free before a plan run starts: those under way will want some as well. */
    private static final long UNDER_WAY = 4 << 20;

    private final Runs runs;
    private final Plans plans;
    private final RunDriver driver;
    private final Clock clock;
    private final ChangeBranch branches;
    private final RejectedPushes pushes;
    private final RunReports reports;
    private final MergeOfChange merges;
    private final GroupMerger merger;
    private final SshSigner operator;
    private final WarmPoolRefill next;
    private final PullRequestMerge pullRequests;
    private final ChangeSplitter splitter;

    ControllerPerformer(
            Runs runs,
            Plans plans,
            RunDriver driver,
            Clock clock,
            ControllerDependencies parts,
            MergeOfChange merges,
            WarmPoolRefill next,
            PullRequestMerge pullRequests,
            ChangeSplitter splitter) {
        this.splitter = splitter;
        this.runs = runs;
        this.plans = plans;
        this.driver = driver;
        this.clock = clock;
        this.branches = parts.branches();
        this.pushes = parts.pushes();
        this.reports = parts.reports();
        this.merges = merges;
        this.merger = new GroupMerger(clock);
        this.operator = parts.operator();
        this.next = next;
        this.pullRequests = pullRequests;
    }

    Outcome perform(Step step, ControllerObservation seen) {
        return switch (step) {
            case Step.Accept accept ->
                Outcome.status(s -> {
                    s.phase = Phase.Pending;
                    s.round = 1;
                });
            case Step.BuildBranch build -> buildBranch(seen, false);
            case Step.PlanAndBuildBranch build -> buildBranch(seen, true);
            case Step.MarkOpen open -> Outcome.status(s -> s.phase = Phase.Open);
            case Step.BeginPlanning begin -> beginPlanning(begin, seen);
            case Step.StartPlan start -> missingInput(RunKind.PLAN, seen).orElseGet(() -> startPlan(start, seen));
            case Step.StartRender start -> {
                runs.start(order(RunKind.RENDER, start.attempt(), seen));
                yield Outcome.DONE;
            }
            case Step.ReportPlan report ->
                Outcome.status(s -> {
                    PlanReport.write(s, seen);
                    s.approvals = null;
                });
            case Step.PublishPreview publish -> publish(seen);
            case Step.MarkAwaitingApproval mark -> {
                expectAnother(seen, false);
                yield Outcome.status(s -> {
                    s.phase = Phase.AwaitingApproval;
                    PlanReport.write(s, seen);
                });
            }
            case Step.MarkReviewed mark -> withoutApprovals(Phase.Reviewed, seen);
            case Step.MarkDrafted mark -> withoutApprovals(Phase.Drafted, seen);
            case Step.Refuse refuse -> {
                expectAnother(seen, true);
                yield Outcome.status(s -> {
                    s.phase = Phase.Refused;
                    s.line = null;
                    PlanReport.refuse(s, seen, refuse.findings());
                });
            }
            case Step.StartApply apply -> missingInput(RunKind.APPLY, seen).orElseGet(() -> startApply(seen));
            case Step.RequestRequeue request -> Outcome.status(s -> s.requeue = RequeueState.Requested);
            case Step.RequeueApply requeue -> {
                runs.discardApply(context(seen).uid(), any -> true);
                yield Outcome.DONE;
            }
            case Step.EndRequeue end -> Outcome.status(s -> s.requeue = null);
            case Step.Merge merge -> merge(context(seen));
            case Step.CleanUp clean -> cleanUp(context(seen));
            case Step.End end ->
                end(
                        end,
                        seen.planning()
                                .map(ControllerObservation.Planning::split)
                                .orElse(ChangeSplitter.Observation.NONE));
            case Step.Unsplit unsplit -> {
                splitter.unsplit(seen.planning().orElseThrow().split());
                yield Outcome.status(s -> {
                    s.members = null;
                    s.findings = null;
                });
            }
            case Step.JoinQueue join -> Outcome.DONE;
            case Step.Waiting wait -> {
                seen.context().map(ChangeContext::change).ifPresent(next::makeRoomFor);
                yield waiting(wait, seen, clock.instant());
            }
        };
    }

    /** The part of the status that goes with a wait. */
    static Outcome waiting(Step.Waiting step, ControllerObservation seen, Instant now) {
        if (step instanceof Step.FollowMembers) {
            return Outcome.status(seen.planning().orElseThrow().split().report());
        }
        return step instanceof Step.AwaitLine && context(seen).change().getStatus().outdatedSince == null
                ? Outcome.status(s ->
                        s.outdatedSince = now.truncatedTo(ChronoUnit.SECONDS).toString())
                : Outcome.DONE;
    }

    private Outcome withoutApprovals(Phase phase, ControllerObservation seen) {
        expectAnother(seen, phase == Phase.Drafted);
        return Outcome.status(s -> {
            s.phase = phase;
            PlanReport.write(s, seen);
            s.approvals = null;
        });
    }

    private Outcome end(Step.End end, ChangeSplitter.Observation split) {
        Consumer<ChangeStatus> ended = s -> s.phase = Phases.phase(end.stage());
        if (split.facts().merged().isPresent()) {
            return Outcome.status(split.report().andThen(ended));
        }
        splitter.end(split);
        return Outcome.status(ended);
    }

    private Optional<Outcome> missingInput(RunKind kind, ControllerObservation seen) {
        return driver.missingInput(context(seen), kind).map(Outcome::stalled);
    }

    private Outcome startApply(ControllerObservation seen) {
        RunRequest order = order(RunKind.APPLY, 1, seen);
        next.giveWay(order.stack());
        runs.start(order);
        return Outcome.DONE;
    }

    /** Where a plan would find no place, none is made. */
    private Outcome startPlan(Step.StartPlan start, ControllerObservation seen) {
        Optional<String> full =
                plans.full(Math.max(UNDER_WAY, reports.wanted(context(seen).uid())));
        if (full.isPresent()) {
            return Outcome.stalled("no plan is made: " + full.get());
        }
        runs.start(order(RunKind.PLAN, start.attempt(), seen));
        return Outcome.DONE;
    }

    /** Only after a plan, which says that runs can work with these settings; they may have moved since. */
    private void expectAnother(ControllerObservation seen, boolean soon) {
        if (seen.plan().isPresent()) {
            try {
                next.like(List.of(order(RunKind.PLAN, 1, seen), order(RunKind.RENDER, 1, seen)), soon);
            } catch (Stalled e) {
                LOG.info("no warm run is started for the next round: {}", e.getMessage());
            }
        }
    }

    private static ChangeContext context(ControllerObservation seen) {
        return seen.context()
                .orElseThrow(() -> new Stalled("the settings of this change's stack are not in force; sign them"));
    }

    /**
     * A change that is refused before planning has no branch. An existing one has outdated edits and is removed; the
     * next reconcile observes the refusal and reports it. A commit that some stack may not be allowed to run is held on a ref
     * that starts no CI, until its review is published.
     */
    private Outcome buildBranch(ControllerObservation seen, boolean plan) {
        ChangeContext context = context(seen);
        EditsOfChange.Building building = branches.fresh(context);
        // Where there is no branch, this very building was judged when it was looked at.
        boolean judged = seen.round().orElseThrow().branch().source() instanceof SourceStatus.Unbuilt;
        Optional<String> commit = building instanceof EditsOfChange.Building.Ready ready
                        && (judged || branches.against(context, building).isEmpty())
                ? Optional.of(context.repository().write(ready.draft().signedBy(operator)))
                : Optional.empty();
        boolean held = commit.filter(it -> ParentChanges.of(context.change()).isPresent()
                        || branches.needsPermission(context, it)
                        || splitter.splits(context, it))
                .isPresent();
        List<RefMove> moves = new ArrayList<>(ChangeRefs.moveTo(context, commit, held));
        Optional<String> open =
                commit.filter(any -> !held && seen.snapshot().change().phase() == FlowPhase.PENDING);
        open.flatMap(it -> PullRequestBranch.first(context, operator, it)).ifPresent(moves::add);
        Optional<Instant> started = plan && open.isPresent() ? planEarly(seen) : Optional.empty();
        Outcome pushed = pushes.push(context, moves);
        return pushed.trouble().isPresent()
                ? pushed
                : started.map(at -> Outcome.status(s -> ChangeStep.PREPARE.ended(s, at)))
                        .orElse(pushed);
    }

    /**
     * Returns when the run was started. A run that cannot start must not hold up the pull request, which is where people learn why: {@link
     * Step.StartPlan} tries again and reports it.
     */
    private Optional<Instant> planEarly(ControllerObservation seen) {
        try {
            Outcome outcome = missingInput(RunKind.PLAN, seen).orElseGet(() -> startPlan(new Step.StartPlan(1), seen));
            return outcome.trouble().isEmpty() ? Optional.of(clock.instant()) : Optional.empty();
        } catch (Stalled | Unavailable e) {
            LOG.info("the plan run starts after the push: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private Outcome beginPlanning(Step.BeginPlanning begin, ControllerObservation seen) {
        if (begin.round() > seen.snapshot().change().round()) {
            // Only an earlier round has runs to remove, and listing them takes time.
            runs.discard(context(seen).uid());
        }
        return Outcome.status(s -> {
            s.phase = Phase.Planning;
            s.draft = begin.round() == seen.snapshot().change().round() ? s.draft : null;
            s.round = begin.round();
            if (s.line != null) {
                // Or each new plan could be outdated before its delay is checked again.
                s.line.yieldsAt = null;
            }
            s.diff = null;
            s.findings = null;
            // The votes of the round before are the attestor's to take away; it does when it counts this one's.
            s.approvals = null;
            s.summary = null;
            s.tier = null;
        });
    }

    private Outcome publish(ControllerObservation seen) {
        ChangeContext context = context(seen);
        ChangeBranch.Standing branch = seen.verifiedBranch().orElseThrow();
        String commit = seen.rendered().orElseThrow().previewCommit();
        List<RefMove> moves = new ArrayList<>(ChangeRefs.moveTo(context, Optional.of(commit), false));
        ModuleStore.update(context, branch.changeCommit(), operator).ifPresent(moves::add);
        return pushes.push(context, moves);
    }

    private static RunRequest order(RunKind kind, int attempt, ControllerObservation seen) {
        ChangeContext context = context(seen);
        return RunDriver.request(
                context,
                kind,
                context.settings().digest(),
                context.change().getStatus().round,
                attempt,
                seen.plan().map(plan -> Sha256.parse(plan.getSpec().digest)));
    }

    private Outcome merge(ChangeContext context) {
        return merger.merge(context, () -> {
            MergeOfChange.Merging merging = merges.merge(context);
            return new GroupMerger.Result(
                    merging instanceof MergeOfChange.Merging.Draft(var draft) ? draft.parents() : List.of(),
                    merge(context, merging));
        });
    }

    private Outcome merge(ChangeContext context, MergeOfChange.Merging merging) {
        return switch (merging) {
            case MergeOfChange.Merging.Done done -> Outcome.DONE;
            case MergeOfChange.Merging.Conflict conflict ->
                Outcome.stalled(
                        WaitReason.MERGE,
                        "applied, but the base branch changed " + String.join(", ", conflict.files())
                                + " meanwhile; merge the commit "
                                + context.change().getStatus().branch.changeCommit
                                + " by hand, with a merge commit and not squashed, and push that");
            case MergeOfChange.Merging.Draft draft -> pullRequests.merge(context, draft.commit());
        };
    }

    private Outcome cleanUp(ChangeContext context) {
        runs.discard(context.uid());
        runs.discardEndedApply(context.uid());
        return ChangeRefs.delete(context, operator, clock.instant());
    }
}
