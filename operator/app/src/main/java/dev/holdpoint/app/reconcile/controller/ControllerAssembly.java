package dev.holdpoint.app.reconcile.controller;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.app.port.RunDesk;
import dev.holdpoint.app.reconcile.Announcer;
import dev.holdpoint.app.reconcile.ChangeReconciler;
import dev.holdpoint.app.reconcile.Changes;
import dev.holdpoint.app.reconcile.Ports;
import dev.holdpoint.app.reconcile.Reporter;
import dev.holdpoint.app.reconcile.Role;
import dev.holdpoint.app.reconcile.RoleParts;
import dev.holdpoint.app.reconcile.ThriftyRole;
import dev.holdpoint.app.reconcile.chores.Chores;
import dev.holdpoint.app.reconcile.chores.LeftRefs;
import dev.holdpoint.app.reconcile.chores.Orphans;
import dev.holdpoint.app.reconcile.chores.OutputPublisher;
import dev.holdpoint.app.reconcile.pullrequest.PullRequestRole;
import dev.holdpoint.app.reconcile.runs.DeskParts;
import dev.holdpoint.app.reconcile.runs.RunBook;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.IntakeEdits;
import dev.holdpoint.app.reconcile.scene.RenderCache;
import dev.holdpoint.app.reconcile.scene.RoundReader;
import dev.holdpoint.app.reconcile.settings.RecentSettings;
import dev.holdpoint.app.reconcile.settings.SettingsReporter;
import dev.holdpoint.app.reconcile.watch.ForgePoller;
import dev.holdpoint.app.reconcile.watch.WatchEyes;
import dev.holdpoint.app.reconcile.watch.WorldWatch;
import dev.holdpoint.core.approval.SshSigner;

/** The controller, put together. */
public final class ControllerAssembly {
    private final ChangeReconciler reconciler;
    private final ChangeReconciler pullRequests;
    private final RunDesk desk;
    private final Runnable watch;

    public ControllerAssembly(RoleParts parts, SshSigner operator) {
        RecentSettings recent = new RecentSettings(parts.ports().settings(), System::nanoTime);
        Ports ports = parts.ports().with(recent);
        Changes changes = new Changes(parts.client());
        ChangeBranch branches = new ChangeBranch(new IntakeEdits(), parts.signatures(), ports);
        RenderCache renders = new RenderCache();
        RunBook book = new RunBook();
        Successions successions = new Successions(changes, this::wake);
        RoundReader rounds = new RoundReader(ports, renders);
        ControllerParts shared = new ControllerParts(
                branches, rounds, book, new Neighbours(parts.client(), parts.ports()), successions, operator);
        ControllerObserver observer = new ControllerObserver(ports, shared);
        NextRuns next = new NextRuns(ports.runs(), ports.steady());
        ControllerPerformer performer = new ControllerPerformer(
                ports, shared, new IntakeMerges(new IntakeEdits(), operator, ports.clock()), next);
        Announcer announcer = new Announcer(parts.client(), ports.clock(), parts.beside());
        Reporter reporter = new Reporter(parts.client(), ports.clock(), announcer::announce);
        Role role = new ControllerRole(observer, performer, reporter, successions, ports.clock());
        this.reconciler = new ChangeReconciler(new ThriftyRole(role, rounds.headroom()), changes);
        this.desk = new ControllerDesk(ports, changes, branches, new DeskParts(renders, book, this::wake));
        ForgePoller poller = new ForgePoller(this::wakePullRequest, ports.steady());
        this.pullRequests = new ChangeReconciler(new PullRequestRole(parts, ports, operator, poller), changes);
        SettingsReporter settings = new SettingsReporter(parts.client(), parts.ports());
        Orphans orphans = new Orphans(ports, changes, book);
        LeftRefs left = new LeftRefs(parts.client(), parts.ports(), changes, parts.signatures());
        Chores chores = Chores.of(
                new Chores.Chore("settings", settings::report),
                new Chores.Chore("orphans", orphans::runs),
                new Chores.Chore("next-runs", next::tend),
                new Chores.Chore("pull-requests", poller),
                new Chores.Chore("outputs", new OutputPublisher(parts.client(), parts.ports())::publish),
                // Last: nobody waits for it, and a Git server may be slow.
                new Chores.Chore("left-refs", left::remove));
        this.watch = new WorldWatch(
                new WatchEyes(parts.client(), () -> {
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
    public RunDesk desk() {
        return desk;
    }

    /** To be run in a thread of its own, until interrupted. */
    public Runnable watch() {
        return watch;
    }
}
