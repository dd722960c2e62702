package dev.holdpoint.attestor.backend;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.attestor.copies.StackConditions;
import dev.holdpoint.core.backend.BackendSnapshot;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.reconcile.ListedSettings;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.review.derive.SettingsInForce;
import dev.holdpoint.settings.SettingsVerifier;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Brings a stack's backend up to date for the schedule and for the hold, one caller at a time, and reports on the stack. */
public final class BackendKeeper {
    private final Optional<BackendDependencies> dependencies;
    private final StackAuthority.Sources sources;
    private final Ports ports;
    private final Lister lister;
    private final StackConditions conditions;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private static final class Slot {
        final StackAuthority authority;
        Optional<BackendWriter> writer = Optional.empty();

        Slot(StackAuthority authority) {
            this.authority = authority;
        }
    }

    /**
     * @param dependencies empty in a process without an adapter, where a stack with a backend applies nothing
     * @param polled the refs of a repository's last poll
     */
    public BackendKeeper(
            Optional<BackendDependencies> dependencies,
            RoleDependencies parts,
            Function<ChangeRepository, Ledger> ledgers,
            Function<ChangeRepository, Optional<Refs>> polled) {
        this.dependencies = dependencies;
        this.ports = parts.ports();
        this.lister = parts.lister();
        this.sources = new StackAuthority.Sources(ports, lister, ledgers, polled);
        this.conditions = new StackConditions(parts.client(), ports.clock());
    }

    /**
     * Returns when nothing is left to write, or a write has failed.
     *
     * @param history the ledger, if the caller has just read it
     * @param releasing the order whose pod is about to be released
     */
    public BackendWriter.Result keep(String stack, Optional<History> history, Optional<Long> releasing) {
        Slot slot = slots.computeIfAbsent(stack, any -> new Slot(new StackAuthority(stack, sources)));
        synchronized (slot) {
            releasing.ifPresent(slot.authority::release);
            BackendWriter.Result result;
            try {
                result = settle(stack, slot, history);
            } catch (Unavailable | Stalled | KubernetesClientException e) {
                result = BackendWriter.Result.failed(e);
            }
            BackendStatus status = result.status();
            conditions.set(
                    stack,
                    BackendStatus.CONDITION,
                    status.reason().isHealthy() ? "True" : "False",
                    status.reason().word(),
                    status.message() + ".");
            return result;
        }
    }

    /** For a stack whose {@code spec.backend} was removed. Needs no bucket, so any lock stays. */
    void forget(String stack) {
        slots.remove(stack);
        conditions.remove(stack, BackendStatus.CONDITION);
    }

    private BackendWriter.Result settle(String name, Slot slot, Optional<History> seen) {
        BackendDependencies parts = dependencies.orElseThrow(
                () -> new Stalled("this attestor was started without an adapter for backends"));
        InfrastructureStack listed = lister.find(InfrastructureStack.class, name)
                .orElseThrow(() -> new Unavailable("the stack was deleted"));
        String repository = listed.getSpec().repository;
        History history = slot.authority.readLedger(
                lister.find(ChangeRepository.class, repository)
                        .orElseThrow(() -> new Stalled("ChangeRepository " + repository + " does not exist")),
                seen);
        SettingsInForce settings = inForce(name, history);
        StackSpec spec = settings.stack().getSpec();
        S3Backend backend = S3Backend.of(spec).orElseThrow(() -> new Unavailable("the settings have just changed"));
        BackendWriter writer = slot.writer
                .filter(it -> it.backend().equals(backend))
                .orElseGet(() -> new BackendWriter(backend, parts.signer(), ports.clock()));
        slot.writer = Optional.of(writer);
        boolean plansDenied = Boolean.TRUE.equals(spec.backend.acceptPlanAccess)
                || StackCheck.backendDenied(listed, spec.version).orElse(false);
        try (BackendStore store = parts.stores().open(settings.repository(), backend)) {
            return writer.settle(
                    new BackendSnapshot.Settings(
                            name, backend.address(), backend.lockKinds(), spec.observes(), plansDenied),
                    slot.authority,
                    store);
        }
    }

    /** Unsigned settings must not redirect a state, and a cluster whose ledger was taken over must write none. */
    private SettingsInForce inForce(String stack, History history) {
        return switch (ports.settingsVerifier().over(new ListedSettings(lister)).settings(stack, history::settings)) {
            case SettingsVerifier.Finding.InForce<SettingsInForce>(var settings) -> settings;
            case SettingsVerifier.Finding.Missing<SettingsInForce>(var why) -> throw new Stalled(why);
        };
    }
}
