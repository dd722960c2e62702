package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.controller.ControllerObservation.Rendered;
import dev.holdpoint.controller.ControllerObservation.Round;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.Judgement;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.QueuePosition;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.SplitRules;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads the runs, the verdict and the waits of a change that has no review yet. */
final class PlanningObserver {

    private final ControllerDependencies parts;
    private final ChangeLookup changes;
    private final BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits;
    private final HeldElsewhere elsewhere;

    PlanningObserver(
            ControllerDependencies parts,
            ChangeLookup changes,
            BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits) {

        this.parts = parts;
        this.changes = changes;
        this.splits = splits;
        this.elsewhere = new HeldElsewhere();
    }

    ControllerObservation preparing(Round round) {
        SourceStatus source = round.branch().source();
        boolean first = round.change().phase() == FlowPhase.PENDING && source instanceof SourceStatus.Unbuilt;
        QueuePosition stack = StackQueue.forPlan(round.context());
        return round.with(new ControllerSnapshot.Preparing(
                round.change(),
                source,
                first ? Optional.of(planRun(round, planJob(round))) : Optional.empty(),
                stack,
                new LazyFact<>(() -> parts.stackQueue().stateImport(round.context())),
                turn(round, stack)));
    }

    ControllerObservation planning(Round round, Basis basis) {
        ChangeContext context = round.context();
        Optional<ChangeBranch.Standing> branch = round.branch().standing();
        Optional<Runs.Observation> job = planJob(round);
        Run plan = planRun(round, job);
        Optional<Rendered> rendered = branch.flatMap(it -> rendered(round, it));
        Run render = rendered.isPresent()
                ? new Run.Delivered()
                : undelivered(round, RunKind.RENDER, job(round, RunKind.RENDER));
        ChangeSplitter.Observation split = splits.apply(
                context, commitToSplit(context, round.branch()).filter(any -> plan instanceof Run.NotStarted));
        SourceStatus source = branch.flatMap(it -> SplitRules.whyNotAlone(context, it.changeCommit()))
                .filter(any -> split.facts().members().get().isEmpty())
                .<SourceStatus>map(why -> new SourceStatus.Refused(List.of(why)))
                .orElse(round.branch().source());
        LazyFact<Optional<CapabilityGate>> gate = new LazyFact<>(() -> CapabilityGate.of(
                context, branch.orElseThrow(), context.lookups().clock().instant()));
        QueuePosition stack = StackQueue.forPlan(context);
        ControllerSnapshot snapshot = new ControllerSnapshot.Planning(
                round.change(),
                source,
                rendered.filter(it -> reportsAnother(context.change(), it.previewCommit()))
                        .map(any -> Basis.changed("the review has changed since it was shown"))
                        .orElse(basis),
                context.history().polls(context.uid()).stream()
                        .anyMatch(poll ->
                                poll.template().round() == round.change().round()),
                split.facts(),
                stack,
                parts.stackQueue().stateImport(context),
                new LazyFact<>(() -> gate.get().filter(CapabilityGate::isClosed).map(CapabilityGate::waiting)),
                turn(round, stack),
                new ControllerSnapshot.PlanRuns(
                        plan,
                        render,
                        new LazyFact<>(() ->
                                new WaitingRenders(context.lookups().runs()).before(context.uid(), job.orElseThrow()))),
                review(round, rendered));
        return round.with(snapshot, Optional.of(new ControllerObservation.Planning(rendered, split, gate)));
    }

    private QueueTurn turn(Round round, QueuePosition stack) {
        return parts.turns()
                .turn(
                        round.context().change(),
                        PlanTurns.isStackFree(round.change().phase(), stack));
    }

    private Optional<Runs.Observation> planJob(Round round) {
        return round.plan().isPresent() ? Optional.empty() : job(round, RunKind.PLAN);
    }

    private Optional<Runs.Observation> job(Round round, RunKind kind) {
        return round.context()
                .lookups()
                .runs()
                .find(
                        kind,
                        RunRoles.OPERATOR,
                        round.context().uid(),
                        round.change().round());
    }

    private Run planRun(Round round, Optional<Runs.Observation> job) {
        return round.plan().isPresent() ? new Run.Delivered() : undelivered(round, RunKind.PLAN, job);
    }

    private Run undelivered(Round round, RunKind kind, Optional<Runs.Observation> job) {
        return parts.reports()
                .undelivered(
                        job,
                        kind,
                        round.context().settings().digest(),
                        round.context().lookups().clock().instant());
    }

    private Optional<Rendered> rendered(Round round, ChangeBranch.Standing branch) {
        ChangeContext context = round.context();
        return round.plan()
                .flatMap(plan -> parts.rounds().sources(context, branch, plan))
                .map(sources -> {
                    Preview preview = parts.rounds().preview(sources);
                    Instant when = RoundDerivation.publishedAt(sources);
                    var commit = PreviewCommit.draft(
                            context.change().getSpec(), branch.changeCommit(), preview, when, parts.operator());
                    return new Rendered(sources, preview, context.repository().write(commit));
                });
    }

    private ControllerSnapshot.Review review(Round round, Optional<Rendered> rendered) {
        ChangeContext context = round.context();

        return new ControllerSnapshot.Review(
                rendered.map(it -> judgement(context, it.preview())).orElseGet(Judgement.None::new),
                rendered.isPresent()
                        && rendered.map(Rendered::previewCommit)
                                .equals(round.branch().standing().map(ChangeBranch.Standing::head)),
                CommonFactsObserver.isReported(context.change()),
                CommonFactsObserver.isPullRequestOpen(context) || CommonFactsObserver.isPullRequestUnread(context),
                ChangeGroup.isMember(context.change()),
                new LazyFact<>(() -> unplannedMembers(context)));
    }

    private Judgement judgement(ChangeContext context, Preview preview) {
        return switch (preview.derived().verdict()) {
            case Verdict.Refused refused ->
                new Judgement.Refused((int) refused.findings().stream()
                        .filter(f -> f.severity() == Severity.REFUSE)
                        .count());
            case Verdict.Humans humans -> {
                List<Objection> held = elsewhere.of(context, preview);
                yield held.isEmpty()
                        ? new Judgement.Asks(
                                preview.derived().asked().required(),
                                Phases.tier(humans.tier()).name())
                        : new Judgement.HeldElsewhere(held);
            }
        };
    }

    /** Members merge their parent's commit into a moved base branch themselves. A new commit would end their approvals. */
    private static Optional<String> commitToSplit(ChangeContext context, ChangeBranch.Found branch) {
        return ParentChanges.isSplit(context.change())
                        && branch.source() instanceof SourceStatus.Moved moved
                        && moved.byBase()
                ? context.refs()
                        .at(context.changeRefName())
                        .filter(context.change().getStatus().branch.changeCommit::equals)
                : branch.standing().map(ChangeBranch.Standing::changeCommit);
    }

    /** The API server lets nobody replace the plan in the status within a round. */
    private static boolean reportsAnother(InfrastructureChange change, String previewCommit) {
        return CommonFactsObserver.isReported(change) && !previewCommit.equals(change.getStatus().plan.head);
    }

    /** A plan, or an error of the engine, shows that the stack was allowed to run the edits. */
    private List<String> unplannedMembers(ChangeContext context) {
        if (ParentChanges.of(context.change()).isEmpty()
                || context.refs().at(context.branchRef()).isPresent()) {
            return List.of();
        }
        ChangeGroup group = ChangeGroup.of(context.change(), context.lookups().changes(changes));
        return group.stacks().stream()
                .filter(stack -> !stack.equals(context.stack()))
                .filter(stack -> group.find(stack)
                        .filter(other -> other.getStatus() != null && other.getStatus().round != null)
                        .filter(other -> other.getStatus().plan != null
                                || ChangeGroup.progress(other) == GroupMember.Progress.UNPLANNABLE
                                || context.lookups()
                                        .plans()
                                        .find(other.getMetadata().getUid(), other.getStatus().round)
                                        .isPresent())
                        .isEmpty())
                .toList();
    }
}
