package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.SteadyClock;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.RunningTasks;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds updates that produce no event on a change: it polls Git, and compares the cached settings and states. One poll serves
 * all changes, so hundreds of idle changes cost no more than one. It only triggers reconciles; each reconcile reads the
 * facts itself.
 */
public final class ChangePoller implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangePoller.class);

    /** Limits the load that requested polls cause. */
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    private static final String POLL = "the poll of Git and its background tasks";

    private final RunningTasks running = new RunningTasks(System::nanoTime);
    private final Eyes eyes;
    private final Consumer<InfrastructureChange> wake;
    private final Runnable task;
    private final Duration interval;
    private final RepositoryTasks<ChangeRepository> fetches;
    private final Map<String, Refs> refs = new ConcurrentHashMap<>();

    /** For each ref that moved, the changes that it concerns; empty if these may be any. Filled by the fetching threads. */
    private final Queue<Optional<Set<String>>> moved = new ConcurrentLinkedQueue<>();

    /** For each advance of a base branch, the paths that it touched. */
    private final Queue<Set<String>> merged = new ConcurrentLinkedQueue<>();

    private volatile BiPredicate<InfrastructureChange, Set<String>> dependsOn = (change, touched) -> true;

    private final Semaphore requests = new Semaphore(0);
    private volatile Predicate<Boolean> due = hasOpenChange -> true;
    private String settings = "";
    private Map<String, String> states = Map.of();

    /** Who is to be woken: kept until it was done, whatever fails in between. */
    private boolean all = true;

    private final Set<String> names = new HashSet<>();
    private final Set<String> stacks = new HashSet<>();
    private final List<Set<String>> merges = new ArrayList<>();

    /**
     * What it looks through.
     *
     * @param settings one text that differs when any settings object does
     * @param states by stack, a text that differs when what its state says to changes does
     * @param changes all of them
     * @param over whether one is over, so that only what bears its own name wakes it
     */
    public record Eyes(
            Supplier<List<ChangeRepository>> repositories,
            Function<ChangeRepository, Repository> open,
            Supplier<String> settings,
            Supplier<Map<String, String>> states,
            Supplier<List<InfrastructureChange>> changes,
            Predicate<InfrastructureChange> over) {}

    /** @param task what this role does besides, after every look */
    public ChangePoller(Eyes eyes, Consumer<InfrastructureChange> wake, Runnable task, Duration interval) {
        this(eyes, wake, task, interval, new SteadyClock());
    }

    /** @param steady measures the wait for a slow repository */
    ChangePoller(Eyes eyes, Consumer<InfrastructureChange> wake, Runnable task, Duration interval, Clock steady) {
        this.fetches = new RepositoryTasks<>("watch", it -> it.getMetadata().getName(), steady);
        this.eyes = eyes;
        this.wake = wake;
        this.task = task;
        this.interval = interval;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            running.begin(POLL);
            try {
                look();
                task.run();
            } catch (Unavailable | Stalled | KubernetesClientException e) {
                LOG.warn("watch unavailable={}", e.getMessage());
            } catch (RuntimeException e) {
                // Without it nobody would look at all, and the role would still say that it is ready.
                LOG.error("watch bug", e);
            }
            running.end(POLL);
            try {
                pause();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The refs that the last poll found; empty before the first. */
    public Optional<Refs> polled(ChangeRepository repository) {
        return Optional.ofNullable(refs.get(repository.getMetadata().getUid()));
    }

    /** The poll that is running now. */
    public RunningTasks running() {
        return running;
    }

    /** Starts the next poll early. Returns at once; all requests that arrive before that poll share it. */
    public void pollSoon() {
        requests.release();
    }

    private void pause() throws InterruptedException {
        long shortest = Math.min(interval.toNanos(), SHORTEST_PAUSE.toNanos());
        TimeUnit.NANOSECONDS.sleep(shortest);
        long wait = interval.toNanos() - shortest;
        while (!requests.tryAcquire(wait, TimeUnit.NANOSECONDS) && !due.test(hasOpenChange())) {
            wait = interval.toNanos();
        }
        requests.drainPermits();
    }

    /** Skips the polls that are not due at this pace. Requested polls always run. */
    public void follow(PollPace pace) {
        due = pace::isDue;
    }

    /** From now on, a merge wakes only the changes that depend on the paths which it touched. */
    public void wakeAfterMerge(BiPredicate<InfrastructureChange, Set<String>> concerned) {
        dependsOn = concerned;
    }

    /** True also if that cannot be read: the next poll reports why. */
    private boolean hasOpenChange() {
        try {
            return !eyes.changes().get().stream().allMatch(eyes.over());
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** The first look wakes all: what moved since their passes looked, nobody else would tell them. */
    public void look() {
        List<ChangeRepository> repositories = eyes.repositories().get();
        String settingsNow = eyes.settings().get();
        Map<String, String> statesNow = eyes.states().get();
        all |= !settingsNow.equals(settings);
        stacks.addAll(differing(states, statesNow));
        settings = settingsNow;
        states = statesNow;
        fetches.run(repositories, this::look);
        while (!moved.isEmpty()) {
            moved.remove().ifPresentOrElse(names::addAll, () -> all = true);
        }
        while (!merged.isEmpty()) {
            merges.add(merged.remove());
        }
        if (all || !names.isEmpty() || !stacks.isEmpty() || !merges.isEmpty()) {
            eyes.changes().get().stream().filter(this::concerns).forEach(wake);
        }
        all = false;
        names.clear();
        stacks.clear();
        merges.clear();
    }

    private boolean concerns(InfrastructureChange change) {
        String name = ChangeIds.of(change).toString();
        boolean concerned = all
                || change.getSpec().stacks.stream().anyMatch(stacks::contains)
                || merges.stream().anyMatch(touched -> dependsOn.test(change, touched));
        return names.contains(name) || (concerned && !eyes.over().test(change));
    }

    /** Notes whom the refs that moved concern; one repository that cannot be read hides no other. */
    private void look(ChangeRepository repository) {
        try {
            Repository git = eyes.open().apply(repository);
            Refs fresh = git.fetch();
            String uid = repository.getMetadata().getUid();
            Optional<Refs> before = Optional.ofNullable(refs.get(uid));
            before.ifPresentOrElse(
                    seen -> differing(seen.byName(), fresh.byName())
                            .forEach(ref -> merge(repository, ref, git, seen, fresh)
                                    .ifPresentOrElse(merged::add, () -> moved.add(concerned(ref, git, seen, fresh)))),
                    () -> {
                        moved.add(Optional.empty());
                        // A finished change that still has refs was not cleaned up.
                        fresh.byName()
                                .keySet()
                                .forEach(ref -> own(ref).ifPresent(name -> moved.add(Optional.of(Set.of(name)))));
                    });
            refs.put(uid, fresh);
        } catch (Unavailable | Stalled e) {
            LOG.warn(
                    "watch repository={} unavailable={}",
                    repository.getMetadata().getName(),
                    e.getMessage());
        }
    }

    /** The touched paths, if this ref is the base branch and only gained commits. */
    private static Optional<Set<String>> merge(
            ChangeRepository repository, String ref, Repository git, Refs before, Refs fresh) {
        if (!ref.equals(RefNames.HEADS + repository.getSpec().baseBranch)) {
            return Optional.empty();
        }
        return before.at(ref)
                .flatMap(old -> fresh.at(ref)
                        .filter(now -> git.contains(now, old))
                        .map(now -> git.touched(old, now).keySet()))
                .filter(touched -> touched.size() <= Repository.MAX_TOUCHED);
    }

    private static Optional<Set<String>> concerned(String ref, Repository git, Refs before, Refs fresh) {
        if (ref.equals(RefNames.APPLIED)) {
            return Optional.of(Set.of());
        }
        return ref.equals(RefNames.LEDGER) ? ledger(git, before, fresh) : own(ref).map(Set::of);
    }

    private static Set<String> differing(Map<String, String> before, Map<String, String> after) {
        Set<String> differing = new TreeSet<>();
        before.forEach((name, at) -> {
            if (!at.equals(after.get(name))) {
                differing.add(name);
            }
        });
        after.keySet().stream().filter(name -> !before.containsKey(name)).forEach(differing::add);
        return differing;
    }

    private static Optional<Set<String>> ledger(Repository git, Refs before, Refs fresh) {
        Optional<String> old = before.at(RefNames.LEDGER);
        Optional<String> now = fresh.at(RefNames.LEDGER);
        return old.isEmpty() || now.isEmpty()
                ? Optional.empty()
                : LedgerMoves.concerned(git.ledger(), old.get(), now.get());
    }

    /** The change whose branch or tag this is. */
    private static Optional<String> own(String ref) {
        return RefNames.changeConcernedBy(ref).map(ChangeId::toString);
    }
}
