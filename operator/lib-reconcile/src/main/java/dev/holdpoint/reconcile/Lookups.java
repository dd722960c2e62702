package dev.holdpoint.reconcile;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.git.LedgerReader;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.GrantLookup;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.state.PlanLookup;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.settings.SettingsVerifier;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/**
 * The read-only part of {@link Ports}, which is all that an observer gets. A {@link Look} gets a cached instance, and a step a fresh
 * one; see {@link RoleLookups}. Git and the ledger are the same in both.
 */
public interface Lookups {

    SettingsSource settings();

    SettingsVerifier settingsVerifier();

    Function<ChangeRepository, Repository> repositories();

    Function<ChangeRepository, LedgerReader> ledgers();

    PlanLookup plans();

    GrantLookup grants();

    RunLookup runs();

    StateLookup stateStore();

    RoundDerivation rounds();

    Clock clock();

    Clock steady();

    Optional<ModuleDownloader> modules();

    /** Whether an answer may be older than the API server's. */
    boolean isCached();

    /** A role's changes, from its copies if these lookups are cached. */
    default ChangeLookup changes(ChangeLookup all) {
        return isCached() ? all.cached() : all;
    }
}
