package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/**
 * The interfaces to the outside world that both roles use.
 *
 * @param ledgers read-only; the role that may append has its own ledger
 * @param clock the wall clock
 * @param steady the monotonic clock, for waits: see {@code SteadyClock}
 * @param admissionHealth whether the admission policies are in force
 * @param secrets the Secrets that stacks name; only the controller may read them
 * @param modules empty in a process that downloads none
 */
public record Ports(
        SettingsSource settings,
        SettingsVerifier settingsVerifier,
        Function<ChangeRepository, Repository> repositories,
        Function<ChangeRepository, LedgerReader> ledgers,
        Plans plans,
        Grants grants,
        Runs runs,
        StateStore stateStore,
        RoundDerivation rounds,
        Clock clock,
        Clock steady,
        AdmissionHealth admissionHealth,
        SecretStore secrets,
        Optional<ModuleDownloader> modules)
        implements Lookups {

    @Override
    public boolean isCached() {
        return false;
    }

    /** The same for a role that downloads modules. */
    public Ports with(ModuleDownloader downloader) {
        return new Ports(
                settings,
                settingsVerifier,
                repositories,
                ledgers,
                plans,
                grants,
                runs,
                stateStore,
                rounds,
                clock,
                steady,
                admissionHealth,
                secrets,
                Optional.of(downloader));
    }

    /** The same, with settings as they are read elsewhere. */
    public Ports with(SettingsSource elsewhere) {
        return new Ports(
                elsewhere,
                settingsVerifier.over(elsewhere),
                repositories,
                ledgers,
                plans,
                grants,
                runs,
                stateStore,
                rounds,
                clock,
                steady,
                admissionHealth,
                secrets,
                modules);
    }

    Ports with(Grants others) {
        return new Ports(
                settings,
                settingsVerifier,
                repositories,
                ledgers,
                plans,
                others,
                runs,
                stateStore,
                rounds,
                clock,
                steady,
                admissionHealth,
                secrets,
                modules);
    }
}
