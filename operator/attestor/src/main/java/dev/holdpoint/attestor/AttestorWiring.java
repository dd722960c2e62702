package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.attestor.backend.BackendDependencies;
import dev.holdpoint.attestor.backend.BackendKeeper;
import dev.holdpoint.attestor.backend.BackendSchedule;
import dev.holdpoint.attestor.checkpoints.CheckpointSchedule;
import dev.holdpoint.attestor.checkpoints.CheckpointWriter;
import dev.holdpoint.attestor.copies.CopyDependencies;
import dev.holdpoint.attestor.copies.CopySchedule;
import dev.holdpoint.attestor.copies.StateCopier;
import dev.holdpoint.attestor.housekeeping.Confirmations;
import dev.holdpoint.attestor.housekeeping.LateMerges;
import dev.holdpoint.attestor.housekeeping.PauseRecorder;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.attestor.housekeeping.StaleLockReleaser;
import dev.holdpoint.attestor.housekeeping.UnrecordedEnds;
import dev.holdpoint.attestor.versions.ExpiredVersionMarker;
import dev.holdpoint.attestor.versions.VersionExpirySchedule;
import dev.holdpoint.ports.git.Ledger;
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
import dev.holdpoint.reconcile.context.StackLine;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.reconcile.housekeeping.Housekeeping;
import dev.holdpoint.reconcile.housekeeping.OrphanedRunCollector;
import dev.holdpoint.reconcile.housekeeping.SettingsTask;
import dev.holdpoint.reconcile.round.EarlierRevisions;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.reconcile.watch.ChangePoller;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import dev.holdpoint.reconcile.watch.GroupWakes;
import dev.holdpoint.reconcile.watch.LineWakes;
import dev.holdpoint.reconcile.watch.PollSources;
import dev.holdpoint.settings.PendingSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Constructs the attestor from its parts. */
public final class AttestorWiring {
    private final ChangeReconciler reconciler;
    private final ReviewReader reviews;
    private final PauseRecorder pauses;
    private final RunApi desk;
    private final ChangePoller watch;

    /** An attestor without an adapter for backends, where a stack with {@code spec.backend} applies nothing. */
    public AttestorWiring(
            RoleDependencies parts,
            Function<ChangeRepository, Ledger> ledgers,
            PendingSettings pendingSettings,
            RecoveryPointLookups recoveryPoints,
            Optional<CopyDependencies> copies) {
        this(parts, ledgers, pendingSettings, recoveryPoints, copies, Optional.empty());
    }

    /**
     * @param ledgers that can append, with the attestor's key
     * @param pendingSettings says which settings are to be recorded
     * @param copies without them, a repository that asks for state copies applies nothing, and no state version expires
     */
    public AttestorWiring(
            RoleDependencies parts,
            Function<ChangeRepository, Ledger> ledgers,
            PendingSettings pendingSettings,
            RecoveryPointLookups recoveryPoints,
            Optional<CopyDependencies> copies,
            Optional<BackendDependencies> backends) {
        Ports ports = parts.ports();
        Changes changes = parts.newChanges();
        ChangeBranch branches = new ChangeBranch(new IntakeEdits(), parts.signatures(), ports.rounds());
        RenderCache renders = new RenderCache();
        RunReports reports = new RunReports();
        RoundReader rounds = new RoundReader(ports, renders);
        this.reviews = new ReviewReader(
                parts.forges(),
                changes,
                this::wake,
                ports.steady(),
                new ForgeCheckpoints(parts.client(), "attestor", ports.clock()));
        StopRequests stops = new StopRequests(reviews::observed, changes, ports.clock());
        AttestorDependencies shared = new AttestorDependencies(
                branches,
                rounds,
                reports,
                new RoundJudge(parts.signatures(), new EarlierRevisions(changes)::of),
                stops);
        AttestObserver observer = new AttestObserver(
                new ApplyRuns(ports.clock(), ports.steady()), ports.rounds(), shared, reviews, changes);
        EventRecorder eventRecorder = new EventRecorder(parts.client(), ports.clock(), parts.beside());

        StatusWriter reporter = new StatusWriter(parts.client(), ports.clock(), eventRecorder::announce, changes);

        List<ApplyHold> holds = new ArrayList<>();
        holds.add(new RejectionHold(changes, shared.judge(), reviews, ports.clock()));
        holds.add(new PauseHold(ports.clock()));
        holds.add(new TakeInHold(reviews::observed, ports.clock()));
        holds.add(new OtherStacksHold(ports, new OrderPreviews(ports, shared)));
        holds.add(new ProviderHold(parts.forges(), ports.clock()));
        holds.add(new StagingHold(changes, ports.clock()));
        holds.add(new BranchRulesHold(reviews::observed, changes, ports.clock()));
        BackendKeeper keeper = new BackendKeeper(backends, parts, ledgers, repository -> watch().polled(repository));
        Executor writingBack =
                task -> Thread.ofPlatform().daemon().name("backends").start(task);
        holds.add(new BackendHold(keeper, writingBack, ports.clock(), ports.steady()));
        StateCopier copier = new StateCopier(copies, parts.client(), ports.clock());
        Executor copying = task -> Thread.ofPlatform().daemon().name("copies").start(task);
        holds.add(new StateCopyHold(copier, copying, ports.clock(), ports.steady()));
        // Last, because it may take a backup.
        holds.add(new RecoveryPointHold(recoveryPoints, ports.clock(), this::wake));
        this.pauses = new PauseRecorder(parts.lister(), ports, ledgers, repository -> watch().polled(repository));
        Role role = new AttestRole(
                new LedgerWriter.Parts(
                        parts,
                        changes,
                        observer,
                        new LedgerSteps(
                                ports,
                                parts.lister(),
                                holds,
                                observer::observe,
                                stops,
                                new EndingDecisions(shared.judge(), reviews)),
                        ledgers,
                        new NewRead(ports, reviews, pauses)::of,
                        rounds.memoryBudget(),
                        this::wake),
                new AttestPerformer(ports, holds),
                reporter,
                new LinePlaces(changes, ports.clock()),
                ports.clock());

        this.reconciler = ChangeReconciler.following(
                new GroupWakes(
                        new LineWakes(
                                new BudgetedRole(role, rounds.memoryBudget()),
                                new StackLine(changes, ports.clock()),
                                this::wake),
                        changes,
                        this::wake,
                        0),
                changes);
        this.desk = new AttestorRunApi(ports, changes, new RunApiDependencies(renders, reports, this::wake));
        SettingsRecorder recorder =
                new SettingsRecorder(parts.client(), Optional.of(parts.lister()), ports, ledgers, pendingSettings);
        SettingsTask recording = new SettingsTask(
                parts.lister(), ports.steady(), () -> recorder.record(repository -> watch().polled(repository)));
        LateMerges merges = new LateMerges(parts.lister(), ports);
        StaleLockReleaser locks = new StaleLockReleaser(parts.lister(), ports, changes);
        OrphanedRunCollector orphans = new OrphanedRunCollector(
                ports.grants(), ports.runs(), ports.stateStore(), ports.steady(), changes, reports);
        Confirmations confirmations = new Confirmations(parts.client(), parts.lister(), ports.clock(), ports.steady());
        UnrecordedEnds ends = new UnrecordedEnds(
                parts.lister(),
                ports.ledgers(),
                ports.steady(),
                () -> reconciler.known().stream().filter(reconciler::isOver).toList(),
                this::wake);
        Runnable expiry = copies.<Runnable>map(it -> new VersionExpirySchedule(
                        parts.lister(),
                        ports.clock(),
                        ports.steady(),
                        new ExpiredVersionMarker(ports, changes, it.versions(), it::archiveIfConfigured),
                        task -> Thread.ofPlatform().daemon().name("versions").start(task)))
                .orElse(() -> {});
        Housekeeping housekeeping = Housekeeping.of(
                new Housekeeping.Task("pauses", pauses),
                new Housekeeping.Task("reviews", reviews::poll),
                new Housekeeping.Task("confirmations", confirmations::tell),
                new Housekeeping.Task("ledgers", recording),
                new Housekeeping.Task("merges", merges::clear),
                new Housekeeping.Task("locks", locks::free),
                new Housekeeping.Task(
                        "copies",
                        new CopySchedule(
                                parts.lister(),
                                ports.settingsVerifier(),
                                ports.ledgers(),
                                ports.clock(),
                                ports.steady(),
                                copier,
                                copying)),
                new Housekeeping.Task(
                        "backends", new BackendSchedule(parts.lister(), keeper, ports.steady(), writingBack)),
                new Housekeeping.Task("versions", expiry),
                new Housekeeping.Task(
                        "checkpoints",
                        new CheckpointSchedule(
                                parts.lister(),
                                ports.steady(),
                                new CheckpointWriter(ports, parts.lister(), changes, ledgers)::writeIfDue,
                                task -> Thread.ofPlatform()
                                        .daemon()
                                        .name("checkpoints")
                                        .start(task))),
                new Housekeeping.Task("ends", ends),
                new Housekeeping.Task("orphans", orphans::runsAndGrants));
        this.watch = new ChangePoller(
                new PollSources(parts.client(), parts.lister(), recording::settingsMoved)
                        .of(ports.repositories(), reconciler),
                this::wake,
                housekeeping,
                parts.watchInterval());
        watch.wakeAfterMerge(branches.interests()::concerns);
    }

    private void wake(InfrastructureChange change) {
        reconciler.wake(
                change.getMetadata().getNamespace(), change.getMetadata().getName());
    }

    /** To be registered with the operator SDK. */
    public ChangeReconciler reconciler() {
        return reconciler;
    }

    /** What this role's render pods talk to. */
    public RunApi desk() {
        return desk;
    }

    /** Polls the forges once, and wakes the changes whose pull requests were updated. */
    public void pollForges() {
        reviews.poll();
    }

    /** Records the pauses and withdrawals that the last poll of Git found. */
    public void recordRequests() {
        pauses.run();
    }

    /** Polls Git and the forges early, after a webhook. Returns at once. */
    public void pollSoon() {
        reviews.pollSoon();
        watch.pollSoon();
    }

    /** To be run in a thread of its own, until interrupted. */
    public ChangePoller watch() {
        return watch;
    }
}
