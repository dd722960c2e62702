package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.ListedOnce;
import dev.holdpoint.reconcile.ListedSettings;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.settings.LedgerAlarm;
import dev.holdpoint.reconcile.settings.RosterElsewhere;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.settings.RosterFloor;
import dev.holdpoint.settings.Takeovers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends each version of the settings that came into force to the ledger, so that old rosters can be looked up. Then
 * it hands the recorded stacks to the {@link StackProvisioner}, and lets {@link SettingsDelivery} bring merged ones.
 */
public final class SettingsRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsRecorder.class);

    private final KubernetesClient client;
    private final Optional<Lister> cache;
    private final Ports ports;
    private final Function<ChangeRepository, Ledger> ledgers;
    private final PendingSettings pendingSettings;
    private final LedgerAlarm alarm;
    private final SettingsDelivery delivery;
    private final StackProvisioner provisioner;
    private final RepositoryTasks<ChangeRepository> tasks;

    public SettingsRecorder(
            KubernetesClient client,
            Ports ports,
            Function<ChangeRepository, Ledger> ledgers,
            PendingSettings pendingSettings) {
        this(client, Optional.empty(), ports, ledgers, pendingSettings);
    }

    /** @param cache spares the API server's lists while nothing is due */
    public SettingsRecorder(
            KubernetesClient client,
            Optional<Lister> cache,
            Ports ports,
            Function<ChangeRepository, Ledger> ledgers,
            PendingSettings pendingSettings) {
        this.client = client;
        this.cache = cache;
        this.ports = ports;
        this.ledgers = ledgers;
        this.pendingSettings = pendingSettings;
        this.provisioner = new StackProvisioner(client, ports.clock());
        this.delivery = new SettingsDelivery(client, ports);
        this.tasks = new RepositoryTasks<>("ledgers", it -> it.getMetadata().getName(), ports.steady());
        this.alarm = new LedgerAlarm(ports.repositories(), new Alarms(client, ports.clock()));
    }

    /** Appends what is due in every repository's ledger; nothing when there is not exactly one roster. */
    public void record() {
        record(repository -> Optional.empty());
    }

    /** The same with the refs of each repository's last poll. */
    public void record(Function<ChangeRepository, Optional<Refs>> polled) {
        tasks.run(cache.orElseGet(() -> Lister.uncached(client)).list(ChangeRepository.class), repository -> {
            String name = repository.getMetadata().getName();
            try {
                Optional<Refs> refs = polled.apply(repository);
                if (TakeoverRecorder.mayBeDue(repository, ledgers.apply(repository), refs)) {
                    takeOver(name);
                }
                Optional<History> history = record(name, cache, refs);
                while (history.isPresent()
                        && repository.getSpec().settingsPath != null
                        && delivery.deliver(repository, refs, history.get())) {
                    long before = history.get().number();
                    history = record(name, Optional.empty(), refs).filter(it -> it.number() > before);
                }
            } catch (Unavailable e) {
                // One ledger that cannot be read or written keeps nothing out of the others.
                LOG.warn("ledger={} unavailable={}", name, e.getMessage());
            } catch (Stalled e) {
                LOG.warn("ledger={} stalled={}", name, e.getMessage());
            }
        });
    }

    private void takeOver(String name) {
        Lister lister = new ListedOnce(client);
        if (lister.list(ApproverRoster.class).size() == 1) {
            lister.find(ChangeRepository.class, name)
                    .ifPresent(repository -> alarm.read(repository, () -> {
                        Ledger ledger = ledgers.apply(repository);
                        new TakeoverRecorder(client, ports)
                                .record(lister, repository, ledger, history -> due(lister, repository, history));
                        return ledger.read(Optional.empty());
                    }));
        }
    }

    /** What one repository's ledger has and lacks. */
    private record Comparison(
            ChangeRepository repository,
            Ledger ledger,
            History history,
            List<SettingsRecorded> due,
            List<InfrastructureStack> stacks,
            Map<String, StackState> states) {}

    /** The cache only shows whether anything is due. An old roster in it must not decide what comes into force. */
    private Optional<History> record(String repository, Optional<Lister> cached, Optional<Refs> polled) {
        Supplier<Optional<Comparison>> fresh = () -> compare(new ListedOnce(client), repository, Optional.empty());
        Optional<Comparison> found = cached.isEmpty()
                ? fresh.get()
                : compare(cached.get(), repository, polled)
                        .flatMap(it -> it.due().isEmpty() ? Optional.of(it) : fresh.get());
        return found.flatMap(it -> append(repository, it));
    }

    private Optional<Comparison> compare(Lister lister, String name, Optional<Refs> polled) {
        List<ApproverRoster> rosters = lister.list(ApproverRoster.class);
        Optional<ChangeRepository> repository = lister.find(ChangeRepository.class, name);
        if (rosters.size() != 1 || repository.isEmpty()) {
            return Optional.empty();
        }
        Ledger ledger = ledgers.apply(repository.get());
        Map<String, StackState> states = LedgerHeads.states(lister, name);
        History history =
                alarm.read(repository.get(), () -> LedgerHeads.read(ledger, LedgerHeads.seenBy(states), polled));
        // Only the TakeoverRecorder may record a version with a new gap.
        return Takeovers.isPending(repository.get().getSpec(), history.gaps())
                ? Optional.empty()
                : Optional.of(new Comparison(
                        repository.get(),
                        ledger,
                        history,
                        due(lister, repository.get(), history),
                        stacksOf(lister, name),
                        states));
    }

    private static List<InfrastructureStack> stacksOf(Lister lister, String repository) {
        return lister.list(InfrastructureStack.class).stream()
                .filter(stack -> stack.getSpec().repository.equals(repository))
                .toList();
    }

    private List<SettingsRecorded> due(Lister lister, ChangeRepository repository, History history) {
        ApproverRoster roster = lister.list(ApproverRoster.class).getFirst();
        List<InfrastructureStack> stacks = lister.list(InfrastructureStack.class);
        RosterFloor elsewhere =
                history.settings(SignaturePolicy.ROSTER, roster.getMetadata().getName())
                                .isPresent()
                        ? RosterFloor.NONE
                        : new RosterElsewhere(ledgers, ports.stateStore(), lister.list(ChangeRepository.class), stacks)
                                .floor(roster, repository);
        // An edit by pull request may name any policy, and its signers see only the ledger.
        Stream<String> offered = repository.getSpec().settingsPath == null
                ? Stream.empty()
                : lister.list(ChangePolicy.class).stream()
                        .map(it -> it.getMetadata().getName());
        return pendingSettings.due(
                roster,
                repository,
                others(
                        new ListedSettings(lister),
                        stacksOf(lister, repository.getMetadata().getName()),
                        offered),
                elsewhere,
                history);
    }

    /** Returns the ledger with all that was due; empty if another entry was appended first. */
    private Optional<History> append(String name, Comparison found) {
        History history = found.history();
        for (SettingsRecorded due : found.due()) {
            Optional<History> next = found.ledger()
                    .append(history, Ledger.Draft.of(ports.clock().instant().truncatedTo(ChronoUnit.SECONDS), due));
            if (next.isEmpty()) {
                return next;
            }
            history = next.get();
            LOG.info("ledger={} recorded={}", name, due.document().id());
        }
        Optional<StackState> witness = LedgerHeads.furthest(found.states().values());
        if (!found.due().isEmpty() && witness.isPresent()) {
            // Otherwise a restarted attestor would not notice the loss of these entries.
            ports.stateStore().noteLedger(witness.get(), history.number(), history.head());
        }
        new TakeoverRecorder(client, ports)
                .finish(found.repository(), found.states().values(), history);
        provisioner.provision(found.stacks(), found.states().keySet(), history);
        new RecoveryGrants(client).update(name, List.copyOf(found.states().values()), history);
        return Optional.of(history);
    }

    private static List<HasMetadata> others(
            SettingsSource settings, List<InfrastructureStack> stacks, Stream<String> morePolicies) {
        List<HasMetadata> all = new ArrayList<>(stacks);
        for (InfrastructureStack stack : stacks) {
            all.addAll(settings.guards(stack.getMetadata().getName()));
        }
        Stream.concat(morePolicies, stacks.stream().flatMap(stack -> stack.getSpec().policies.stream()))
                .distinct()
                .map(settings::policy)
                .flatMap(Optional<ChangePolicy>::stream)
                .forEach(all::add);
        return all;
    }
}
