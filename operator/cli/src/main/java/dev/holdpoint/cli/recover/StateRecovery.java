package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.kubernetes.KubeSettings;
import dev.holdpoint.kubernetes.storage.RecoveredStates;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.Takeovers;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the states of a signed takeover in the new cluster, once the ledger has recorded that takeover. */
final class StateRecovery {
    private static final Duration POLL = Duration.ofSeconds(3);

    private final CanonicalSettings texts = new CanonicalSettings();
    private final KubeSettings settings;
    private final RecoveredStates states;
    private final RecoverySource source;
    private final boolean dryRun;
    private final Consumer<String> say;

    StateRecovery(KubernetesClient client, RecoverySource source, boolean dryRun, Consumer<String> say) {
        this.settings = new KubeSettings(client);
        this.states = new RecoveredStates(client, Clock.systemUTC(), source.cipher());
        this.source = source;
        this.dryRun = dryRun;
        this.say = say;
    }

    /** Returns the number of stacks that were refused. One refusal does not stop the others. */
    int run(ChangeRepository repository, Duration patience) {
        String name = repository.getMetadata().getName();
        if (repository.getSpec().recovery == null) {
            throw UserError.badInput(
                    "ChangeRepository " + name + " has no spec.recovery; run this command with --prepare first");
        }
        Sha256 wanted = texts.document(repository).fingerprint();
        if (!settings.repository(name)
                .map(it -> texts.document(it).fingerprint())
                .equals(Optional.of(wanted))) {
            throw UserError.stalled("this cluster does not have the folder's version of ChangeRepository " + name
                    + ". Select the new cluster, and run `holdpoint install` first.");
        }
        History history = recorded(repository, wanted, patience);
        List<RepositorySpec> versions = Takeovers.versions(history);
        CopyChooser copies = source.copies(repository, history, versions, versions);
        Map<String, StackInLedger> known = StackInLedger.all(history);
        if (!dryRun) {
            // All at once, so that the attestor grants them in one reconcile.
            repository.getSpec().recovery.stacks.stream()
                    .filter(entry ->
                            entry.state != null && settings.stack(entry.name).isPresent())
                    .forEach(entry -> states.create(entry.name));
        }
        int refused = 0;
        for (RecoveredStack entry : repository.getSpec().recovery.stacks) {
            Optional<String> problem =
                    recover(entry, known.get(entry.name), history.lastOrder(entry.name), copies, patience);
            if (problem.isPresent()) {
                refused++;
                say.accept("  " + entry.name + ": REFUSED: " + problem.get()
                        + ". Choose its state again with --prepare --amend " + entry.name);
            }
        }
        return refused;
    }

    /** The former cluster can start applies until the takeover is in the ledger, so nothing is stored before that. */
    private History recorded(ChangeRepository repository, Sha256 wanted, Duration patience) {
        String name = repository.getMetadata().getName();
        History history = new Poller(POLL, patience)
                .find(() -> Optional.of(source.ledger(repository).history())
                        .filter(it -> it.settings(Takeovers.KIND, name)
                                .filter(last -> last.fingerprint().equals(wanted))
                                .isPresent()))
                .orElseThrow(() -> UserError.stalled(
                        "the ledger's last version of ChangeRepository " + name + " is not the folder's, so nothing"
                                + " was stored. See `kubectl describe changerepository " + name
                                + "` and the attestor's log."));
        say.accept("The ledger of " + repository.getSpec().url + " verifies and has the takeover.");
        return history;
    }

    private void awaitGrant(RecoveredStack entry, Duration patience) {
        if (!new Poller(Duration.ofSeconds(1), patience).until(() -> states.isGranted(entry.name, entry.state))) {
            throw UserError.stalled("the attestor has not set status.recovery of the StackState " + entry.name
                    + ", so its state" + " cannot be stored yet. See the attestor's log, and run this again.");
        }
    }

    private Optional<String> recover(
            RecoveredStack entry, StackInLedger ledger, long lastOrder, CopyChooser copies, Duration patience) {
        Optional<StateVersion> current = states.current(entry.name);
        if (current.isPresent()) {
            return done(
                    entry, "has state already (serial " + current.get().serial + ")", () -> states.finish(entry.name));
        }
        if (Boolean.TRUE.equals(entry.skipped) || settings.stack(entry.name).isEmpty()) {
            return done(entry, entry.skipped == null ? "is not installed in this cluster" : "skipped", () -> {});
        }
        if (ledger.started() > entry.order) {
            return Optional.of("order " + ledger.started() + " was started after this takeover was prepared");
        }
        if (ledger.serial() > (entry.state == null ? -1 : entry.state.serial)) {
            return Optional.of("the signed state is older than serial " + ledger.serial() + " in the ledger");
        }
        if (entry.state == null) {
            return done(entry, "starts without state", () -> states.create(entry.name));
        }
        StateIdentity state = new StateIdentity(
                entry.name, entry.state.lineage, entry.state.serial, Sha256.parse(entry.state.digest));
        Optional<CopyChooser.Intact> copy = copies.exactly(state);
        if (copy.isEmpty()) {
            return Optional.of("the bucket no longer has an intact copy of serial " + state.serial());
        }
        return done(entry, (dryRun ? "would recover" : "recovered") + " serial " + state.serial(), () -> {
            awaitGrant(entry, patience);
            states.store(state, copy.get().state(), lastOrder);
        });
    }

    private Optional<String> done(RecoveredStack entry, String result, Runnable write) {
        if (!dryRun) {
            write.run();
        }
        say.accept("  " + entry.name + ": " + result);
        return Optional.empty();
    }
}
