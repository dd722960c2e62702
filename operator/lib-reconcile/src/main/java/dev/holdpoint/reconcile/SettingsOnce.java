package dev.holdpoint.reconcile;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.ports.SettingsSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads each settings object at its first use, and gives the same answer afterwards. For one look, step or batch. */
final class SettingsOnce implements SettingsSource {

    /** A list of so many stacks costs about as much as a few single reads. */
    private static final int MOST_LISTED = 100;

    private final Function<Key, SettingsSource> sources;
    private final Map<Key, Object> known = new HashMap<>();

    private record Key(Class<?> kind, String name) {}

    private SettingsOnce(Function<Key, SettingsSource> sources) {
        this.sources = sources;
    }

    static SettingsSource cached(Lister informers) {
        return new SettingsOnce(any -> new ListedSettings(informers));
    }

    /** A step that asks for a second object of a kind concerns several stacks, and lists the rest. */
    static SettingsSource fresh(SettingsSource real, KubernetesClient client, Lister informers) {
        Set<Class<?>> asked = new HashSet<>();
        SettingsSource listed = new ListedSettings(new ListedOnce(client));
        return new SettingsOnce(key -> asked.add(key.kind())
                        || informers.list(InfrastructureStack.class).size() > MOST_LISTED
                ? real
                : listed);
    }

    @SuppressWarnings("unchecked")
    private synchronized <T> T read(Class<?> kind, String name, BiFunction<SettingsSource, String, T> read) {
        return (T) known.computeIfAbsent(new Key(kind, name), key -> read.apply(sources.apply(key), name));
    }

    @Override
    public Optional<InfrastructureStack> stack(String name) {
        return read(InfrastructureStack.class, name, SettingsSource::stack);
    }

    @Override
    public Optional<ChangeRepository> repository(String name) {
        return read(ChangeRepository.class, name, SettingsSource::repository);
    }

    @Override
    public Optional<ChangePolicy> policy(String name) {
        return read(ChangePolicy.class, name, SettingsSource::policy);
    }

    @Override
    public List<DeletionGuard> guards(String stack) {
        return read(DeletionGuard.class, stack, SettingsSource::guards);
    }

    @Override
    public List<ApproverRoster> rosters() {
        return read(ApproverRoster.class, "", (source, all) -> source.rosters());
    }
}
