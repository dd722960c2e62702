package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.app.credentials.RoleFiles;
import dev.holdpoint.app.metrics.RoleMetrics;
import dev.holdpoint.app.process.EndSignal;
import dev.holdpoint.app.process.FatalErrorHandler;
import dev.holdpoint.app.process.HealthServer;
import dev.holdpoint.app.process.PodHttpClients;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.app.process.ServerLimits;
import dev.holdpoint.app.process.SpareHeap;
import dev.holdpoint.controller.check.StackChecker;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.kubernetes.ApiServerTime;
import dev.holdpoint.kubernetes.OutlineLists;
import dev.holdpoint.kubernetes.runs.KubePodProof;
import dev.holdpoint.kubernetes.runs.KubeRuns;
import dev.holdpoint.kubernetes.runs.OwnJobs;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.ServerTime;
import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.SteadyClock;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.providercache.CacheClient;
import dev.holdpoint.providercache.CacheServer;
import dev.holdpoint.reconcile.BatchThreads;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.RunningTasks;
import dev.holdpoint.reconcile.runs.ProviderRunApi;
import dev.holdpoint.reconcile.watch.ChangePoller;
import dev.holdpoint.reconcile.watch.PollPace;
import dev.holdpoint.runner.transport.RunApiServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a long-running role in the cluster: its probes, the API for its run pods, and, once it is elected, its reconcilers and its poller. */
public abstract class RoleCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(RoleCommand.class);
    private static final Duration FIRST_LIST = Duration.ofMinutes(10);
    private static final Duration LAST_RECONCILES = Duration.ofSeconds(3);
    private static final Duration LAST_POLL = Duration.ofSeconds(2);
    private static final Duration SUPERVISE_EVERY = Duration.ofMillis(200);

    /** Longer than the usual pause between two polls. */
    private static final Duration SNAPSHOT_LIFE = Duration.ofSeconds(5);

    /** These pods get ten seconds to end. */
    public static final Duration GRACE = Duration.ofSeconds(8);

    private final String asker;
    private final PodLayout layout;
    private final ApiServerTime time = new ApiServerTime(System::nanoTime);

    private final RoleHealth health = new RoleHealth(System::nanoTime);

    private final BatchThreads batches = new BatchThreads(new RunningTasks(System::nanoTime));

    RoleCommand(String asker, PodLayout layout) {
        this.layout = layout;
        this.asker = asker;
    }

    /** What a role puts to work; the reconcilers are keyed by name. */
    record Working(Map<String, ChangeReconciler> reconcilers, RunApi desk, ChangePoller watch, Runnable pollSoon) {
        ChangeReconciler changes() {
            return reconcilers.get("changes");
        }

        List<RunningTasks> loops(BatchThreads batches) {
            return Stream.concat(
                            Stream.of(watch.running(), batches.running()),
                            reconcilers.values().stream().map(ChangeReconciler::running))
                    .toList();
        }
    }

    /** What time it is at the API server that this role talks to. */
    ServerTime serverTime() {
        return time;
    }

    /** The path of one of the {@link RoleFiles} in this container. */
    Path mounted(Path file) {
        return layout.at(file);
    }

    abstract RoleCredentials credentials(RoleFiles files);

    abstract Working assemble(RoleDependencies parts, Adapters adapters, RoleFiles files, RoleCredentials credentials);

    @Override
    public Integer call() throws InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler());
        ServerLimits.set();
        LeaderElection election = new LeaderElection(asker, podField("POD_NAME", "metadata.name"), System::nanoTime);
        RoleMetrics metrics = new RoleMetrics(asker);
        try (EndSignal end = EndSignal.within(GRACE);
                HealthServer probes =
                        new HealthServer(layout.socket(layout.probePort()), health::notReady, health::notAlive);
                KubernetesClient client = new KubernetesClientBuilder()
                        .withHttpClientFactory(new PodHttpClients())
                        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("time", time)
                                .addOrReplaceInterceptor("election", election)
                                .addOrReplaceInterceptor("outlines", new OutlineLists(PrunedItemStore.FIELDS))
                                .addOrReplaceInterceptor("metrics", metrics.apiRequests()))
                        .build()) {
            probes.metrics(metrics::scrape);
            if (work(client, election, metrics, end)) {
                election.release(client);
            }
        }
        return 0;
    }

    /** Returns false if the poller has not stopped. The Lease is then left to expire. */
    private boolean work(KubernetesClient client, LeaderElection election, RoleMetrics metrics, EndSignal end)
            throws InterruptedException {
        Installation installation = Installation.of(System.getenv());
        RoleFiles files = RoleFiles.of(Installation.value(System.getenv(), Installation.KEYS));
        RoleCredentials credentials = credentials(files);
        credentials.checkAtStart();
        Adapters adapters = new Adapters(
                client,
                Sha256.parse(installation.rosterPin()),
                new Adapters.Git(credentials, Path.of(System.getProperty("java.io.tmpdir"), "git"), SNAPSHOT_LIFE),
                files.cipher(mounted(RoleFiles.STATES), installation.statesKey()),
                PlanShare.of(Installation.stateStore(System.getenv())));
        try (RunApiServer handover = new RunApiServer(layout.socket(layout.runApiPort()), Instant.now());
                RoleInformers informers = new RoleInformers(client, asker)) {
            RunEndpoint desk = handover.desk(asker, podField("POD_IP", "status.podIP"));
            ProviderCache cache = new CacheClient(CacheServer.portBeside(layout.runApiPort()), credentials::downloads);
            OwnJobs own = new OwnJobs();
            RoleForges adapted = new RoleForges(credentials);
            PollPace pace = new PollPace(System.getenv(), adapted::isRateLimitLow, new SteadyClock());
            KubeRuns runs = new KubeRuns(client, installation, desk, own, informers.jobs()::mayHave);
            RoleDependencies parts = adapters.parts(runs, credentials, pace.interval())
                    .with(adapted)
                    .with(batches)
                    .withInformers(informers.settings(), runs.cachedBy(informers.jobs(), informers.runs()));
            Working working = assemble(parts, adapters, files, credentials);
            Changes changes = working.changes().changes();
            StackChecker checks = new StackChecker(
                    parts, changes, cache, "//" + desk.address().getHost() + ":" + layout.probePort(), Sleeper.REAL);
            // It answers only the Jobs that this process started, and a standby starts none.
            handover.serve(
                    new KubePodProof(client, desk, own),
                    checks.before(new ProviderRunApi(working.desk(), cache, parts.lookups(), changes)));
            working.watch().follow(pace);
            Runnable delivered = () -> {
                pace.delivered();
                working.pollSoon().run();
            };
            informers.start(working.watch()::pollSoon, own, working.changes());
            Thread.ofPlatform().daemon().name("prefetch").start(new LedgerPrefetch(parts, election::isElected));
            Operator operator = operator(client, election, metrics, working);
            operator.start();
            Thread memory = Thread.ofVirtual().name("memory").start(new SpareHeap());
            // Virtual threads are not preempted, and the proof of a long ledger would starve the others.
            Thread watch = Thread.ofPlatform().daemon().name("watch").unstarted(working.watch());
            try (ForgeTasks forges =
                            new ForgeTasks(asker, layout.socket(layout.webhookPort()), parts, credentials, delivered);
                    NotificationTask notifications = new NotificationTask()) {
                health.started(() -> informers.disconnected(operator.getRuntimeInfo()), working.loops(batches));
                LOG.info("role={} endpoint={} ready", asker, desk.address());
                supervise(election, end, () -> {
                    LOG.info("role={} leading", asker);
                    watch.start();
                    forges.lead();
                    metrics.leading();
                    if (asker.equals(RunEndpoint.OPERATOR)) {
                        notifications.start(parts, changes, mounted(RoleFiles.GIT), files.decryption());
                        Thread.ofPlatform().daemon().name("stack-checks").start(checks);
                        metrics.drift(() -> parts.lister().list(InfrastructureStack.class));
                        metrics.repositories(() -> parts.lister().list(ChangeRepository.class));
                        metrics.inventory(
                                working.changes()::known, () -> parts.lister().list(StackState.class));
                    }
                });
            }
            watch.interrupt();
            memory.interrupt();
            operator.stop();
            return !watch.isAlive() || watch.join(LAST_POLL);
        }
    }

    /** The SDK's informers also run on a standby. Its reconciles start when the replica is elected. */
    private static Operator operator(
            KubernetesClient client, LeaderElection election, RoleMetrics metrics, Working working) {
        Operator operator = new Operator(o -> o.withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .withLeaderElectionConfiguration(election.configuration())
                .withMetrics(metrics.sdk())
                .withExecutorService(ReconcileThreads.pool(election))
                .withCacheSyncTimeout(FIRST_LIST)
                .withReconciliationTerminationTimeout(LAST_RECONCILES));
        // The SDK makes one store per class. Informers that share it take each other's new changes for old ones.
        working.reconcilers()
                .forEach((name, reconciler) -> operator.register(
                        reconciler,
                        it -> it.withName(name)
                                .withItemStore(new PrunedItemStore(reconciler.changes()))
                                .withOnAddFilter(reconciler::needsReconcile)));
        return operator;
    }

    /** Returns when the process is asked to end. A leader without its Lease halts, because the other replica may be working. */
    private void supervise(LeaderElection election, EndSignal end, Runnable lead) throws InterruptedException {
        boolean leading = false;
        while (!end.await(SUPERVISE_EVERY)) {
            election.problem().ifPresent(why -> {
                LOG.error("role={} exiting: {}", asker, why);
                Runtime.getRuntime().halt(1);
            });
            if (!leading && election.isElected()) {
                leading = true;
                lead.run();
            }
        }
    }

    private static String podField(String variable, String field) {
        String value = System.getenv(variable);
        if (value == null || value.isEmpty()) {
            throw new Stalled(variable + " is not set; the Deployment takes it from " + field);
        }
        return value;
    }
}
