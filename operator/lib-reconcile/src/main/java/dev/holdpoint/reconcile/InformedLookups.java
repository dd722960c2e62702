package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.api.StateVersion;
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
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The lookups of a role that has informers. */
final class InformedLookups implements RoleLookups {

    private static final long MOST_BYTES = 8 << 20;

    private final Ports ports;
    private final KubernetesClient client;
    private final Lister informers;
    private final PlanLookup plans;
    private final GrantLookup grants;
    private final RunLookup runs;
    private final StateLookup states;

    InformedLookups(Ports real, KubernetesClient client, Lister informers, RunLookup runs) {
        // No role may watch Secrets. These bytes are verified by their digest, so they cannot be outdated.
        Cache<String, byte[]> bytes = Caches.ofBytes(MOST_BYTES, (String digest, byte[] it) -> it.length)
                .build();
        RememberedGrants remembered = new RememberedGrants(real.grants());
        this.ports = real.with(remembered);
        this.client = client;
        this.informers = informers;
        this.plans = new CachedPlans(real.plans(), informers, bytes);
        this.grants = remembered.cached();
        this.runs = runs;
        this.states = new CachedStates(real.stateStore(), informers, bytes);
    }

    /** The role must write its grants through these ports, so that looks know of them. */
    Ports ports() {
        return ports;
    }

    @Override
    public Lookups cached() {
        SettingsSource settings = SettingsOnce.cached(informers);
        return new Cached(
                settings,
                ports.settingsVerifier().over(settings),
                ports.repositories(),
                ports.ledgers(),
                plans,
                grants,
                runs,
                states,
                ports.rounds(),
                ports.clock(),
                ports.steady(),
                ports.modules());
    }

    @Override
    public Ports fresh() {
        return ports.with(SettingsOnce.fresh(ports.settings(), client, informers));
    }

    private record Cached(
            SettingsSource settings,
            SettingsVerifier settingsVerifier,
            Function<ChangeRepository, Repository> repositories,
            Function<ChangeRepository, LedgerReader> ledgers,
            PlanLookup plans,
            GrantLookup grants,
            RunLookup runs,
            StateLookup stateStore,
            RoundDerivation rounds,
            Clock clock,
            Clock steady,
            Optional<ModuleDownloader> modules)
            implements Lookups {
        @Override
        public boolean isCached() {
            return true;
        }
    }

    private record CachedPlans(PlanLookup real, Lister informers, Cache<String, byte[]> kept) implements PlanLookup {
        @Override
        public Optional<InfrastructurePlan> find(String changeUid, int round) {
            return informers.list(InfrastructurePlan.class).stream()
                    .filter(it -> changeUid.equals(it.getSpec().change.uid) && it.getSpec().round == round)
                    .findFirst();
        }

        @Override
        public byte[] bytes(InfrastructurePlan plan) {
            return kept.get(plan.getSpec().digest, any -> real.bytes(plan));
        }
    }

    private record CachedStates(StateLookup real, Lister informers, Cache<String, byte[]> kept) implements StateLookup {
        @Override
        public Optional<StackState> find(String stack) {
            return informers.find(StackState.class, stack);
        }

        @Override
        public List<StackState> all() {
            return informers.list(StackState.class);
        }

        @Override
        public byte[] bytes(StateVersion version) {
            return kept.get(version.digest, any -> real.bytes(version));
        }

        /** The key has the stack, because an upload is valid for one stack only. */
        @Override
        public byte[] uploaded(String stack, StateSource source) {
            return kept.get(stack + " " + source.digest, any -> real.uploaded(stack, source));
        }
    }
}
