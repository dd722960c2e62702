package dev.holdpoint.console.data;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.settings.RosterHistory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a repository when a page needs it, so an idle console sends nothing to the Git server. A page waits briefly
 * for the fetch and otherwise shows the previous one, because a server that is down must not block the console.
 */
public final class GitMirrors {
    private static final Logger LOG = LoggerFactory.getLogger(GitMirrors.class);
    private static final Duration FRESH_FOR = Duration.ofSeconds(3);

    private static final Duration ROSTER_FRESH_FOR = Duration.ofMinutes(1);

    private final ClusterView cluster;
    private final Function<ChangeRepository, Access> access;
    private final Clock clock;
    private final Duration patience;
    private final Map<String, Mirror> mirrors = new ConcurrentHashMap<>();

    /** The adapters of one repository. */
    public record Access(Repository repository, LedgerReader ledger) {}

    /**
     * @param access throws {@link Stalled} for a repository without a credential
     * @param patience how long a page waits for a fetch
     */
    public GitMirrors(ClusterView cluster, Function<ChangeRepository, Access> access, Clock clock, Duration patience) {
        this.cluster = cluster;
        this.access = access;
        this.clock = clock;
        this.patience = patience;
    }

    public GitSnapshot of(String repository) {
        return cluster.repositories().stream()
                .filter(it -> it.getMetadata().getName().equals(repository))
                .findFirst()
                .map(it -> mirrors.computeIfAbsent(repository, name -> new Mirror())
                        .read(it))
                .orElseGet(() -> GitSnapshot.failed("There is no ChangeRepository " + repository + "."));
    }

    /** Names by the roster that was last fetched. Only a repository's first fetch is waited for, so lists stay fast without Git. */
    public RequesterNames names() {
        long deadline = System.nanoTime() + patience.toNanos();
        return new RequesterNames(cluster.repositories().stream()
                .flatMap(it -> mirrors
                        .computeIfAbsent(it.getMetadata().getName(), name -> new Mirror())
                        .roster(it, Duration.ofNanos(deadline - System.nanoTime()))
                        .stream())
                .max(Comparator.comparingLong(Roster::version)));
    }

    /** The newest entry that a stack of the repository has seen. A ledger without it was cut or rolled back. */
    private Optional<Sha256> knownHead(ChangeRepository repository) {
        Set<String> stacks = cluster.stacks().stream()
                .filter(it -> repository.getMetadata().getName().equals(it.getSpec().repository))
                .map(it -> it.getMetadata().getName())
                .collect(Collectors.toSet());
        return cluster.states().stream()
                .filter(it -> stacks.contains(it.getSpec().stack))
                .filter(it -> it.getStatus() != null && it.getStatus().ledger != null)
                .map(it -> it.getStatus().ledger)
                .max(Comparator.comparing((LedgerHead head) -> head.number))
                .map(head -> Sha256.parse(head.head));
    }

    private final class Mirror {
        private volatile GitSnapshot last = GitSnapshot.failed("The first fetch is still running. Reload in a moment.");
        private volatile Instant ended = Instant.MIN;
        private volatile Optional<Roster> roster = Optional.empty();
        private Thread fetch;

        GitSnapshot read(ChangeRepository repository) {
            // Until the first fetch ends there is nothing to show instead.
            await(running(repository, FRESH_FOR), ended.equals(Instant.MIN) ? patience.multipliedBy(3) : patience);
            return last;
        }

        Optional<Roster> roster(ChangeRepository repository, Duration firstWait) {
            await(running(repository, ROSTER_FRESH_FOR), ended.equals(Instant.MIN) ? firstWait : Duration.ZERO);
            return roster;
        }

        private static void await(Thread fetch, Duration most) {
            try {
                fetch.join(most);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private synchronized Thread running(ChangeRepository repository, Duration freshFor) {
            if (fetch == null || (!fetch.isAlive() && ended.plus(freshFor).isBefore(clock.instant()))) {
                fetch = Thread.ofPlatform().name("git-fetch").daemon().start(() -> {
                    last = fetch(repository);
                    ended = clock.instant();
                });
            }
            return fetch;
        }

        private GitSnapshot fetch(ChangeRepository repository) {
            try {
                Access git = access.apply(repository);
                // The refs are read second, so their ledger commit contains every verified entry.
                History ledger = git.ledger().read(knownHead(repository));
                roster = RosterHistory.at(ledger, ledger.head().hex());
                var fetched = new GitSnapshot.Fetched(
                        git.repository(), git.repository().fetch(), ledger, clock.instant());
                return new GitSnapshot(Optional.of(fetched), Optional.empty());
            } catch (Unavailable e) {
                return new GitSnapshot(last.fetched(), Optional.of("Git is unavailable: " + e.getMessage()));
            } catch (Stalled e) {
                return GitSnapshot.failed("An administrator must act: " + e.getMessage());
            } catch (RuntimeException e) {
                LOG.error(
                        "repository={} could not be read",
                        repository.getMetadata().getName(),
                        e);
                return GitSnapshot.failed("The repository could not be read. The console's log has the cause.");
            }
        }
    }
}
