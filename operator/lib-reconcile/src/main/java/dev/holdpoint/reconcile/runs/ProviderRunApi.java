package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleLookups;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.ProviderResolver;
import dev.holdpoint.review.derive.StackPrograms;
import dev.holdpoint.review.scan.NewProviders;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives a run its assignment only when this role's provider cache has the run's providers and programs. A plan run gets the lock that
 * this role resolved. For later runs the plan's lock is compared with this role's own downloads, so the attestor
 * approves no hash on the word of a plan pod or of the controller.
 */
public final class ProviderRunApi implements RunApi {
    /** An apply is started only once, and people would have to approve again. Its stack waits meanwhile. */
    private static final Duration APPLY_WAITS = Duration.ofMinutes(10);

    private static final Duration BETWEEN_DOWNLOADS = Duration.ofSeconds(15);

    private final RunApi desk;
    private final Function<RunPod, Optional<Given>> assignments;
    private final ProviderCache cache;
    private final Sleeper sleeper;
    private final BoundedCache<Long> failingSince = new BoundedCache<>();

    /**
     * A stack's name and its settings in force, with the providers that the ledger records permissions for.
     *
     * @param reviewedLocks see {@link ReviewedLocks}
     */
    public record Stack(String name, StackSpec spec, Supplier<List<CommittedLock.Entry>> reviewedLocks) {}

    /** @param downloading the stack that the pod works on; empty if it downloads no providers */
    record Given(Assignment assignment, Optional<Stack> downloading) {}

    ProviderRunApi(RunApi desk, ProviderCache cache, Function<RunPod, Optional<Given>> assignments, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.desk = desk;
        this.cache = cache;
        this.assignments = assignments;
    }

    public ProviderRunApi(RunApi desk, ProviderCache cache, RoleLookups lookups, Changes changes) {
        this(desk, cache, pod -> given(desk, lookups.fresh(), changes, pod), Sleeper.REAL);
    }

    private static Optional<Given> given(RunApi desk, Ports ports, Changes changes, RunPod pod) {
        return desk.assignment(pod, ports.settings())
                .map(it -> new Given(it, changes.byUid(pod.changeUid()).flatMap(change -> downloading(ports, change))));
    }

    private static Optional<Stack> downloading(Ports ports, InfrastructureChange change) {
        if (ports.settings()
                .stack(change.getSpec().stacks.getFirst())
                .filter(stack -> stack.getSpec().providerDownloads != null)
                .isEmpty()) {
            return Optional.empty();
        }
        return switch (new ChangeContextLoader(ports).withLastFetch(change)) {
            case ChangeContextLoader.Found.Set(var context) ->
                Optional.of(new Stack(
                                context.stack(),
                                NewProviders.forLedger(
                                        context.settings().stack().getSpec(),
                                        context.stack(),
                                        context.history().proven()),
                                () -> ReviewedLocks.of(context)))
                        .filter(stack -> stack.spec().providerDownloads != null);
            case ChangeContextLoader.Found.Missing missing -> throw new NotYet(missing.why());
        };
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return assignments
                .apply(pod)
                .flatMap(given -> given.downloading().isEmpty()
                        ? Optional.of(given.assignment())
                        : supplied(pod, given.downloading().get(), given.assignment()));
    }

    /** A failure is reported as the run's own, so it reaches the change's status and is retried like any other. */
    private Optional<Assignment> supplied(RunPod pod, Stack stack, Assignment given) {
        Delivery failure;
        try {
            boolean plans = pod.kind() == RunKind.PLAN;
            // A role starts a run only after it has verified the permission for new providers.
            StackSpec spec = plans
                    ? EngineUpgrade.forTree(NewProviders.forTree(stack.spec(), tree(given)), tree(given))
                    : EngineUpgrade.forLock(NewProviders.forLock(stack.spec(), lock(given)), given.lockFile());
            ProviderResolver resolver = new ProviderResolver(stack.name(), spec, cache, stack.reviewedLocks());
            ProviderLock lock = plans ? resolver.resolve(tree(given), given.state()) : lock(given);
            if (!plans) {
                resolver.verify(lock);
            }
            ProgramLock programs = plans
                    ? StackPrograms.resolve(stack.spec(), spec, cache)
                    : StackPrograms.verify(spec, cache, given.lockFile());
            cache.used(
                    stack.name(),
                    Stream.concat(
                                    programs.pins().stream().map(ProgramLock.Pin::h1),
                                    lock.entries().stream().map(ProviderLock.Entry::h1))
                            .toList());
            return Optional.of(plans ? given.withLockFile(lock.text() + programs.text()) : given);
        } catch (ProviderResolver.Unresolvable e) {
            failure = new Delivery.Rejected(List.of(e.diagnostic()));
        } catch (Stalled e) {
            // The status of an apply that did not start shows only a failure's text.
            failure = pod.kind() == RunKind.APPLY
                    ? new Delivery.Failed(e.getMessage())
                    : new Delivery.Stalled(e.getMessage());
        } catch (Unavailable e) {
            if (pod.kind() == RunKind.APPLY && waitsForRetry(pod)) {
                throw new NotYet(e.getMessage());
            }
            failure = new Delivery.Failed(e.getMessage());
        }
        desk.failBeforeStart(pod, failure);
        return Optional.empty();
    }

    /** Pauses before the pod asks again; false when it has waited long enough. */
    private boolean waitsForRetry(RunPod pod) {
        long since = failingSince.get(pod.job()).orElseGet(sleeper::nanoTime);
        failingSince.put(pod.job(), since);
        if (sleeper.nanoTime() - since >= APPLY_WAITS.toNanos()) {
            return false;
        }
        try {
            sleeper.sleep(BETWEEN_DOWNLOADS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private static Tree tree(Assignment given) {
        List<TreeEntry> entries = given.files().entrySet().stream()
                .map(file -> new TreeEntry(file.getKey(), TreeEntry.REGULAR, file.getValue()))
                .toList();
        return switch (Tree.read(entries)) {
            case Tree.Reading.Sound(var tree) -> tree;
            case Tree.Reading.Refused refused -> throw new IllegalStateException("a plan run was given a refused tree");
        };
    }

    private static ProviderLock lock(Assignment given) {
        return switch (ProviderLock.read(given.lockFile())) {
            case ProviderLock.Reading.Sound(var lock) -> lock;
            case ProviderLock.Reading.Unreadable(var why) -> throw new Stalled(why);
        };
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        return desk.deliver(pod, delivery);
    }
}
