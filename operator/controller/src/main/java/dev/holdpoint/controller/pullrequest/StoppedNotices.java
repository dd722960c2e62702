package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.settings.StoppedRepository;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Tells each open pull request of a stopped repository why nothing happens, and later that Holdpoint works again. */
final class StoppedNotices {
    private static final String MARKER = "<!-- holdpoint:stopped -->\n";
    private static final Duration EVERY = Duration.ofSeconds(20);

    private final PullRequestDependencies parts;
    private final Throttle pace;
    private final RepositoryTasks<ChangeRepository> tasks;

    /** By repository, the pull requests that have the notice. */
    private final Map<String, Set<Long>> told = new ConcurrentHashMap<>();

    StoppedNotices(PullRequestDependencies parts) {
        this.parts = parts;
        this.pace = new Throttle(parts.ports().steady(), EVERY);
        this.tasks = new RepositoryTasks<>(
                "stopped", it -> it.getMetadata().getUid(), parts.ports().steady());
    }

    /** Calls {@code resumed} with each repository that works again. */
    void update(Consumer<String> resumed) {
        if (pace.isDue()) {
            tasks.run(
                    parts.lister().list(ChangeRepository.class).stream()
                            .filter(this::isDue)
                            .toList(),
                    it -> update(it, resumed));
        }
    }

    /** Without a ledger, only the operator's own last status shows that the token goes to a signed address. */
    private boolean isDue(ChangeRepository repository) {
        return repository.getSpec().forge != null
                && repository.getStatus() != null
                && repository.getSpec().version.equals(repository.getStatus().inForce)
                && (StoppedRepository.of(repository).isPresent()
                        || told.containsKey(repository.getMetadata().getName()));
    }

    private void update(ChangeRepository repository, Consumer<String> resumed) {
        String name = repository.getMetadata().getName();
        Forge forge = parts.forges().of(repository);
        Set<Long> numbers = told.computeIfAbsent(name, any -> new HashSet<>());
        boolean stopped = StoppedRepository.of(repository).isPresent();
        for (Forge.PullRequest pull : forge.listOpen()) {
            if (stopped && pull.base().equals(repository.getSpec().baseBranch) && !numbers.contains(pull.number())) {
                parts.display().notice(forge, pull.number(), text(name));
                numbers.add(pull.number());
            } else if (!stopped && numbers.contains(pull.number())) {
                parts.display()
                        .notice(
                                forge,
                                pull.number(),
                                MARKER + "Holdpoint had stopped for this repository, and works again.");
            }
        }
        if (!stopped) {
            told.remove(name);
            resumed.accept(name);
        }
    }

    /** Leaves out the fault, which may quote a file name from the ledger's branch. */
    private String text(String repository) {
        return MARKER
                + "**Holdpoint has stopped for this repository.** Its branch `holdpoint-ledger` is invalid or has lost entries, as after a restore from a backup. "
                + "Nothing is approved or applied until an administrator acts.\n\n"
                + StoppedRepository.remedy(LedgerHeads.newest(parts.lister(), repository));
    }
}
