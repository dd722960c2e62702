package dev.holdpoint.controller.housekeeping;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes each stack's outputs for the keys in its signed {@code spec.outputReaders}. */
public final class OutputPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(OutputPublisher.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final Lister lister;
    private final Ports ports;
    private final Throttle pace;
    private final RepositoryTasks<List<InfrastructureStack>> tasks;

    /** By stack name. */
    private final Map<String, Published> published = new ConcurrentHashMap<>();

    private record Published(String stateDigest, List<String> readers) {}

    public OutputPublisher(Lister lister, Ports ports) {
        this.lister = lister;
        this.ports = ports;
        this.tasks = RepositoryTasks.ofStacks("outputs", ports.steady());
        this.pace = new Throttle(ports.steady(), EVERY);
    }

    /** Publishes what is missing. A stack that fails does not delay the others. */
    public void publish() {
        if (!pace.isDue()) {
            return;
        }
        tasks.run(RepositoryTasks.grouped(lister.list(InfrastructureStack.class)), this::publishAll);
    }

    private void publishAll(List<InfrastructureStack> stacks) {
        for (InfrastructureStack stack : stacks) {
            try {
                publish(stack);
            } catch (Unavailable | Stalled e) {
                LOG.warn(
                        "stack={} outputs not published: {}",
                        stack.getMetadata().getName(),
                        e.getMessage());
            }
        }
    }

    private void publish(InfrastructureStack stack) {
        String name = stack.getMetadata().getName();
        Optional<StackState> state =
                readers(stack).isEmpty() ? Optional.empty() : ports.stateStore().find(name);
        Optional<StateVersion> current = state.flatMap(found -> new StateView(found).current());
        if (current.isEmpty() || new Published(current.get().digest, readers(stack)).equals(published.get(name))) {
            return;
        }
        // Anyone with RBAC can edit the object. Only the signed version names who may read secrets.
        signed(stack, state.get()).map(OutputPublisher::readers).ifPresent(readers -> {
            readers.forEach(key -> ports.stateStore().publishOutputs(name, current.get(), key));
            published.put(name, new Published(current.get().digest, readers));
        });
    }

    /** Empty while the stack's settings are not in force; its status says why. */
    private Optional<InfrastructureStack> signed(InfrastructureStack stack, StackState state) {
        Optional<ChangeRepository> repository = ports.settings().repository(stack.getSpec().repository);
        if (repository.isEmpty()) {
            return Optional.empty();
        }
        Refs refs = ports.repositories().apply(repository.get()).lastFetched();
        History history = ports.ledgers().apply(repository.get()).read(refs, LedgerHeads.of(state));
        return ports.settingsVerifier().settings(stack.getMetadata().getName(), history::settings)
                        instanceof SettingsVerifier.Finding.InForce<SettingsInForce>(var settings)
                ? Optional.of(settings.stack())
                : Optional.empty();
    }

    private static List<String> readers(InfrastructureStack stack) {
        return Objects.requireNonNullElse(stack.getSpec().outputReaders, List.of());
    }
}
