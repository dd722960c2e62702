package dev.holdpoint.app.reconcile;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.derive.RoundDerivation;
import dev.holdpoint.app.port.AdmissionHealth;
import dev.holdpoint.app.port.Grants;
import dev.holdpoint.app.port.LedgerReader;
import dev.holdpoint.app.port.Plans;
import dev.holdpoint.app.port.Repository;
import dev.holdpoint.app.port.Runs;
import dev.holdpoint.app.port.SecretStore;
import dev.holdpoint.app.port.SettingsSource;
import dev.holdpoint.app.port.StateStore;
import dev.holdpoint.app.settings.SettingsVerifier;
import java.time.Clock;
import java.util.function.Function;

/**
 * The outside, as both roles see it.
 *
 * @param ledgers to read; whoever may append holds a ledger of its own
 * @param clock shows dates
 * @param steady for waiting: see {@code SteadyClock}
 * @param vigil whether the rules that an apply rests on are in force
 * @param secrets that stacks name; only the controller may read them
 */
public record Ports(
        SettingsSource settings,
        SettingsVerifier court,
        Function<ChangeRepository, Repository> repositories,
        Function<ChangeRepository, LedgerReader> ledgers,
        Plans plans,
        Grants grants,
        Runs runs,
        StateStore custody,
        RoundDerivation rounds,
        Clock clock,
        Clock steady,
        AdmissionHealth vigil,
        SecretStore secrets) {
    /** Ports without the Secrets that stacks name. */
    public Ports(
            SettingsSource settings,
            SettingsVerifier court,
            Function<ChangeRepository, Repository> repositories,
            Function<ChangeRepository, LedgerReader> ledgers,
            Plans plans,
            Grants grants,
            Runs runs,
            StateStore custody,
            RoundDerivation rounds,
            Clock clock,
            Clock steady,
            AdmissionHealth vigil) {
        this(
                settings,
                court,
                repositories,
                ledgers,
                plans,
                grants,
                runs,
                custody,
                rounds,
                clock,
                steady,
                vigil,
                SecretStore.NONE);
    }

    /** The same, with settings as they are read elsewhere. */
    public Ports with(SettingsSource elsewhere) {
        return new Ports(
                elsewhere,
                court.over(elsewhere),
                repositories,
                ledgers,
                plans,
                grants,
                runs,
                custody,
                rounds,
                clock,
                steady,
                vigil,
                secrets);
    }
}
