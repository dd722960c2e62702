package dev.holdpoint.controller.housekeeping;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.CommitSignatures;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.reconcile.watch.PollSources;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the branches and approval tags of changes that were deleted before their cleanup and so are never reconciled
 * again. Without it a repository would eventually exceed the ref limit and become unreadable. A ref is deleted when two
 * consecutive scans find it without a change and with the same target.
 */
public final class StaleRefCollector {
    private static final Logger LOG = LoggerFactory.getLogger(StaleRefCollector.class);

    /** Between two looks a change may come back, as from a backup. */
    private static final Duration EVERY = Duration.ofMinutes(5);

    /** The watch waits for it. */
    private static final int AT_ONCE = 200;

    private final KubernetesClient client;
    private final Lister lister;
    private final Ports ports;
    private final Changes changes;
    private final CommitSignatures signatures;
    private final Throttle pace;
    private final RepositoryTasks<ChangeRepository> tasks;

    /** By the repository's UID: what had no change at the last look, and where it pointed. */
    private final Map<String, SortedMap<String, String>> left = new ConcurrentHashMap<>();

    public StaleRefCollector(
            KubernetesClient client, Lister lister, Ports ports, Changes changes, CommitSignatures signatures) {
        this.client = client;
        this.lister = lister;
        this.ports = ports;
        this.changes = changes;
        this.signatures = signatures;
        this.tasks = new RepositoryTasks<>("left-refs", it -> it.getMetadata().getUid(), ports.steady());
        this.pace = new Throttle(ports.steady(), EVERY);
    }

    /** Looks at every repository, at most once in five minutes. */
    public void remove() {
        if (!pace.isDue()) {
            return;
        }
        tasks.run(lister.list(ChangeRepository.class), repository -> {
            try {
                look(repository);
            } catch (Unavailable | Stalled | KubernetesClientException e) {
                // One that cannot be read keeps nothing of the others.
                LOG.warn(
                        "repository={} left=unknown why={}",
                        repository.getMetadata().getName(),
                        e.getMessage());
            }
        });
    }

    /** The refs are read first, so that the branch of a change that was just made is never taken for one without. */
    private void look(ChangeRepository repository) {
        Repository git = ports.repositories().apply(repository);
        Refs refs = git.fetch();
        Set<String> living = changes.names();
        SortedMap<String, String> now = new TreeMap<>();
        refs.byName().forEach((ref, at) -> {
            if (changeOf(ref).filter(name -> !living.contains(name.toString())).isPresent()
                    && !isInherited(git, refs, ref, living)) {
                now.put(ref, at);
            }
        });
        Map<String, String> before = Optional.ofNullable(
                        left.put(repository.getMetadata().getUid(), now))
                .orElseGet(TreeMap::new);
        SortedMap<String, String> due = new TreeMap<>(now);
        due.entrySet().retainAll(before.entrySet());
        if (!due.isEmpty()) {
            remove(repository, git, due);
        }
    }

    /** A pull request's branch keeps its first change's name, and its newest commits name the revision that uses it. */
    private static boolean isInherited(Repository git, Refs refs, String ref, Set<String> living) {
        return RefNames.isPullRequestBranch(RefNames.shortName(ref))
                && !refs.unread().containsKey(ref)
                && Stream.iterate(
                                refs.at(ref),
                                Optional::isPresent,
                                at -> CommitText.parents(git.commit(at.orElseThrow())).stream()
                                        .findFirst())
                        .limit(PullRequestCommits.MAX_NEUTRAL)
                        .flatMap(at -> CommitText.trailers(git.commit(at.orElseThrow()), ChangeMessage.CHANGE).stream())
                        .anyMatch(living::contains);
    }

    /** The change whose branch or vote this is, by the names that Holdpoint gives them. */
    private static Optional<ChangeId> changeOf(String ref) {
        return RefNames.changeOfOperatorRef(ref).or(() -> RefNames.changeOfVoteOrStop(ref));
    }

    private void remove(ChangeRepository repository, Repository git, SortedMap<String, String> due) {
        String name = repository.getMetadata().getName();
        List<InfrastructureStack> stacks = client.resources(InfrastructureStack.class).list().getItems().stream()
                .filter(stack -> stack.getSpec().repository.equals(name))
                .toList();
        History history =
                LedgerHeads.read(ports.ledgers().apply(repository), LedgerHeads.of(ports.stateStore(), stacks));
        if (!isInForce(repository, history)) {
            LOG.info("repository={} left={} kept why=its settings are not in force", name, due.size());
            return;
        }
        Set<String> needed = needed(history);
        Map<ChangeId, Boolean> gone = new HashMap<>();
        List<RefMove> moves = due.entrySet().stream()
                .filter(ref -> isOurs(repository, git, ref.getKey(), ref.getValue()))
                .filter(ref -> gone.computeIfAbsent(
                        changeOf(ref.getKey()).orElseThrow(),
                        change -> !needed.contains(change.toString()) && isGone(change)))
                .limit(AT_ONCE)
                .map(ref -> new RefMove(ref.getKey(), Optional.of(ref.getValue()), Optional.empty()))
                .toList();
        if (!moves.isEmpty()) {
            push(repository, git, moves);
        }
    }

    private boolean isInForce(ChangeRepository repository, History history) {
        return ports.settingsVerifier().roster(history::settings)
                        instanceof SettingsVerifier.Finding.InForce<Roster>(var roster)
                && ports.settingsVerifier().standing(repository, roster, history::settings) instanceof Standing.InForce;
    }

    /** Whatever else people keep below our names is theirs. A vote is anybody's, and its name alone makes it one. */
    private boolean isOurs(ChangeRepository repository, Repository git, String ref, String at) {
        return RefNames.changeOfOperatorRef(ref).isEmpty()
                || signatures.good(git.commit(at), repository.getSpec().operatorKey);
    }

    /** Somebody may have made it anew since all were listed. */
    private boolean isGone(ChangeId change) {
        return changes.find(change.namespace(), change.name()).isEmpty();
    }

    /**
     * Changes whose branch somebody may have to merge by hand: their order went to a pod and has no end in the ledger, or a stack is
     * locked by them or waits for their merge. No pod claims an order before the ledger names it, so one that went to none, as when
     * its change was deleted in a later round, was never applied.
     */
    private Set<String> needed(History history) {
        Set<String> names = new HashSet<>();
        for (Proven entry : history.proven()) {
            if (entry.fact() instanceof PlanApproved approved
                    && wentToAPod(history, approved.place())
                    && !history.ended(approved.template().subject().uid())) {
                names.add(nameOf(approved));
            }
        }
        for (StackState state : client.resources(StackState.class)
                .inNamespace(PollSources.STATES)
                .list()
                .getItems()) {
            StateView view = new StateView(state);
            view.lock().map(lock -> lock.change).ifPresent(names::add);
            view.unmerged()
                    .flatMap(order -> history.approval(new PlanApproved.Place(state.getSpec().stack, order)))
                    .map(StaleRefCollector::nameOf)
                    .ifPresent(names::add);
        }
        return names;
    }

    private static boolean wentToAPod(History history, PlanApproved.Place place) {
        return history.intent(place.stack(), place.order()).isPresent();
    }

    private static String nameOf(PlanApproved approved) {
        return approved.template().subject().id().toString();
    }

    private void push(ChangeRepository repository, Repository git, List<RefMove> moves) {
        String name = repository.getMetadata().getName();
        switch (git.push(moves)) {
            case PushResult.Done done -> LOG.info("repository={} left={} removed", name, moves.size());
            // Somebody was faster; what stands there now is looked at twice again.
            case PushResult.LeaseLost(var ref) -> LOG.info("repository={} left={} moved", name, ref);
            case PushResult.Denied(var ref, var why)
            when moves.size() > 1 ->
                // All or none go in one push, and one that may not go must not keep the others.
                moves.forEach(move -> push(repository, git, List.of(move)));
            case PushResult.Denied(var ref, var why) -> {
                left.get(repository.getMetadata().getUid()).remove(ref);
                LOG.warn(
                        "repository={} left={} kept why={}; give the operator's account the right to delete it",
                        name,
                        ref,
                        why);
            }
        }
    }
}
