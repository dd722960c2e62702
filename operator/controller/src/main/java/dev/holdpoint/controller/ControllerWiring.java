package dev.holdpoint.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.controller.drift.DriftDetector;
import dev.holdpoint.controller.housekeeping.InventoryPublisher;
import dev.holdpoint.controller.housekeeping.OutputPublisher;
import dev.holdpoint.controller.housekeeping.StaleRefCollector;
import dev.holdpoint.controller.pullrequest.ChangeSplitter;
import dev.holdpoint.controller.pullrequest.PullRequestRole;
import dev.holdpoint.controller.pullrequest.Revisions;
import dev.holdpoint.controller.runs.RunDriver;
import dev.holdpoint.controller.settings.SettingsReporter;
import dev.holdpoint.controller.unapplied.BaseBranchWatcher;
import dev.holdpoint.controller.unapplied.UnappliedChanges;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.BudgetedRole;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.EventRecorder;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StackLine;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.reconcile.housekeeping.OrphanedRunCollector;
import dev.holdpoint.reconcile.housekeeping.SettingsTask;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.watch.ChangePoller;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.reconcile.watch.GroupWakes;
import dev.holdpoint.reconcile.watch.LineWakes;
import dev.holdpoint.reconcile.watch.PollSources;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Constructs the controller from its parts. */
public final class ControllerWiring {
    /** A starting apply pod also waits for Git and the forge, so even a small cluster starts several. */
    private static final int FEWEST_STARTS = 3;

    private final ChangeReconciler reconciler;
    private final ChangeReconciler pullRequests;
    private final Consumer<Executor> intake;

    private final RunApi desk;
    private final BaseBranchWatcher baseBranches;
    private final DriftDetector drift;
    private final Runnable settingsMoved;
    private final ChangePoller watch;
    private final ForgePoller poller;
    private final PlanTurns turns;

    public ControllerWiring(RoleDependencies parts, SshSigner operator) {
        this(parts, operator, Installation.USUAL_CONCURRENT_PLANS);
    }

    public ControllerWiring(RoleDependencies parts, SshSigner operator, int concurrentPlans) {
        int starts = Math.max(FEWEST_STARTS, concurrentPlans);
        Ports ports = parts.ports();
        Changes changes = parts.newChanges();
        ChangeBranch branches = new ChangeBranch(new IntakeEdits(), parts.signatures(), ports.rounds());
        RenderCache renders = new RenderCache();
        RunReports reports = new RunReports();
        Successions successions = new Successions(changes, this::wake);
        this.turns = new PlanTurns(concurrentPlans, changes, this::wake, ports.clock());
        RoundReader rounds = new RoundReader(ports, renders);
        ControllerDependencies shared = new ControllerDependencies(
                branches,
                new RejectedPushes(branches),
                new TakeInPullRequests(parts.forges()),
                rounds,
                reports,
                new StackQueue(changes, ports.clock(), starts),
                successions,
                turns,
                operator);
        WarmPoolRefill next = new WarmPoolRefill(ports.runs(), ports.steady(), turns::hasSpareTurn);
        GroupMerges merges = new GroupMerges(new IntakeMerges(new IntakeEdits(), operator, ports.clock()), changes);
        EventRecorder eventRecorder = new EventRecorder(parts.client(), ports.clock(), parts.beside());

        StatusWriter reporter = new StatusWriter(parts.client(), ports.clock(), eventRecorder::announce, changes);
        UnappliedChanges unapplied = new UnappliedChanges(parts.client(), new ChangeContextLoader(parts.ports()));
        this.poller = new ForgePoller(
                this::wakePullRequest,
                ports.steady(),
                Optional.of(new ForgeCheckpoints(parts.client(), "operator", ports.clock())));
        PullRequestRole pullRequestRole = new PullRequestRole(
                parts,
                operator,
                poller,
                unapplied,
                new Revisions(successions::predecessor, successions::successor),
                changes,
                this::wakePullRequest);
        ChangeSplitter splitter = pullRequestRole.splitter();
        Role role = new ControllerRole(
                parts.lookups(),
                new ControllerObserver(
                        new ApplyRuns(ports.clock(), ports.steady()), shared, changes, splitter::observe),
                new ControllerPerformer(
                        ports.runs(),
                        ports.plans(),
                        RunDriver.of(ports),
                        ports.clock(),
                        shared,
                        merges,
                        next,
                        pullRequestRole.merge(this::wake),
                        splitter),
                reporter,
                successions,
                turns,
                ports.clock());
        this.reconciler = new ChangeReconciler(
                new GroupWakes(
                        new LineWakes(
                                new BudgetedRole(role, rounds.memoryBudget()),
                                new StackLine(changes, ports.clock()),
                                this::wake),
                        changes,
                        this::wake,
                        starts),
                changes);
        this.drift = new DriftDetector(parts, changes, rounds.memoryBudget());
        this.desk = drift.before(new ControllerRunApi(
                ports, changes, branches, operator, new RunApiDependencies(renders, reports, this::wake)));

        this.baseBranches = new BaseBranchWatcher(parts.client(), parts.ports(), unapplied);

        this.pullRequests = ChangeReconciler.following(pullRequestRole, changes.sharingCopies());
        this.intake = executor -> {
            poller.run();
            pullRequestRole.takeIn(executor);
        };
        SettingsTask settings = new SettingsTask(
                parts.lister(),
                ports.steady(),
                new SettingsReporter(parts.client(), parts.lister(), parts.ports())::report);
        OrphanedRunCollector orphans = new OrphanedRunCollector(
                ports.grants(), ports.runs(), ports.stateStore(), ports.steady(), changes, reports);
        StaleRefCollector left =
                new StaleRefCollector(parts.client(), parts.lister(), parts.ports(), changes, parts.signatures());
        Housekeeping housekeeping = Housekeeping.of(
                // First: the refs that the poller has just fetched are still cached.
                new Housekeeping.Task("unapplied-commits", baseBranches),
                new Housekeeping.Task("plan-queue", this::tendPlanQueue),
                new Housekeeping.Task("settings", settings),
                new Housekeeping.Task("orphans", orphans::runs),
                new Housekeeping.Task("next-runs", next::tend),
                new Housekeeping.Task("pull-requests", () -> takeInPullRequests(Thread::startVirtualThread)),
                new Housekeeping.Task("outputs", new OutputPublisher(parts.lister(), parts.ports())::publish),
                new Housekeeping.Task(
                        "inventories",
                        new InventoryPublisher(parts.client(), parts.lister(), parts.ports(), rounds.memoryBudget())
                                ::publishSoon),
                new Housekeeping.Task("drift", drift::stepSoon),
                // Last: nobody waits for it, and a Git server may be slow.
                new Housekeeping.Task("left-refs", left::remove));
        this.settingsMoved = () -> {
            settings.settingsMoved();
            next.settingsMoved();
            baseBranches.settingsMoved();
        };
        this.watch = new ChangePoller(
                new PollSources(parts.client(), parts.lister(), settingsMoved).of(ports.repositories(), reconciler),
                this::wake,
                housekeeping,
                parts.watchInterval());
        watch.wakeAfterMerge(branches.interests()::concerns);
    }

    private void wake(InfrastructureChange change) {
        wake(change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    private void wake(String namespace, String name) {
        reconciler.wake(namespace, name);
    }

    /** To be registered with the operator SDK. */
    public ChangeReconciler reconciler() {
        return reconciler;
    }

    /** Keeps the pull requests in step; to be registered with the operator SDK under a name of its own. */
    public ChangeReconciler pullRequests() {
        return pullRequests;
    }

    /** Polls the forges, and examines the updated pull requests on this executor. */
    public void takeInPullRequests(Executor executor) {
        intake.accept(executor);
    }

    private void wakePullRequest(InfrastructureChange change) {
        pullRequests.wake(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    /** Tells the periodic tasks that the settings have changed. {@link #watch} calls it. */
    public void settingsMoved() {
        settingsMoved.run();
    }

    /** Passes on the turns of deleted and stuck changes. {@link #watch} runs it after each poll. */
    public void tendPlanQueue() {
        turns.tend();
    }

    /** Opens changes for unapplied commits. {@link #watch} runs it after each poll. */
    public BaseBranchWatcher baseBranches() {
        return baseBranches;
    }

    /** Checks stacks for drift. {@link #watch} runs it after each poll. */
    public DriftDetector drift() {
        return drift;
    }

    /** What this role's run pods talk to. */
    public RunApi desk() {
        return desk;
    }

    /** Polls Git and the forges early, after a webhook. Returns at once. */
    public void pollSoon() {
        poller.pollSoon();
        watch.pollSoon();
    }

    /** To be run in a thread of its own, until interrupted. */
    public ChangePoller watch() {
        return watch;
    }
}
