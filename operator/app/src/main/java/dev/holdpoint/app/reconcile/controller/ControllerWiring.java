package dev.holdpoint.app.reconcile.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.app.port.RunApi;
import dev.holdpoint.app.reconcile.BudgetedRole;
import dev.holdpoint.app.reconcile.ChangeReconciler;
import dev.holdpoint.app.reconcile.Changes;
import dev.holdpoint.app.reconcile.EventRecorder;
import dev.holdpoint.app.reconcile.Ports;
import dev.holdpoint.app.reconcile.Role;
import dev.holdpoint.app.reconcile.RoleDependencies;
import dev.holdpoint.app.reconcile.StatusWriter;
import dev.holdpoint.app.reconcile.chores.Housekeeping;
import dev.holdpoint.app.reconcile.chores.OrphanedRunCollector;
import dev.holdpoint.app.reconcile.chores.OutputPublisher;
import dev.holdpoint.app.reconcile.chores.StaleRefCollector;
import dev.holdpoint.app.reconcile.pullrequest.PullRequestRole;
import dev.holdpoint.app.reconcile.runs.RunApiDependencies;
import dev.holdpoint.app.reconcile.runs.RunReports;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.IntakeEdits;
import dev.holdpoint.app.reconcile.scene.RenderCache;
import dev.holdpoint.app.reconcile.scene.RoundReader;
import dev.holdpoint.app.reconcile.settings.RecentSettings;
import dev.holdpoint.app.reconcile.settings.SettingsReporter;
import dev.holdpoint.app.reconcile.watch.ChangePoller;
import dev.holdpoint.app.reconcile.watch.ForgePoller;
import dev.holdpoint.app.reconcile.watch.PollSources;
import dev.holdpoint.core.approval.SshSigner;

/** The controller, put together. */
public final class ControllerWiring {
    private final ChangeReconciler reconciler;
    private final ChangeReconciler pullRequests;
    private final RunApi desk;
    private final Runnable watch;

    public ControllerWiring(RoleDependencies parts, SshSigner operator) {
        RecentSettings recent = new RecentSettings(parts.ports().settings(), System::nanoTime);
        Ports ports = parts.ports().with(recent);
        Changes changes = new Changes(parts.client());
        ChangeBranch branches = new ChangeBranch(new IntakeEdits(), parts.signatures(), ports);
        RenderCache renders = new RenderCache();
        RunReports book = new RunReports();
        Successions successions = new Successions(changes, this::wake);
        RoundReader rounds = new RoundReader(ports, renders);
        ControllerDependencies shared = new ControllerDependencies(
                branches, rounds, book, new StackQueue(parts.client(), parts.ports()), successions, operator);
        ControllerObserver observer = new ControllerObserver(ports, shared);
        WarmPoolRefill next = new WarmPoolRefill(ports.runs(), ports.steady());
        ControllerPerformer performer = new ControllerPerformer(
                ports, shared, new IntakeMerges(new IntakeEdits(), operator, ports.clock()), next);
        EventRecorder announcer = new EventRecorder(parts.client(), ports.clock(), parts.beside());
        StatusWriter reporter = new StatusWriter(parts.client(), ports.clock(), announcer::announce);
        Role role = new ControllerRole(observer, performer, reporter, successions, ports.clock());
        this.reconciler = new ChangeReconciler(new BudgetedRole(role, rounds.headroom()), changes);
        this.desk = new ControllerRunApi(ports, changes, branches, new RunApiDependencies(renders, book, this::wake));
        ForgePoller poller = new ForgePoller(this::wakePullRequest, ports.steady());
        this.pullRequests = new ChangeReconciler(new PullRequestRole(parts, ports, operator, poller), changes);
        SettingsReporter settings = new SettingsReporter(parts.client(), parts.ports());
        OrphanedRunCollector orphans = new OrphanedRunCollector(ports, changes, book);
        StaleRefCollector left = new StaleRefCollector(parts.client(), parts.ports(), changes, parts.signatures());
        Housekeeping chores = Housekeeping.of(
                new Housekeeping.Chore("settings", settings::report),
                new Housekeeping.Chore("orphans", orphans::runs),
                new Housekeeping.Chore("next-runs", next::tend),
                new Housekeeping.Chore("pull-requests", poller),
                new Housekeeping.Chore("outputs", new OutputPublisher(parts.client(), parts.ports())::publish),
                // Last: nobody waits for it, and a Git server may be slow.
                new Housekeeping.Chore("left-refs", left::remove));
        this.watch = new ChangePoller(
                new PollSources(parts.client(), () -> {
                            recent.moved();
                            next.settingsMoved();
                        })
                        .of(ports, reconciler),
                this::wake,
                chores,
                parts.watchInterval());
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

    private void wakePullRequest(InfrastructureChange change) {
        pullRequests.wake(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    /** What this role's run pods talk to. */
    public RunApi desk() {
        return desk;
    }

    /** To be run in a thread of its own, until interrupted. */
    public Runnable watch() {
        return watch;
    }
}
