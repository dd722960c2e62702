package dev.holdpoint.reconcile;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.RunLookup;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.PlanLookup;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;

/**
 * A role's ports, which follow the {@link ReadScope}. In a cached scope they answer from informers, and any other call ends the scope
 * before it has an effect.
 */
final class ScopedPorts {
    private static final long MOST_BYTES = 8 << 20;

    private ScopedPorts() {}

    static Ports of(Ports real, KubernetesClient client, Lister informers, RunLookup runs) {
        // No role may watch Secrets. These bytes are verified by their digest, so they cannot be outdated.
        Cache<String, byte[]> bytes = Caches.ofBytes(MOST_BYTES, (String digest, byte[] it) -> it.length)
                .build();
        SettingsSource settings = new ScopedSettings(real.settings(), client, informers);
        return new Ports(
                settings,
                real.settingsVerifier().over(settings),
                real.repositories(),
                real.ledgers(),
                scoped(Plans.class, real.plans(), new CachedPlans(real.plans(), informers, bytes)),
                new ScopedGrants(real.grants(), new BoundedCache<>()),
                scoped(Runs.class, real.runs(), runs),
                scoped(StateStore.class, real.stateStore(), new CachedStates(real.stateStore(), informers, bytes)),
                real.rounds(),
                real.clock(),
                real.steady(),
                real.admissionHealth(),
                real.secrets(),
                real.modules());
    }

    /** @param lookup implements the interface that the port extends */
    private static <P> P scoped(Class<P> port, P real, Object lookup) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (self, method, arguments) -> {
                    if (method.getDeclaringClass() == port) {
                        ReadScope.requireFresh();
                    }
                    try {
                        return method.invoke(ReadScope.isCached() ? lookup : real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private record CachedPlans(Plans real, Lister informers, Cache<String, byte[]> kept) implements PlanLookup {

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

    private record CachedStates(StateStore real, Lister informers, Cache<String, byte[]> kept) implements StateLookup {
        @Override
        public Optional<StackState> find(String stack) {
            return informers.find(StackState.class, stack);
        }

        @Override
        public byte[] bytes(StateVersion version) {
            return kept.get(version.digest, any -> real.bytes(version));
        }
    }

    /**
     * The attestor may not watch Roles, but it is their only writer.
     *
     * @param known by UID, whether a change has a grant
     */
    private record ScopedGrants(Grants real, BoundedCache<Boolean> known) implements Grants {
        @Override
        public boolean stands(Grant grant) {
            return ReadScope.isCached() ? any(grant.changeUid()) : real.stands(grant);
        }

        @Override
        public boolean any(String changeUid) {
            boolean any =
                    known.get(changeUid).filter(it -> ReadScope.isCached()).orElseGet(() -> real.any(changeUid));
            known.put(changeUid, any);
            return any;
        }

        @Override
        public Set<String> changes() {
            Set<String> granted = real.changes();
            granted.forEach(known::forget);
            return granted;
        }

        @Override
        public void write(Grant grant) {
            ReadScope.requireFresh();
            known.put(grant.changeUid(), true);
            real.write(grant);
        }

        @Override
        public void drop(String changeUid) {
            ReadScope.requireFresh();
            real.drop(changeUid);
            known.put(changeUid, false);
        }
    }
}
