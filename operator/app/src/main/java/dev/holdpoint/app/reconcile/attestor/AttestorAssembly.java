package dev.holdpoint.app.reconcile.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.app.port.Ledger;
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
import dev.holdpoint.app.reconcile.chores.Confirmations;
import dev.holdpoint.app.reconcile.chores.LateMerges;
import dev.holdpoint.app.reconcile.chores.LeftLocks;
import dev.holdpoint.app.reconcile.chores.Orphans;
import dev.holdpoint.app.reconcile.runs.DeskParts;
import dev.holdpoint.app.reconcile.runs.RunBook;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.IntakeEdits;
import dev.holdpoint.app.reconcile.scene.RenderCache;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import dev.holdpoint.app.reconcile.scene.RoundReader;
import dev.holdpoint.app.reconcile.settings.SettingsRecorder;
import dev.holdpoint.app.reconcile.watch.WatchEyes;
import dev.holdpoint.app.reconcile.watch.WorldWatch;
import dev.holdpoint.app.settings.SettingsDocket;
import java.util.function.Function;

/** The attestor, put together. */
public final class AttestorAssembly {
    private final ChangeReconciler reconciler;
    private final RunDesk desk;
    private final Runnable watch;

    /**
     * @param ledgers that can append, with the attestor's key
     * @param docket says which settings are to be recorded
     */
    public AttestorAssembly(RoleParts parts, Function<ChangeRepository, Ledger> ledgers, SettingsDocket docket) {
        Ports ports = parts.ports();
        Changes changes = new Changes(parts.client());
        ChangeBranch branches = new ChangeBranch(new IntakeEdits(), parts.signatures(), ports);
        RenderCache renders = new RenderCache();
        RunBook book = new RunBook();
        RoundReader rounds = new RoundReader(ports, renders);
        ReviewReader reviews = new ReviewReader(parts.forges(), this::wake, ports.steady());
        AttestObserver observer = new AttestObserver(
                ports, new AttestParts(branches, rounds, book, new RoundJudge(parts.signatures())), reviews);
        Announcer announcer = new Announcer(parts.client(), ports.clock(), parts.beside());
        Reporter reporter = new Reporter(parts.client(), ports.clock(), announcer::announce);
        Turns turns = new Turns(this::wake, this::exists, ports.steady());
        Role role = new AttestRole(observer, new AttestPerformer(ports, ledgers), reporter, turns, ports.clock());
        this.reconciler = new ChangeReconciler(new ThriftyRole(role, rounds.headroom()), changes);
        this.desk = new AttestDesk(ports, changes, new DeskParts(renders, book, this::wake));
        SettingsRecorder recorder = new SettingsRecorder(parts.client(), ports, ledgers, docket);
        LateMerges merges = new LateMerges(parts.client(), ports);
        LeftLocks locks = new LeftLocks(parts.client(), ports, changes);
        Orphans orphans = new Orphans(ports, changes, book);
        Confirmations confirmations = new Confirmations(parts.client(), ports.clock(), ports.steady());
        Chores chores = Chores.of(
                // First: the others ask the outside, which may be slow to answer.
                new Chores.Chore("turns", turns::remind),
                new Chores.Chore("reviews", reviews::poll),
                new Chores.Chore("confirmations", confirmations::tell),
                new Chores.Chore("ledgers", recorder::record),
                new Chores.Chore("merges", merges::clear),
                new Chores.Chore("locks", locks::free),
                new Chores.Chore("orphans", orphans::runsAndGrants));
        this.watch = new WorldWatch(
                new WatchEyes(parts.client(), () -> {}).of(ports, reconciler),
                this::wake,
                chores,
                parts.watchInterval());
    }

    private void wake(InfrastructureChange change) {
        reconciler.wake(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    private boolean exists(InfrastructureChange change) {
        return reconciler.exists(change);
    }

    /** To be registered with the operator SDK. */
    public ChangeReconciler reconciler() {
        return reconciler;
    }

    /** What this role's render pods talk to. */
    public RunDesk desk() {
        return desk;
    }

    /** To be run in a thread of its own, until interrupted. */
    public Runnable watch() {
        return watch;
    }
}
