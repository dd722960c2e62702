package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.pullrequest.IntakeFlow;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.git.UntrustedRef;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.reconcile.watch.ObservedForge;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the pull requests of each repository that has a forge, and hands updated ones to the intake. */
final class IntakeQueue {
    private static final Logger LOG = LoggerFactory.getLogger(IntakeQueue.class);
    private static final Duration LIST_STACKS = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    private static final Duration RENEW = Duration.ofMinutes(5);
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(10);

    /** Stands for all open pull requests; real numbers start at 1. */
    private static final long ALL = 0;

    private final PullRequestDependencies parts;
    private final Throttle listing;
    private final Map<String, Followed> repositories = new ConcurrentHashMap<>();

    /** One repository. Each has its own worker, so a slow forge delays no other. */
    private static final class Followed {
        final Map<Long, Attempt> pending = new ConcurrentHashMap<>();
        /** The pull requests that Holdpoint opened for changes that have not ended. */
        final Set<Long> own = ConcurrentHashMap.newKeySet();

        final AtomicBoolean working = new AtomicBoolean();
        volatile List<String> stacks = List.of();
        volatile boolean planning;
        volatile String versions = "";

        /** The commits of the merge queue that have their status. */
        final Set<String> queued = new HashSet<>();

        Instant nextQueuePoll = Instant.MIN;
        volatile Instant renewal = Instant.MIN;

        /** The forge and the base branch, as of the last renewal. */
        volatile Optional<Supplier<Map<String, String>>> mergeQueue = Optional.empty();

        /** Empty unless the settings are in the repository. */
        volatile Optional<Repository> withSettings = Optional.empty();
    }

    /** Compared by identity, so that an update which arrives during an attempt is not lost. */
    private static final class Attempt {
        int failures;
        Instant due = Instant.MIN;
    }

    IntakeQueue(PullRequestDependencies parts) {
        this.parts = parts;
        this.listing = new Throttle(parts.ports().steady(), LIST_STACKS);
    }

    /** Examines a pull request again, although the forge reported no update. */
    void recheck(ChangeContext context, long number) {
        Followed followed =
                repositories.get(context.settings().repository().getMetadata().getName());
        if (followed != null) {
            followed.pending.put(number, new Attempt());
        }
    }

    /** Each of Holdpoint's comments counts as an update, but its own pull request needs no intake until its change has ended. */
    void noteOwn(ChangeContext context, long number, boolean ended) {
        Followed followed =
                repositories.get(context.settings().repository().getMetadata().getName());
        if (followed != null && !ended) {
            followed.own.add(number);
        } else if (followed != null && followed.own.remove(number)) {
            recheck(context, number);
        }
    }

    /** Examines all pull requests of a repository again, without the backoff of earlier failures. */
    void restart(String repository) {
        Optional.ofNullable(repositories.get(repository)).ifPresent(followed -> {
            followed.pending.replaceAll((number, any) -> new Attempt());
            followed.versions = "";
        });
    }

    /** Starts the work that is due. For one thread. */
    void run(Executor executor) {
        if (listing.isDue()) {
            list();
        }
        repositories.forEach((name, followed) -> {
            if (followed.working.compareAndSet(false, true)) {
                executor.execute(() -> {
                    try {
                        work(name, followed);
                    } finally {
                        followed.working.set(false);
                    }
                });
            }
        });
    }

    private void list() {
        Map<String, List<InfrastructureStack>> byRepository = parts.lister().list(InfrastructureStack.class).stream()
                .filter(stack -> PullRequestAuthors.arePlanned(stack.getSpec())
                        || parts.lister()
                                .find(ChangeRepository.class, stack.getSpec().repository)
                                .filter(it -> it.getSpec().forge != null)
                                .isPresent())
                .collect(Collectors.groupingBy(stack -> stack.getSpec().repository));
        repositories.keySet().retainAll(byRepository.keySet());
        byRepository.forEach((name, stacks) -> {
            Followed followed = repositories.computeIfAbsent(name, any -> new Followed());
            followed.stacks =
                    stacks.stream().map(stack -> stack.getMetadata().getName()).toList();
            followed.planning = stacks.stream().anyMatch(stack -> PullRequestAuthors.arePlanned(stack.getSpec()));
            // A new stack counts only once the ledger has it, which is later than its object appears. The same holds
            // for a cutover.
            String versions = followed.stacks + " "
                    + stacks.stream()
                            .map(stack -> PullRequestAuthors.arePlanned(stack.getSpec()))
                            .toList()
                    + stacks.stream()
                            .filter(stack -> stack.getSpec().observes()
                                    || stack.getSpec().movedFrom != null
                                    || !stack.getSpec().active()
                                    || (stack.getStatus() != null
                                            && !stack.getSpec().version.equals(stack.getStatus().inForce)))
                            .map(stack -> stack.getMetadata().getName()
                                    + (stack.getStatus() == null ? "" : stack.getStatus().inForce) + ",")
                            .collect(Collectors.joining())
                    + stacks.stream()
                            .map(stack -> stack.getStatus() != null && stack.getStatus().inForce != null)
                            .toList()
                    + " "
                    + parts.lister()
                            .find(ChangeRepository.class, name)
                            .map(it -> it.getSpec().version
                                    + (it.getSpec().settingsPath == null ? "" : "/" + versionsInForce()));
            if (!versions.equals(followed.versions)) {
                followed.versions = versions;
                followed.own.clear();
                followed.renewal = Instant.MIN;
                followed.pending.put(ALL, new Attempt());
            }
        });
    }

    /** Rises with every edit of any settings, which can outdate a pull request that edits them too. */
    private long versionsInForce() {
        return Stream.of(ApproverRoster.class, ChangePolicy.class, DeletionGuard.class, InfrastructureStack.class)
                .flatMap(kind -> parts.lister().list(kind).stream())
                .mapToLong(it -> it.getStatus() == null || it.getStatus().inForce == null ? 0 : it.getStatus().inForce)
                .sum();
    }

    private void work(String name, Followed followed) {
        Instant now = parts.ports().steady().instant();
        if (!now.isBefore(followed.renewal)) {
            followed.renewal = now.plus(LIST_STACKS);
            attempt(name, ALL, () -> {
                ChangeContext context = context(followed);
                Forge forge = forge(context);
                String base = context.settings().repository().getSpec().baseBranch;
                followed.withSettings = Optional.ofNullable(
                                context.settings().repository().getSpec().settingsPath)
                        .map(any -> context.repository());
                followed.mergeQueue = Optional.of(() -> forge.mergeQueue(base));
                Supplier<ForgePoller.Progress> progress =
                        () -> new ForgePoller.Progress(followed.versions, Set.copyOf(followed.pending.keySet()));
                Attempt all = followed.pending.get(ALL);
                boolean resumed = parts.poller().subscribe(name, forge, progress, update -> {
                    (update.all() ? Set.of(ALL) : update.changed())
                            .forEach(number -> followed.pending.put(number, new Attempt()));
                });
                if (resumed) {
                    followed.pending.remove(ALL, all);
                }
                followed.renewal = now.plus(RENEW);
            });
        }
        if (!now.isBefore(followed.nextQueuePoll)) {
            followed.nextQueuePoll = now.plus(LIST_STACKS);
            followed.mergeQueue.ifPresent(queue -> attempt(name, ALL, () -> examineQueue(followed, queue.get())));
        }
        followed.withSettings.ifPresent(git -> attempt(name, ALL, () -> openRequested(followed, git)));
        for (long number : new TreeSet<>(followed.pending.keySet()).reversed()) {
            Attempt attempt = followed.pending.get(number);
            if (now.isBefore(attempt.due)) {
                continue;
            }
            AtomicBoolean done = new AtomicBoolean();
            Duration longest =
                    attempt(name, number, () -> done.set(examine(followed, number))) ? LONGEST_PAUSE : LONGEST_BACKOFF;
            if (done.get()) {
                followed.pending.remove(number, attempt);
            } else {
                Duration backoff = Duration.ofSeconds(1L << Math.min(attempt.failures++, 10));
                attempt.due = now.plus(backoff.compareTo(longest) < 0 ? backoff : longest);
            }
        }
    }

    private void openRequested(Followed followed, Repository git) {
        if (!git.lastFetched().below(RefNames.SETTINGS_REQUESTS).isEmpty()) {
            ChangeContext context = context(followed);
            SettingsPullRequest.openRequested(context, forge(context))
                    .forEach(number -> followed.pending.put(number, new Attempt()));
        }
    }

    private void examineQueue(Followed followed, Map<String, String> entries) {
        followed.queued.retainAll(entries.values());
        entries.forEach((ref, commit) -> {
            if (!followed.queued.contains(commit)) {
                ChangeContext context = context(followed);
                if (context.repository().holding(context.refs(), ref, commit) instanceof UntrustedRef.Here) {
                    Forge forge = forge(context);
                    IntakeStep.SetStatus status = IntakeFlow.queued(IntakeObserver.unapplied(parts, context, commit));
                    parts.display()
                            .queuedStatus(
                                    context, forge, commit, IntakePerformer.status(status, forge.fileUrl(commit, "")));
                }
                followed.queued.add(commit);
            }
        });
    }

    /** Returns false if it must be repeated. */
    private boolean examine(Followed followed, long number) {
        if (followed.own.contains(number)) {
            return true;
        }
        ChangeContext context = context(followed);
        ObservedForge forge = new ObservedForge(forge(context));
        if (number == ALL) {
            forge.listOpen().stream()
                    .filter(pull -> !RefNames.isOwn(pull.head())
                            || (followed.planning
                                    && FailedChanges.of(pull, parts.changes()).isPresent()))
                    .forEach(pull -> followed.pending.putIfAbsent(pull.number(), new Attempt()));
            return true;
        }
        return forge.get(number)
                .map(pull -> IntakePerformer.run(IntakeObserver.of(
                        parts, new CommentCommands.Discussion(context, forge, pull), followed.planning)))
                .orElse(true);
    }

    private static boolean attempt(String repository, long number, Runnable work) {
        try {
            work.run();
            return true;
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn(
                    "intake repository={} pull-request={} not done: {}",
                    repository,
                    number == ALL ? "all" : number,
                    e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("intake repository={} pull-request={} bug", repository, number, e);
        }
        return false;
    }

    /** The repository with the signed settings of one of its stacks, so that the token goes only to a signed address. */
    private ChangeContext context(Followed followed) {
        ChangeContextLoader loader = new ChangeContextLoader(parts.lookups().fresh());
        String problem = "";
        for (String stack : followed.stacks) {
            InfrastructureChange placeholder = new InfrastructureChange();
            placeholder.setSpec(new ChangeSpec());
            placeholder.getSpec().stacks = List.of(stack);
            switch (loader.of(placeholder)) {
                case ChangeContextLoader.Found.Set(var context) -> {
                    requireWholeLedger(context);
                    return context;
                }
                case ChangeContextLoader.Found.Missing missing -> problem = missing.why();
            }
        }
        throw new Stalled(problem);
    }

    /** The lost entries may be known only to another stack. A change that is opened while they are missing would end with the takeover. */
    private void requireWholeLedger(ChangeContext context) {
        String repository = context.settings().repository().getMetadata().getName();
        LedgerHeads.read(
                context.ledger(),
                LedgerHeads.seenBy(LedgerHeads.states(parts.lister(), repository)),
                Optional.of(context.refs()));
    }

    private Forge forge(ChangeContext context) {
        if (!context.settings().hasForge()) {
            throw new Stalled("the stack " + context.stack()
                    + " has the trigger PullRequest, but its ChangeRepository has no spec.forge; add it");
        }
        return parts.forges().of(context.settings().repository());
    }
}
