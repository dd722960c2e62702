package dev.holdpoint.controller;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.Judgement;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.QueueTurn;
import dev.holdpoint.core.flow.Run;
import dev.holdpoint.core.flow.SettingsStanding;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.InlineBase;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.DraftChecks;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.edits.OpenChangeLimit;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.reconcile.edits.SplitRules;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.state.HeldElsewhere;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads everything that the controller decides on, and changes nothing. */
final class ControllerObserver {

    private final Ports ports;
    private final ChangeContextLoader contextLoader;
    private final ChangeBranch branches;
    private final RejectedPushes pushes;
    private final RoundReader rounds;
    private final RunReports reports;
    private final ApplyRuns applies;
    private final HeldElsewhere elsewhere;
    private final UploadCheck uploads;
    private final StackQueue neighbours;
    private final Successions successions;
    private final PlanTurns turns;
    private final WaitingRenders waiting;
    private final SshSigner operator;
    private final Changes changes;
    private final EndObserver ends;
    private final BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits;

    ControllerObserver(
            Ports ports,
            ControllerDependencies parts,
            Changes changes,
            BiFunction<ChangeContext, Optional<String>, ChangeSplitter.Observation> splits) {
        this.changes = changes;
        this.splits = splits;
        this.ports = ports;
        this.contextLoader = new ChangeContextLoader(ports);
        this.branches = parts.branches();
        this.pushes = parts.pushes();
        this.rounds = parts.rounds();
        this.reports = parts.reports();
        this.applies = new ApplyRuns(ports.runs(), ports.clock(), ports.steady());
        this.ends = new EndObserver(ports.runs(), applies, parts, changes, splits);
        this.elsewhere = new HeldElsewhere(ports);
        this.uploads = new UploadCheck(ports.stateStore(), ports.rounds());
        this.neighbours = parts.neighbours();
        this.successions = parts.successions();
        this.turns = parts.turns();
        this.waiting = new WaitingRenders(ports.runs(), System::nanoTime);
        this.operator = parts.operator();
    }

    ControllerObservation observe(InfrastructureChange change) {
        FlowPhase stage = Phases.stage(change.getStatus() == null ? null : change.getStatus().phase);
        if (stage == FlowPhase.NEW) {
            return arrived(change);
        }
        boolean unplanned = stage == FlowPhase.PENDING || stage == FlowPhase.OPEN || stage == FlowPhase.PLANNING;
        // A split change may have to withdraw its members, which takes a full observation.
        Optional<QueueTurn.Waiting> inLine =
                unplanned && !ParentChanges.isSplit(change) ? turns.waiting(change) : Optional.empty();
        if (inLine.isPresent()) {
            return queued(change, stage, inLine.get());
        }
        return switch (contextLoader.of(change)) {
            case ChangeContextLoader.Found.Missing(var why, var next) ->
                bare(change, stage, new SettingsStanding.NotInForce(why, next));
            case ChangeContextLoader.Found.Set(var context) ->
                stage.isEnd() ? ends.observe(context, stage) : living(context, stage);
        };
    }

    /** Inline edits that name no commit get the base branch's head now, because it may move while they are queued. */
    private ControllerObservation arrived(InfrastructureChange change) {
        SnapshotBuilder facts = new SnapshotBuilder(FlowPhase.NEW, new SettingsStanding.InForce(""));
        facts.turn = turns.turn(change, false);
        try {
            if (!(facts.turn instanceof QueueTurn.Outside)
                    && InlineBase.isUnrecorded(change)
                    && contextLoader.of(change) instanceof ChangeContextLoader.Found.Set(var context)) {
                facts.context = Optional.of(context);
            }
        } catch (Unavailable | Stalled e) {
            // The change needs a status to report this. The first reconcile that reads Git records the head.
            facts.context = Optional.empty();
        }
        return facts.withoutRound(change, successions);
    }

    /** Reads neither Git nor settings, so a waiting change takes no CPU from those that have their turn. */
    private ControllerObservation queued(InfrastructureChange change, FlowPhase stage, QueueTurn turn) {
        SnapshotBuilder facts = new SnapshotBuilder(stage, new SettingsStanding.InForce(""));
        facts.turn = turn;
        return facts.withoutRound(change, successions);
    }

    /** Everything unknown reads as "an earlier stage". */
    private ControllerObservation bare(InfrastructureChange change, FlowPhase stage, SettingsStanding settings) {
        return new SnapshotBuilder(stage, settings).withoutRound(change, successions);
    }

    private ControllerObservation living(ChangeContext context, FlowPhase stage) {
        SnapshotBuilder facts = new SnapshotBuilder(
                stage, new SettingsStanding.InForce(context.settings().digest().hex()));
        facts.context = Optional.of(context);
        int round = facts.round(context.change());
        if (context.predatesGap()) {
            // Its commits may be lost too.
            facts.apply = apply(context, stage, round);
            return facts.withoutRound(context.change(), successions);
        }
        ChangeBranch.Found branch = DraftChecks.objection(context, changes)
                .or(() -> OpenChangeLimit.objection(context, changes))
                .or(() -> pushes.objection(context))
                .map(it -> ChangeBranch.Found.only(new SourceStatus.Refused(List.of(it))))
                .orElseGet(() -> uploads.checked(context, branches.of(context)));
        facts.source = branch.source();
        if (stage == FlowPhase.REFUSED
                && branch.source() instanceof SourceStatus.Refused refused
                && !PlanReport.says(context.change().getStatus(), refused.findings())) {
            // A newly pushed version gets its findings in a new round.
            facts.source = new SourceStatus.Unbuilt();
        }
        facts.merged = context.settings().observes() && isMergedInGit(context);
        facts.unrecordedRefusal =
                stage == FlowPhase.REFUSED && !context.history().refused(context.uid(), round);
        Optional<InfrastructurePlan> plan = ports.plans().find(context.uid(), round);
        facts.basis = new StalePlanCheck(rounds)
                .of(context, stage, branch, plan, ports.clock().instant());
        Optional<RoundSources> sources = Optional.empty();
        Optional<Preview> preview = Optional.empty();
        Optional<String> previewCommit = Optional.empty();
        if (stage == FlowPhase.PENDING && facts.source instanceof SourceStatus.Unbuilt) {
            facts.plan = planRun(context, plan, planning(context, plan, round));
            facts.stateImport = neighbours.stateImport(context);
        }
        if (stage == FlowPhase.PLANNING) {
            facts.rejected = context.history().polls(context.uid()).stream()
                    .anyMatch(poll -> poll.template().round() == round);
            Optional<Runs.Observation> planning = planning(context, plan, round);
            facts.plan = planRun(context, plan, planning);
            sources = plan.flatMap(p -> branch.standing().flatMap(s -> rounds.sources(context, s, p)));
            facts.stateImport = neighbours.stateImport(context);
            facts.render = render(context, round, sources.isPresent());
            if (facts.plan instanceof Run.Running && facts.render instanceof Run.NotStarted) {
                facts.rendersBefore =
                        planning.map(p -> waiting.before(context.uid(), p)).orElse(Integer.MAX_VALUE);
            }
            preview = sources.map(s -> rounds.preview(s));
            facts.judgement = preview.map(it -> judgement(context, it)).orElseGet(Judgement.None::new);
            previewCommit = previewCommit(context, branch, sources, preview);
            facts.previewed = previewCommit.isPresent()
                    && previewCommit.equals(branch.standing().map(ChangeBranch.Standing::head));
            if (previewCommit
                    .filter(commit -> reportsAnother(context.change(), commit))
                    .isPresent()) {
                facts.basis = Basis.changed("the review has changed since it was shown");
            }
            facts.group = new LazyFact<>(() -> ChangeGroup.flowOf(context, changes));
            facts.split = splits.apply(
                    context, commitToSplit(context, branch).filter(any -> facts.plan instanceof Run.NotStarted));
            branch.standing()
                    .flatMap(it -> SplitRules.whyNotAlone(context, it.changeCommit()))
                    .filter(any -> facts.split.facts().members().get().isEmpty())
                    .ifPresent(why -> facts.source = new SourceStatus.Refused(List.of(why)));
            facts.unplannedMembers = new LazyFact<>(() -> unplannedMembers(context));
            facts.gate = new LazyFact<>(() -> CapabilityGate.of(
                    context, branch.standing().orElseThrow(), ports.clock().instant()));
        }
        facts.apply = apply(context, stage, round);
        facts.lane = neighbours.position(context, stage, facts.apply);
        facts.replan = neighbours.replanTurn(context.change());
        facts.turn = turns.turn(context.change(), PlanTurns.isStackFree(stage, facts.lane));
        return new ControllerObservation(
                facts.snapshot(context.change(), successions),
                facts.context,
                branch,
                plan,
                sources,
                preview,
                previewCommit,
                facts.split,
                facts.gate);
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

    private Optional<Runs.Observation> planning(ChangeContext context, Optional<InfrastructurePlan> plan, int round) {
        return plan.isPresent() ? Optional.empty() : find(RunKind.PLAN, context.uid(), round);
    }

    private Run planRun(ChangeContext context, Optional<InfrastructurePlan> plan, Optional<Runs.Observation> job) {
        return plan.isPresent()
                ? new Run.Delivered()
                : reports.undelivered(
                        job,
                        RunKind.PLAN,
                        context.settings().digest(),
                        ports.clock().instant());
    }

    /** The API server lets nobody replace the plan in the status within a round. */
    private static boolean reportsAnother(InfrastructureChange change, String previewCommit) {
        return SnapshotBuilder.isReported(change) && !previewCommit.equals(change.getStatus().plan.head);
    }

    /** A plan, or an error of the engine, shows that the stack was allowed to run the edits. */
    private List<String> unplannedMembers(ChangeContext context) {
        if (ParentChanges.of(context.change()).isEmpty()
                || context.refs().at(context.branchRef()).isPresent()) {
            return List.of();
        }
        ChangeGroup group = ChangeGroup.of(context.change(), changes);
        return group.stacks().stream()
                .filter(stack -> !stack.equals(context.stack()))
                .filter(stack -> group.find(stack)
                        .filter(other -> other.getStatus() != null && other.getStatus().round != null)
                        .filter(other -> other.getStatus().plan != null
                                || ChangeGroup.progress(other) == GroupMember.Progress.UNPLANNABLE
                                || ports.plans()
                                        .find(other.getMetadata().getUid(), other.getStatus().round)
                                        .isPresent())
                        .isEmpty())
                .toList();
    }

    /** Git may show the team's merge before the forge does, and there may be no forge. */
    private static boolean isMergedInGit(ChangeContext context) {
        BranchStatus branch = context.change().getStatus().branch;
        return branch != null && !context.baseHead().equals(branch.base) && OnBase.holds(context, branch.changeCommit);
    }

    private Run render(ChangeContext context, int round, boolean rendered) {
        return rendered
                ? new Run.Delivered()
                : reports.undelivered(
                        find(RunKind.RENDER, context.uid(), round),
                        RunKind.RENDER,
                        context.settings().digest(),
                        ports.clock().instant());
    }

    private Optional<Runs.Observation> find(RunKind kind, String uid, int round) {
        return ports.runs().find(kind, RunRoles.OPERATOR, uid, round);
    }

    private ApplyRun apply(ChangeContext context, FlowPhase stage, int round) {
        boolean possible = stage == FlowPhase.APPROVED || stage == FlowPhase.APPLYING;
        return possible ? applies.ofOwn(context, stage, round) : new ApplyRun.NotStarted();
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

    /** The preview commit, written to the local repository. */
    private Optional<String> previewCommit(
            ChangeContext context,
            ChangeBranch.Found branch,
            Optional<RoundSources> sources,
            Optional<Preview> preview) {
        if (sources.isEmpty() || preview.isEmpty() || branch.standing().isEmpty()) {
            return Optional.empty();
        }
        Instant when = RoundDerivation.publishedAt(sources.get());
        String expected = context.repository()
                .write(PreviewCommit.draft(
                        context.change().getSpec(),
                        branch.standing().get().changeCommit(),
                        preview.get(),
                        when,
                        operator));
        return Optional.of(expected);
    }
}
