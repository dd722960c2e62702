package dev.holdpoint.attestor.checkpoints;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OutsideWrites;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.settings.HandBacks;
import dev.holdpoint.settings.Takeovers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends a checkpoint to a repository's ledger when one is due. */
public final class CheckpointWriter {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);

    /** A checkpoint carries all entries of this long before it, which covers whatever happens while it is prepared. */
    private static final Duration RECENT = Duration.ofHours(1);

    private final Ports ports;
    private final Lister lister;
    private final Changes changes;
    private final Function<ChangeRepository, Ledger> ledgers;

    public CheckpointWriter(Ports ports, Lister lister, Changes changes, Function<ChangeRepository, Ledger> ledgers) {
        this.ports = ports;
        this.lister = lister;
        this.changes = changes;
        this.ledgers = ledgers;
    }

    /** @throws Stalled if the ledger lacks a head that a stack remembers */
    public void writeIfDue(ChangeRepository repository) {
        String name = repository.getMetadata().getName();
        List<InfrastructureStack> stacks = stacksOf(repository);
        Map<String, StackState> states = new TreeMap<>();
        Map<String, Sha256> seen = new TreeMap<>();
        for (InfrastructureStack stack : stacks) {
            lister.find(StackState.class, stack.getMetadata().getName()).ifPresent(state -> {
                states.put(state.getSpec().stack, state);
                LedgerHeads.of(state).ifPresent(head -> seen.put(state.getSpec().stack, head));
            });
        }
        Ledger ledger = ledgers.apply(repository);
        History history = LedgerHeads.read(ledger, seen);
        seen.forEach((stack, head) -> {
            // After a restore of the cluster. Finding such a head takes a search through the older entries.
            if (!history.contains(head)) {
                ports.stateStore().noteLedger(states.get(stack), history.number(), history.head());
            }
        });
        if (Checkpoint.isDue(history) && history.settings(Takeovers.KIND, name).isPresent()) {
            CheckpointNeeds needs = needs(repository, stacks, history, Set.copyOf(seen.values()));
            ledger.checkpoint(now(), needs)
                    .ifPresent(after -> LOG.info(
                            "ledger={} checkpoint={} entries={}",
                            name,
                            after.checkpoint(),
                            after.proven().size()));
        }
    }

    /** One URL has one ledger, however many ChangeRepositories name it. */
    private List<InfrastructureStack> stacksOf(ChangeRepository repository) {
        Set<String> names = lister.list(ChangeRepository.class).stream()
                .filter(other -> other.getSpec().url.equals(repository.getSpec().url))
                .map(other -> other.getMetadata().getName())
                .collect(Collectors.toSet());
        return lister.list(InfrastructureStack.class).stream()
                .filter(stack -> names.contains(stack.getSpec().repository))
                .toList();
    }

    private CheckpointNeeds needs(
            ChangeRepository repository, List<InfrastructureStack> stacks, History history, Set<Sha256> heads) {
        List<InfrastructureChange> all = outlines();
        // A cache that lags has still seen every change that was created well before its newest one.
        Instant listed = all.stream()
                .map(CheckpointWriter::created)
                .max(Comparator.naturalOrder())
                .filter(now()::isAfter)
                .orElseGet(this::now);
        Instant horizon = Collections.max(List.of(listed.minus(RECENT), history.horizon()));
        Set<String> names =
                stacks.stream().map(stack -> stack.getMetadata().getName()).collect(Collectors.toSet());
        Set<String> open = new HashSet<>();
        Set<String> openNames = new HashSet<>();
        Set<Sha256> plans = new HashSet<>();
        for (InfrastructureChange change : all) {
            ChangeObservation status = ChangeObservation.of(change);
            boolean ours = names.contains(change.getSpec().stacks.getFirst());
            // A stack may move here from another repository, and its open changes with it.
            boolean unfinished = !status.hasEnded() || (ours && !(status.recorded() && history.ended(status.uid())));
            if (!ChangeContext.isArchived(history, change)
                    && (unfinished || !created(change).isBefore(horizon))) {
                open.add(status.uid());
                openNames.add(ChangeIds.of(change).toString());
            }
            if (ours && !status.hasEnded()) {
                plannedAt(change).ifPresent(plans::add);
            }
        }
        Repository git = ports.repositories().apply(repository);
        Refs refs = git.fetch();
        ReferencedChanges finished = new ReferencedChanges(history);
        Set<String> needed = new HashSet<>(finished.ofPullRequests(openNames, horizon));
        needed.addAll(finished.ofRejections(changes, all, horizon));
        needed.addAll(finished.inStaging(stacks, horizon));
        refs.at(RefNames.HEADS + repository.getSpec().baseBranch).ifPresent(base -> {
            needed.addAll(finished.onBranches(git, refs, base));
            needed.addAll(new UnappliedInputChanges(history, git, refs, base).of(stacks));
        });
        Set<Sha256> entries = new HashSet<>(heads);
        backendEntries(history, plans).forEach(it -> entries.add(it.entry().digest()));
        return new CheckpointNeeds(horizon, open, needed, plans, entries);
    }

    /** By itself, a checkpoint carries only the last entry of each backend. */
    private static Stream<Proven> backendEntries(History history, Set<Sha256> plans) {
        return Stream.concat(
                HandBacks.backendEntries(history.proven()).stream(),
                plans.stream()
                        .flatMap(head -> Proven.upTo(history.proven(), head).stream())
                        .flatMap(atPlan -> OutsideWrites.backendEntries(atPlan).stream()));
    }

    private List<InfrastructureChange> outlines() {
        List<InfrastructureChange> all = new ArrayList<>();
        changes.eachOutline(change -> all.add(PrunedItemStore.of(change)));
        if (all.isEmpty()) {
            changes.each(change -> all.add(PrunedItemStore.of(change)));
        }
        return all;
    }

    private Optional<Sha256> plannedAt(InfrastructureChange outline) {
        return changes.find(
                        outline.getMetadata().getNamespace(),
                        outline.getMetadata().getName())
                .map(ChangeObservation::of)
                .flatMap(change -> ports.plans().find(change.uid(), change.round()))
                .map(plan -> plan.getSpec().ledger)
                .flatMap(Sha256::tryParse);
    }

    private static Instant created(InfrastructureChange change) {
        return Instant.parse(change.getMetadata().getCreationTimestamp());
    }

    private Instant now() {
        return ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
